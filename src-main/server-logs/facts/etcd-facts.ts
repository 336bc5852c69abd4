/**
 * Extracts consensus facts from the log lines of etcd. Its Raft library logs plain-text
 * messages that have barely changed between versions. The server itself logs plain text or, since 3.4,
 * structured fields.
 */
import { parseEtcdServerFacts } from './etcd-server-facts.ts';
import { readRaftLibraryWarnings } from './etcd-warnings.ts';
import {
  IS_LEADER,
  type LogFact,
  type LastLogPosition,
  type MemberRef,
  type LoggedMembers,
} from './facts.ts';
import type { LogLine } from '../lines/log-line.ts';
import { parseCount, normalizeEtcdId } from './go-values.ts';

type FactParser = (parts: readonly string[], speaker: Speaker) => LogFact | readonly LogFact[];

interface Speaker {
  /** True if the line has the text format that etcd used up to version 3.3. */
  readonly mayBeOld: boolean;
}

const ID = '([0-9a-f]{1,16})';
const POSITION = String.raw`\[logterm: (\d+), index: (\d+)(?:, vote: ([0-9a-f]+))?\]`;
const IS_PRE = 'MsgPreVote';
const SENT_BY_LEADERS: ReadonlySet<string> = new Set(['MsgApp', 'MsgHeartbeat', 'MsgSnap']);

/** The messages of etcd's Raft library, without the leading member id. */
const RAFT_MESSAGES: readonly (readonly [RegExp, FactParser])[] = [
  [
    /^became (follower|pre-candidate|candidate|leader) at term (\d+)/,
    ([role, term]) => ({ kind: 'role', to: role as 'follower', term: parseCount(term) }),
  ],
  [
    new RegExp(`^(?:elected leader|changed leader from ${ID} to) ${ID} at term (\\d+)`),
    ([former, leader, term], speaker) => ({
      kind: 'leader',
      leader: normalizeEtcdId(leader),
      term: parseCount(term),
      ...formerLeader(former, speaker),
    }),
  ],
  [
    new RegExp(`^lost leader ${ID} at term (\\d+)`),
    ([former, term], speaker) => ({
      kind: 'leader',
      leader: undefined,
      term: parseCount(term),
      ...formerLeader(former, speaker),
    }),
  ],
  [
    new RegExp(`^${POSITION} sent (MsgVote|MsgPreVote) request to ${ID} at term (\\d+)`),
    ([logTerm, index, , type, to, term]) => ({
      kind: 'ask',
      pre: type === IS_PRE,
      to: normalizeEtcdId(to),
      term: parseCount(term) ?? 0,
      last: endOf(index, logTerm),
    }),
  ],
  [
    new RegExp(`^received (MsgVoteResp|MsgPreVoteResp)( rejection)? from ${ID} at term (\\d+)`),
    ([type, refusal, voter, term]) => ({
      kind: 'answer',
      pre: type !== 'MsgVoteResp',
      voter: normalizeEtcdId(voter),
      term: parseCount(term) ?? 0,
      granted: refusal === undefined,
    }),
  ],
  [
    new RegExp(
      `^${POSITION} (cast|rejected|ignored) (MsgVote|MsgPreVote) (?:for|from) ${ID} ${POSITION} at term (\\d+)`,
    ),
    castOf,
  ],
  [
    new RegExp(
      `^\\[term: (\\d+)\\] received a (\\w+) message with higher term from ${ID} \\[term: (\\d+)\\]`,
    ),
    ([ownTerm, type = '', from, term]) => [
      {
        kind: 'status',
        term: parseCount(ownTerm),
        ...(SENT_BY_LEADERS.has(type) ? {} : { outrankedBy: normalizeEtcdId(from) }),
      },
      {
        kind: 'because',
        reason: `{${normalizeEtcdId(from)}} is in term ${term}`,
        term: parseCount(term) ?? 0,
        isOutranked: true,
      },
    ],
  ],
  [
    /^stepped down to follower since quorum is not active/,
    () => [
      IS_LEADER,
      { kind: 'because', reason: 'it did not hear from a quorum within an election timeout', isAlone: true },
    ],
  ],
  [
    /^is starting a new election at term (\d+)/,
    ([term]) => [
      { kind: 'status', term: parseCount(term) },
      // A leadership transfer also starts an election.
      { kind: 'because', reason: 'it did not hear from a leader in time', isFallback: true },
    ],
  ],
  [
    new RegExp(`^\\[term:? \\d+\\] received MsgTimeoutNow from ${ID}`),
    ([from]) => ({
      kind: 'because',
      reason: `{${normalizeEtcdId(from)}} is transferring leadership to it`,
      transferredBy: normalizeEtcdId(from),
    }),
  ],
  [
    new RegExp(`^\\[term:? (\\d+)\\] starts to transfer leadership to ${ID}`),
    ([term, to]) => [
      { kind: 'status', term: parseCount(term), isLeader: true },
      { kind: 'transfer', stage: 'started', to: normalizeEtcdId(to), reason: 'a transfer was requested' },
    ],
  ],
  [
    /^\[commit: \d+(?:, lastindex: \d+, lastterm: \d+)?\] restored snapshot \[index: (\d+), term: (\d+)\]/,
    ([index, term]) => ({
      kind: 'snapshot',
      stage: 'installed',
      index: parseCount(index) ?? 0,
      term: parseCount(term),
    }),
  ],
  [
    /^switched to configuration (.*)$/,
    ([members = '']) => ({ kind: 'members', members: membersIn(members) }),
  ],
];

const SPEAKER = new RegExp(`^(?:raft\\.node: )?${ID} (.*)$`);
const START =
  /^newRaft ([0-9a-f]+) \[peers: \[.*\], term: (\d+), commit: \d+, applied: (\d+), lastindex: (\d+), lastterm: (\d+)\]/;

/** Returns the facts in a line. Most lines have none. */
export function parseEtcdFacts(line: LogLine): readonly LogFact[] {
  return parseLibraryMessage(line) ?? parseEtcdServerFacts(line);
}

/** Returns the facts and the warnings in a message of the Raft library, for programs that embed only the library. */
export function parseRaftLibraryFacts(line: LogLine): readonly LogFact[] {
  const facts = parseLibraryMessage(line);
  return facts === undefined ? [] : [...facts, ...(readRaftLibraryWarnings(line)?.facts ?? [])];
}

function parseLibraryMessage(line: LogLine): readonly LogFact[] | undefined {
  const { message } = line;
  const start = START.exec(message);
  if (start !== null) {
    const [, member, term, applied, index, logTerm] = start;
    return [
      { kind: 'self', member: normalizeEtcdId(member) },
      { kind: 'start', term: parseCount(term), applied: parseCount(applied), last: endOf(index, logTerm) },
    ];
  }
  const spoken = SPEAKER.exec(message);
  if (spoken === null) return undefined;
  const [, speaker, sentence = ''] = spoken;
  for (const [form, parse] of RAFT_MESSAGES) {
    const found = form.exec(sentence);
    if (found === null) continue;
    const [, ...parts] = found;
    const id = normalizeEtcdId(speaker);
    const mayBeOld = line.part === 'raft' && !('msg' in line.fields);
    return [{ kind: 'self', member: id }, ...[parse(parts, { mayBeOld })].flat()];
  }
  return undefined;
}

function formerLeader(
  hex: string | undefined,
  { mayBeOld }: Speaker,
): Pick<Extract<LogFact, { kind: 'leader' }>, 'former' | 'mayBeSender'> {
  return {
    ...(hex !== undefined && { former: { member: normalizeEtcdId(hex), term: undefined } }),
    ...(mayBeOld && { mayBeSender: true }),
  };
}

function endOf(index: string | undefined, term: string | undefined): LastLogPosition | undefined {
  const last = { index: parseCount(index), term: parseCount(term) };
  return last.index === undefined || last.term === undefined ? undefined : (last as LastLogPosition);
}

function castOf([
  ownTerm,
  ownIndex,
  vote,
  verb,
  type,
  candidate,
  logTerm,
  index,
  ,
  term,
]: readonly string[]): LogFact {
  const theirs = `the candidate’s log (index ${index}, term ${logTerm})`;
  const ours = `its own (index ${ownIndex}, term ${ownTerm})`;
  const isBehind =
    Number(logTerm) < Number(ownTerm) || (logTerm === ownTerm && Number(index) < Number(ownIndex));
  const granted = verb === 'cast';
  const refusal =
    verb === 'ignored'
      ? 'it still has a leader'
      : isBehind
        ? `${theirs} is behind ${ours}`
        : describeRefusal(normalizeEtcdId(vote));
  const behind = {
    candidate: { index: Number(index), term: Number(logTerm) },
    voter: { index: Number(ownIndex), term: Number(ownTerm) },
  };
  return {
    kind: 'cast',
    pre: type === IS_PRE,
    candidate: normalizeEtcdId(candidate),
    // A voter that ignores a request stays in its own term, and logs that one.
    term: verb === 'ignored' ? undefined : parseCount(term),
    granted,
    last: endOf(index, logTerm),
    reason: granted ? `${theirs} is at least as up to date as ${ours}` : refusal,
    // A stalled follower keeps the lease of a leader that has stepped down, and that now asks for votes itself.
    ...(verb === 'ignored' &&
      vote !== candidate && {
        lease: { term: Number(term), ...(vote && vote !== '0' && { votedFor: normalizeEtcdId(vote) }) },
      }),
    ...(verb === 'ignored' && { reasonCode: 'ignored' }),
    ...(isBehind && !granted ? { behind } : undefined),
  };
}

/** Explains the rejection of a candidate whose log is up to date. A `vote` of 0 means no vote. */
function describeRefusal(vote: MemberRef): string {
  return vote === '0' || vote === ''
    ? 'the request is for an old term, or it already has a leader'
    : `already voted for {${vote}}`;
}

/** Parses a configuration such as `voters=(1 2 3)&&(4) learners=(5) autoleave`. The ids are decimal. */
function membersIn(text: string): LoggedMembers {
  const idsIn = (found: string | undefined): MemberRef[] =>
    [...(found ?? '').matchAll(/\d{1,20}/g)].map(([id]) => BigInt(id).toString(16));
  const group = (name: string): MemberRef[] =>
    idsIn(new RegExp(String.raw`(?:^| )${name}=\(([\d ]*)\)`).exec(text)?.[1]);
  return {
    voters: group('voters'),
    outgoing: idsIn(/&&\(([\d ]*)\)/.exec(text)?.[1]),
    learners: group('learners'),
    learnersNext: group('learners_next'),
    autoLeave: text.includes('autoleave'),
  };
}
