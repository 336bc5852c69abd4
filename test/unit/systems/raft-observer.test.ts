import { appendFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { parseEtcdFacts } from '../../../src-main/server-logs/facts/etcd-facts.ts';
import { RaftObserver } from '../../../src-main/systems/observer/raft-observer.ts';

const MEMBERS = ['n1', 'n2', 'n3'];
let folder;
let observer;
let events;

const logFile = (id) => path.join(folder, `${id}.log`);
const log = (id, text) => appendFileSync(logFile(id), `${JSON.stringify({ msg: `${id[1]} ${text}` })}\n`);
const recorded = (source, ...kinds) =>
  events.filter((event) => event.source === source && kinds.includes(event.kind));

function start(id, isWiped = false) {
  observer.finish(id);
  observer.prepare({ id, isWiped }, logFile(id));
  return observer.initialState({ id });
}

function open(storesBeforeSending = false, keepsCommitted = false, announcesRestore = undefined) {
  const wire = {
    now: () => 0,
    record: (source, event) => events.push({ source, ...event }),
    pass: (_message, _bytes, handle) => handle({ deliver: () => 'n1/1/1' }),
  };
  const foundingEntries = [{ data: '' }];
  const system = { members: MEMBERS, readFacts: parseEtcdFacts, findMember: (id) => `n${id}` };
  observer = new RaftObserver(wire, {
    ...system,
    announcesRestore,
    foundingEntries,
    storesBeforeSending,
    keepsCommitted,
  });
  for (const id of MEMBERS) start(id);
}

function send(from, to, type, term, body, isLost = false) {
  observer.pass({ from, to, type, term, body }, 0, (arrival) => isLost || arrival.deliver(() => undefined));
}

function elect(id, voter, term, [lastLogIndex, lastLogTerm]) {
  log(id, `became candidate at term ${term}`);
  send(id, voter, 'RequestVote', term, { lastLogIndex, lastLogTerm });
  send(voter, id, 'RequestVoteReply', term, { granted: true });
  log(id, `became leader at term ${term}`);
}

/** Sends entries with the given terms. The follower confirms them unless the message is lost. */
function append(
  from,
  to,
  term,
  [prevLogIndex, prevLogTerm],
  terms,
  { leaderCommit = 0, isLost = false } = {},
) {
  const entries = terms.map((of, at) => {
    const index = prevLogIndex + at + 1;
    return { index, term: of, read: () => ({ id: `c${of}/${index}`, data: 'x' }) };
  });
  send(from, to, 'AppendEntries', term, { prevLogIndex, prevLogTerm, leaderCommit, entries }, isLost);
  if (!isLost)
    send(to, from, 'AppendEntriesReply', term, { success: true, matchIndex: prevLogIndex + terms.length });
}

beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'raft-observer-'));
  events = [];
});
afterEach(() => {
  for (const id of MEMBERS) observer.finish(id);
  rmSync(folder, { recursive: true });
});

it('takes roles from the log, and votes and entries from the messages', () => {
  open();
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2, 2]);
  append('n1', 'n3', 2, [1, 1], [2, 2]);
  expect(recorded('n1', 'role')).toMatchObject([
    { to: 'candidate', via: 'log' },
    { to: 'leader', reason: 'votes from n1, n2' },
  ]);
  expect(recorded('n2', 'vote', 'leader')).toMatchObject([
    { candidate: 'n1', via: 'derived' },
    { leader: 'n1' },
  ]);
  expect(recorded('n3', 'append')).toMatchObject([
    { first: 1, last: 1, term: 1 },
    { first: 2, last: 3, term: 2 },
  ]);
  const withContents = events.filter(({ entries }) => entries?.[0].id !== undefined);
  expect(withContents).toMatchObject([{ source: 'n1', entries: [{ id: 'c2/2' }, { id: 'c2/3' }] }]);
});

it.each([
  [true, [{ to: 2 }]],
  [false, []],
])('counts the leader towards a majority only if it stores before sending (%s)', (stores, commits) => {
  open(stores);
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2]);
  expect(recorded('n1', 'commit')).toMatchObject(commits);
  append('n1', 'n2', 2, [2, 2], [], { leaderCommit: 2 });
  expect([...recorded('n1', 'commit'), ...recorded('n2', 'commit')]).toMatchObject([{ to: 2 }, { to: 2 }]);
});

it('truncates a log only when its member confirms a conflicting entry', () => {
  open();
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2, 2], { isLost: true });
  elect('n3', 'n2', 3, [1, 1]);
  append('n3', 'n1', 3, [1, 1], [3], { isLost: true });
  expect(recorded('n1', 'truncate')).toEqual([]);
  append('n3', 'n1', 3, [1, 1], [3]);
  expect(recorded('n1', 'truncate', 'append').slice(-2)).toMatchObject([
    { kind: 'truncate', first: 2, last: 3 },
    { kind: 'append', first: 2, last: 2, term: 3 },
  ]);
});

it('reveals the contents of entries that first leave their leader in a later term', () => {
  open();
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2]);
  elect('n1', 'n2', 3, [4, 2]);
  append('n1', 'n2', 3, [2, 2], [2, 2, 3]);
  expect(recorded('n1', 'append', 'revealed').slice(-3)).toEqual([
    { source: 'n1', kind: 'append', first: 3, last: 4, term: 2, hash: 0, via: 'derived' },
    expect.objectContaining({
      kind: 'revealed',
      first: 3,
      last: 4,
      entries: [
        { id: 'c2/3', data: 'x' },
        { id: 'c2/4', data: 'x' },
      ],
    }),
    expect.objectContaining({ kind: 'append', first: 5, term: 3 }),
  ]);
});

it('keeps what a member has proved across a restart, but not across a wipe', () => {
  open();
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2]);
  // A candidacy that was only logged may not have reached the disk.
  log('n2', 'became candidate at term 3');
  const restarted = start('n2');
  expect(restarted).toMatchObject({ term: 2, votedFor: 'n1', lastIndex: 2 });
  const wiped = start('n2', true);
  expect(wiped).toMatchObject({ term: 0, votedFor: null, lastIndex: 0 });
  expect(wiped.storageId).not.toBe(restarted.storageId);
});

it('records a snapshot when the follower confirms its last index', () => {
  open();
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2, 2, 2]);
  send('n1', 'n3', 'InstallSnapshot', 2, { lastIndex: 3 });
  expect(recorded('n3', 'snapshot')).toEqual([]);
  send('n3', 'n1', 'AppendEntriesReply', 2, { success: true, matchIndex: 3 });
  expect(recorded('n3', 'snapshot', 'append')).toMatchObject([
    { stage: 'installed', index: 3, term: 2, peer: 'n1' },
  ]);
});

it.each([
  [true, []],
  [false, [{ first: 2, last: 2 }]],
])(
  'believes that a committed entry was replaced unless the system keeps those (%s)',
  (keeps, truncations) => {
    open(false, keeps);
    elect('n1', 'n2', 2, [1, 1]);
    append('n1', 'n2', 2, [1, 1], [2], { leaderCommit: 2 });
    start('n2', true);
    elect('n3', 'n2', 3, [1, 1]);
    start('n1');
    append('n3', 'n1', 3, [1, 1], [3]);
    expect(recorded('n1', 'truncate')).toMatchObject(truncations);
  },
);

it('ignores the commit index that a replaced leader reads from its store', () => {
  open(true);
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2]);
  log('n1', 'became follower at term 3');
  append('n1', 'n3', 2, [2, 2], [], { leaderCommit: 5, isLost: true });
  expect(recorded('n1', 'append', 'commit').slice(-2)).toMatchObject([{ last: 2 }, { to: 2 }]);
});

it('reports a restore on the leader and the index that it skips, and still records later entries', () => {
  open(true, false, ({ message }) => message.endsWith('restores'));
  elect('n1', 'n2', 2, [1, 1]);
  append('n1', 'n2', 2, [1, 1], [2]);
  send('n1', 'n3', 'InstallSnapshot', 2, { lastIndex: 2 });
  log('n3', 'restores');
  send('n3', 'n1', 'InstallSnapshotReply', 2, { installed: true, lastIndex: 2 });
  log('n1', 'restores');
  send('n1', 'n2', 'InstallSnapshot', 2, { lastIndex: 3 });
  append('n1', 'n2', 2, [3, 2], [2]);
  expect(events.filter(({ kind }) => kind === 'outside-request')).toMatchObject([
    { source: 'n1', name: 'snapshot restore', anyKey: true },
    { source: 'n1', name: 'entries that the lab did not see', anyKey: true },
  ]);
  expect(recorded('n1', 'append').at(-1).entries).toEqual([{ id: 'c2/4', data: 'x' }]);
});
