/**
 * `node raft-node.ts [OPTION…]`: a Raft node for Maelstrom's `lin-kv` and `echo` workloads, written as a student would
 * write it. It is correct unless an option plants a mistake. It imports nothing from the lab.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Mistake, Numbering, Variant } from './node-options.ts';

interface Entry {
  readonly term: number;
  /** Null for a no-op. */
  readonly op: Body | null;
}

/** The fields of all message types. Each type has only some of them. */
interface Body {
  type: string;
  msg_id: number;
  node_id: string;
  node_ids: string[];
  echo: string;
  key: number;
  value: number;
  from: number;
  to: number;
  term: number;
  last_log_index: number;
  last_log_term: number;
  vote_granted: boolean;
  prev_log_index: number;
  prev_log_term: number;
  entries: Entry[];
  leader_commit: number;
  success: boolean;
  /** On success, the last index that matches the leader's log. Otherwise, the highest index that may match. */
  match_index: number;
  /** The leader's count of heartbeat rounds, which a reply repeats. */
  round: number;
  forwarded?: true;
}

interface Message {
  readonly src: string;
  readonly body: Body;
}

/** A line of the state file: the term, the vote, and the entries that follow the first `kept` entries. */
interface SavedChange {
  readonly term: number;
  readonly votedFor: string | null;
  readonly kept: number;
  readonly entries: readonly Entry[];
}

const has = (option: Variant | Mistake): boolean => process.argv.includes(option);

/** The minimum election timeout. The maximum is twice as long. */
const ELECTION_MS = has('short-timeouts')
  ? 75
  : has('paper-timeouts')
    ? 150
    : has('long-timeouts')
      ? 2_000
      : 400;
const HEARTBEAT_MS = ELECTION_MS / 4;
const STATE_FILE = 'raft-state.jsonl';

/** What the node adds to the paper's index in each field, and the value that it sends in place of the paper's 0. */
type FieldNumbering = readonly [offset: number, none?: number];
const NUMBERINGS: Record<
  Numbering,
  readonly [last: FieldNumbering, previous: FieldNumbering, commit: FieldNumbering]
> = {
  'from-0': [[-1], [-1], [-1]],
  'placeholder-at-1': [[1], [1], [1, 0]],
  'length-in-votes': [[1], [0], [0]],
  'length-in-votes-and-commits': [[1], [0], [1, 0]],
  'from-0-with-lengths': [[0], [-1], [0]],
  'from-0-never-negative-in-votes': [[-1, 0], [-1], [-1]],
  'length-in-appends': [[-1], [0], [-1]],
};
const [LAST, PREVIOUS, COMMIT] =
  Object.entries(NUMBERINGS).find(([name]) => has(name as Numbering))?.[1] ?? [];
const INDEX_FIELDS = [
  ['last_log_index', LAST],
  ['prev_log_index', PREVIOUS],
  ['match_index', PREVIOUS],
  ['leader_commit', COMMIT],
] as const;

let self = '';
let peers: string[] = [];
let lastMessageId = 0;

let term = 0;
let votedFor: string | null = null;
/** Index 0 holds a placeholder. */
const log: Entry[] = [{ term: 0, op: null }];

let role: 'follower' | 'pre-candidate' | 'candidate' | 'leader' = 'follower';
let leader: string | undefined;
let leaderHeardMs = 0;
let votes: string[] = [];
let commitIndex = 0;
let lastApplied = 0;
let round = 0;
let electionTimer: NodeJS.Timeout | undefined;
const nextIndex = new Map<string, number>();
const matchIndex = new Map<string, number>();
/** The latest round that each follower has answered in this term, and when. */
const answered = new Map<string, { round: number; atMs: number }>();
const store = new Map<number, number>();
/** The client requests that this node must answer when it applies their entries, by index. */
const waiting = new Map<number, { request: Message; entry: Entry }>();
/** The reads that wait for a majority to answer a later round (ReadIndex). */
let reads: { request: Message; round: number }[] = [];

const lastIndex = (): number => log.length - 1;
const termAt = (index: number): number | undefined => log[index]?.term;
const majority = (): number => Math.floor((peers.length + 1) / 2) + 1;

/** Converts the indexes of a message from the paper's numbering, which the node uses internally. */
function encodeIndexes(body: Partial<Body>): Partial<Body> {
  for (const [field, [offset, none = offset] = [0]] of INDEX_FIELDS)
    if (body[field] !== undefined) body[field] = body[field] === 0 ? none : body[field] + offset;
  return body;
}

function decodeIndexes(body: Partial<Body>): void {
  for (const [field, [offset, none = offset] = [0]] of INDEX_FIELDS) {
    // If "none" is also the index of the first entry, the term tells them apart.
    const isNone = body[field] === none && (none <= offset || body.last_log_term === 0);
    if (body[field] !== undefined) body[field] = isNone ? 0 : body[field] - offset;
  }
}

function send(dest: string, body: object, src = self): void {
  const line = `${JSON.stringify({ src, dest, body: encodeIndexes({ msg_id: ++lastMessageId, ...body }) })}\n`;
  if (has('reordered-sends') && peers.includes(dest))
    setTimeout(() => process.stdout.write(line), Math.random() * 30);
  else process.stdout.write(line);
}

function reply({ src, body: request }: Message, body: object): void {
  const isOmitted = has('no-in-reply-to') && peers.includes(src);
  send(src, isOmitted ? body : { ...body, in_reply_to: request.msg_id });
}

// Persistent state

/** Saves the term, the vote and the entries after index `kept`. A write survives a kill even without fsync. */
function save(kept = lastIndex()): void {
  const change: SavedChange = { term, votedFor, kept, entries: log.slice(kept + 1) };
  const write = (): void => appendFileSync(STATE_FILE, `${JSON.stringify(change)}\n`);
  if (has('saves-nothing')) return;
  if (has('saves-late') && change.entries.length > 0) setTimeout(write, 2_000);
  else write();
}

function restore(): void {
  if (!existsSync(STATE_FILE)) return;
  for (const line of readFileSync(STATE_FILE, 'utf8').split('\n').slice(0, -1)) {
    const change = JSON.parse(line) as SavedChange;
    if (change.term >= term) ({ term, votedFor } = change);
    log.splice(change.kept + 1, Infinity, ...change.entries);
  }
  if (has('forgets-term')) term = 0;
  if (has('forgets-vote')) votedFor = null;
  if (has('forgets-log')) log.length = 1;
}

// Elections

function resetElectionTimer(): void {
  clearTimeout(electionTimer);
  // With random timeouts, a timer that refusals restart expires sooner or later. Here, the longer log is always faster.
  const spread = has('refusal-restarts-timer') && lastIndex() > 10 ? -0.5 : Math.random();
  electionTimer = setTimeout(handleElectionTimeout, ELECTION_MS * (1 + spread));
}

function handleElectionTimeout(): void {
  resetElectionTimer();
  if (has('follower-never-times-out') && leader !== undefined) return;
  if (has('candidate-never-times-out') && role === 'candidate') return;
  if (role !== 'leader' || has('leader-times-out')) startElection(has('pre-vote'));
}

function startElection(isPreVote: boolean): void {
  if (!isPreVote) {
    if (role !== 'candidate' || !has('retries-in-same-term')) term++;
    votedFor = has('forgets-own-vote') ? null : self;
    if (!has('candidate-saves-nothing')) save();
  }
  [role, leader] = [isPreVote ? 'pre-candidate' : 'candidate', undefined];
  if (!has('keeps-earlier-votes')) votes = [];
  if (!has('does-not-count-own-vote')) countVote(self);
  resetElectionTimer();
  for (const peer of peers)
    send(peer, {
      type: isPreVote ? 'pre_vote' : 'request_vote',
      term: isPreVote ? term + 1 : term,
      last_log_index: has('reports-commit-index') ? commitIndex : lastIndex(),
      last_log_term: has('reports-current-term')
        ? term
        : termAt(has('reports-commit-index') ? commitIndex : lastIndex()),
    });
}

function adoptTerm(seen: number): void {
  if (seen <= term) return;
  term = seen;
  if (!has('never-clears-vote')) votedFor = null;
  if (role === 'leader' && has('no-timer-after-leading')) clearTimeout(electionTimer);
  if (role !== 'leader' || !has('stays-leader')) stepDown();
  save();
}

function stepDown(): void {
  [role, leader, reads] = ['follower', undefined, []];
  if (has('fails-pending-writes'))
    for (const { request } of waiting.values()) reply(request, { type: 'error', code: 11, text: 'deposed' });
}

function isUpToDate({ last_log_index: index, last_log_term: lastTerm }: Body): boolean {
  const ownTerm = termAt(lastIndex()) ?? 0;
  if (has('votes-for-any-log')) return true;
  if (has('compares-only-length')) return index >= lastIndex();
  if (has('compares-only-last-term')) return lastTerm >= ownTerm;
  if (has('accepts-term-or-length')) return lastTerm > ownTerm || index >= lastIndex();
  if (has('needs-term-and-length')) return lastTerm >= ownTerm && index >= lastIndex();
  if (lastTerm !== ownTerm) return lastTerm > ownTerm;
  return has('refuses-equal-log') ? index > lastIndex() : index >= lastIndex();
}

function hasLiveLeader(): boolean {
  return role === 'leader' || (leader !== undefined && performance.now() - leaderHeardMs < ELECTION_MS);
}

function handlePreVote(message: Message): void {
  const isGranted = message.body.term > term && !hasLiveLeader() && isUpToDate(message.body);
  reply(message, {
    type: 'pre_vote_res',
    term: isGranted ? message.body.term : term,
    vote_granted: isGranted,
  });
}

function handlePreVoteReply({ src, body }: Message): void {
  if (!body.vote_granted) adoptTerm(body.term);
  else if (role === 'pre-candidate' && body.term === term + 1 && countVote(src)) startElection(false);
}

function handleRequestVote(message: Message): void {
  const { src, body } = message;
  if (has('check-quorum') && hasLiveLeader()) return;
  adoptTerm(body.term);
  const isCurrent = body.term === term || has('votes-in-old-term');
  const isFree = (votedFor ?? src) === src || has('votes-twice');
  const isGranted = isCurrent && isFree && isUpToDate(body);
  if (isGranted) {
    if (!has('does-not-record-vote')) votedFor = src;
    if (!has('voter-saves-nothing')) save();
  }
  if (isGranted || has('refusal-restarts-timer')) resetElectionTimer();
  reply(message, { type: 'request_vote_res', term, vote_granted: isGranted });
}

function handleRequestVoteReply({ src, body }: Message): void {
  adoptTerm(body.term);
  if (role !== 'candidate' || (body.term !== term && !has('counts-old-votes'))) return;
  if ((body.vote_granted || has('counts-refusals')) && countVote(src)) becomeLeader();
}

/** Returns true if a majority has voted for this node. */
function countVote(voter: string): boolean {
  if (has('counts-votes-twice') || !votes.includes(voter)) votes.push(voter);
  return votes.length >= (has('wins-with-minority') ? Math.max(2, majority() - 1) : majority());
}

// The leader

function becomeLeader(): void {
  console.error(`leader of term ${term}`);
  [role, leader] = ['leader', self];
  if (has('drops-uncommitted-entries')) log.length = commitIndex + 1;
  if (!has('keeps-match-index')) matchIndex.clear();
  for (const peer of peers) {
    nextIndex.set(peer, lastIndex() + 1);
    answered.set(peer, { round: 0, atMs: performance.now() });
  }
  if (has('no-op')) append({ term, op: null });
  broadcast();
  if (has('new-leader-throws') && commitIndex < lastIndex()) throw new TypeError('no entry to commit');
}

function append(entry: Entry): void {
  log.push(entry);
  if (!has('leader-saves-nothing')) save(lastIndex() - 1);
}

function heartbeat(): void {
  if (role !== 'leader' || has('no-heartbeats')) return;
  const alive = [...answered.values()].filter(({ atMs }) => performance.now() - atMs < 2 * ELECTION_MS);
  if (has('check-quorum') && alive.length + 1 < majority()) return stepDown();
  if (has('empty-heartbeats')) for (const peer of peers) sendEntries(peer, matchIndex.get(peer) ?? 0, 0);
  broadcast();
}

function broadcast(): void {
  round++;
  peers.forEach(replicate);
}

function replicate(peer: string): void {
  sendEntries(peer, (nextIndex.get(peer) ?? 1) - 1, has('one-entry-per-message') ? 1 : Infinity);
}

function sendEntries(peer: string, previous: number, count: number): void {
  send(peer, {
    type: 'append_entries',
    term,
    prev_log_index: previous,
    prev_log_term: termAt(previous),
    entries: log.slice(previous + 1, previous + 1 + count),
    leader_commit: commitIndex,
    round,
  });
}

function handleAppendEntriesReply({ src, body }: Message): void {
  if (!has('ignores-term-in-replies')) adoptTerm(body.term);
  if (role !== 'leader' || (body.term !== term && !has('counts-old-replies'))) return;
  answered.set(src, { round: Math.max(body.round, answered.get(src)?.round ?? 0), atMs: performance.now() });
  const next = nextIndex.get(src) ?? 1;
  if (!body.success) {
    if (body.match_index + 1 >= next || has('never-backtracks')) return;
    nextIndex.set(src, body.match_index + 1);
    return replicate(src);
  }
  const confirmed = has('match-index-from-own-log') ? lastIndex() : body.match_index;
  const matched = Math.max(matchIndex.get(src) ?? 0, confirmed);
  matchIndex.set(src, matched);
  nextIndex.set(src, Math.max(next, Math.min(body.match_index, lastIndex()) + 1));
  advanceCommitIndex();
  serveReads();
  if (has('one-entry-per-message') && matched >= next && matched < lastIndex()) replicate(src);
}

function advanceCommitIndex(): void {
  let copies = has('commits-early') ? Math.max(2, majority() - 1) : majority();
  if (has('waits-for-all')) copies = peers.length + 1;
  const own = has('does-not-count-itself') ? 0 : lastIndex();
  const stored = Math.min([own, ...matchIndex.values()].sort((a, b) => b - a)[copies - 1] ?? 0, lastIndex());
  const checked = has('checks-term-of-last-entry') ? lastIndex() : stored;
  if (termAt(checked) === term || has('commits-old-term')) commitUpTo(stored);
}

// The follower

function handleAppendEntries(message: Message): void {
  const { src, body } = message;
  const { prev_log_index: previous, entries } = body;
  const answer = (success: boolean, index: number): void =>
    reply(message, { type: 'append_entries_res', term, success, match_index: index, round: body.round });
  adoptTerm(body.term);
  if (body.term < term && !has('accepts-old-term')) return answer(false, lastIndex());
  [role, leader, leaderHeardMs] = ['follower', src, performance.now()];
  if (has('heartbeat-clears-vote')) votedFor = null;
  if (!has('no-timer-reset')) resetElectionTimer();
  if (!matchesPreviousEntry(body))
    return answer(false, Math.min(previous - 1, has('fast-backtracking') ? commitIndex : Infinity));
  storeEntries(previous, entries);
  const last = previous + entries.length;
  commitUpTo(Math.min(body.leader_commit, has('commits-past-request') ? lastIndex() : last));
  if (has('applies-uncommitted-entries')) applyUpTo(lastIndex());
  answer(true, last);
}

function matchesPreviousEntry({ prev_log_index: previous, prev_log_term, entries }: Body): boolean {
  if (entries.length === 0 && has('accepts-every-heartbeat')) return true;
  if (previous > lastIndex()) return has('no-prev-index-check');
  return termAt(previous) === prev_log_term || has('no-prev-term-check');
}

function storeEntries(previous: number, entries: readonly Entry[]): void {
  if (entries.length === 0 && !has('always-truncates')) return;
  let firstNew = entries.findIndex((entry, at) => termAt(previous + 1 + at) !== entry.term);
  if (has('always-truncates') || has('appends-duplicates')) firstNew = 0;
  if (has('never-truncates')) firstNew = lastIndex() - previous;
  if (firstNew < 0) return;
  const kept = has('appends-duplicates') ? lastIndex() : Math.min(previous + firstNew, lastIndex());
  const added = entries.slice(firstNew);
  log.splice(kept + 1, has('keeps-entries-after-conflict') ? added.length : Infinity, ...added);
  save(kept);
}

// The state machine and its clients

function commitUpTo(index: number): void {
  commitIndex = Math.max(commitIndex, Math.min(index, lastIndex()));
  if (has('applies-only-last-entry')) lastApplied = Math.max(lastApplied, commitIndex - 1);
  applyUpTo(commitIndex);
}

function applyUpTo(index: number): void {
  for (const entry of log.slice(lastApplied + 1, index + 1)) {
    const pending = waiting.get(++lastApplied);
    waiting.delete(lastApplied);
    if (entry.op === null) continue;
    const result = apply(entry.op);
    if (pending !== undefined && (pending.entry === entry || has('answers-by-index')))
      reply(pending.request, result);
  }
}

function apply({ type, key, value, from, to }: Body): object {
  if (type !== 'write' && !store.has(key)) return { type: 'error', code: 20, text: 'no such key' };
  if (type === 'read') return { type: 'read_ok', value: store.get(key) };
  if (type === 'cas' && store.get(key) !== from && !has('checks-cas-early'))
    return { type: 'error', code: 22, text: 'another value' };
  store.set(key, type === 'cas' ? to : value);
  return { type: `${type}_ok` };
}

function serveReads(): void {
  if (termAt(commitIndex) !== term && !has('reads-before-own-commit')) return;
  const confirmed = [...answered.values()].map((one) => one.round).sort((a, b) => b - a)[majority() - 2] ?? 0;
  for (const { request } of reads.filter((read) => read.round < confirmed))
    reply(request, apply(request.body));
  reads = reads.filter((read) => read.round >= confirmed);
}

function readsLocally(): boolean {
  if (role !== 'leader') return has('followers-read-locally');
  return has('reads-locally') || (has('reads-locally-when-idle') && commitIndex === lastIndex());
}

function handleClientRequest(message: Message): void {
  const { src, body } = message;
  if (body.type === 'cas' && has('ignores-cas')) return;
  if (body.type === 'read' && readsLocally()) return reply(message, apply(body));
  if (has('forwards-to-itself') && leader !== undefined) return send(leader, body, src);
  if (role !== 'leader') {
    if (leader === undefined || body.forwarded === true || has('no-forwarding'))
      return reply(message, { type: 'error', code: 11, text: 'not the leader' });
    return send(leader, { ...body, forwarded: true }, src);
  }
  if (body.type === 'cas' && has('checks-cas-early') && store.get(body.key) !== body.from)
    return reply(message, { type: 'error', code: 22, text: 'another value' });
  if (body.type === 'read' && has('read-index')) reads.push({ request: message, round });
  else {
    const entry = { term, op: body };
    append(entry);
    if (body.type === 'write' && has('answers-before-commit')) reply(message, { type: 'write_ok' });
    else waiting.set(lastIndex(), { request: message, entry });
  }
  if (!has('batching')) broadcast();
}

function handleInit(message: Message): void {
  self = message.body.node_id;
  peers = message.body.node_ids.filter((id) => id !== self);
  restore();
  if (has('hangs-after-restart') && term > 0) return;
  resetElectionTimer();
  setInterval(heartbeat, HEARTBEAT_MS).unref();
  reply(message, { type: 'init_ok' });
}

const HANDLERS: Readonly<Record<string, (message: Message) => void>> = {
  init: handleInit,
  echo: (message) => reply(message, { type: 'echo_ok', echo: has('wrong-echo') ? '' : message.body.echo }),
  read: handleClientRequest,
  write: handleClientRequest,
  cas: handleClientRequest,
  pre_vote: handlePreVote,
  pre_vote_res: handlePreVoteReply,
  request_vote: handleRequestVote,
  request_vote_res: handleRequestVoteReply,
  append_entries: handleAppendEntries,
  append_entries_res: handleAppendEntriesReply,
};

/** As in a program with threads, an exception stops the handling of messages, but not the timers. */
let hasThrown = false;

createInterface({ input: process.stdin })
  .on('line', (line) => {
    if (has('new-leader-throws')) console.error(`received ${line}`);
    const message = JSON.parse(line) as Message;
    decodeIndexes(message.body);
    try {
      if (!hasThrown) HANDLERS[message.body.type]?.(message);
    } catch (error) {
      if (!has('new-leader-throws')) throw error;
      hasThrown = true;
      console.error(error);
    }
  })
  .on('close', () => process.exit());
