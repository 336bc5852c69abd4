import { describe, expect, it } from 'vitest';
import type { MessageDetail } from '../../../../src-main/api/index.ts';
import {
  groupHeldByLink,
  type HeldMessageWithDestination,
} from '../../../../src-renderer/features/faults/held-rows.ts';
import { describeHeldMessage } from '../../../../src-main/explain/wording/held-message.ts';
import { listMessageFields, explainMessage } from '../../../../src-main/explain/wording/messages.ts';

function message(type: string, body: object, given: Partial<MessageDetail> = {}): MessageDetail {
  return {
    id: 'n1/1/7',
    from: 'n1',
    to: 'n2',
    type,
    term: 3,
    sentNs: 0,
    arrivedNs: null,
    deliveredNs: null,
    endedNs: null,
    fate: 'under-way',
    reason: null,
    bytes: 10,
    entries: 0,
    granted: null,
    body,
    ...given,
  };
}
const carrying = (first: number, last: number, term: number) => ({
  prevLogIndex: first - 1,
  leaderCommit: 4,
  entries: { count: last - first + 1, first, last, terms: [{ first, last, term }] },
});
const heartbeat = {
  prevLogIndex: 6,
  leaderCommit: 4,
  entries: { count: 0, first: null, last: null, terms: [] },
};

describe('the text of a held message', () => {
  it.each([
    [
      'RequestVote',
      { lastLogIndex: 9, lastLogTerm: 1 },
      'A request for a vote: n1’s log ended at entry 9 of term 1',
    ],
    ['PreVote', { lastLogIndex: 0, lastLogTerm: 0 }, 'A request for a pre-vote: n1’s log was empty'],
    ['RequestVote', {}, 'A request for a vote'],
    ['RequestVoteReply', { granted: true }, 'n1’s vote'],
    ['RequestVoteReply', { granted: false, reason: 'any reason' }, 'n1 denied its vote: any reason'],
    ['PreVoteReply', { granted: false }, 'n1 denied its pre-vote'],
    ['AppendEntries', carrying(1, 1, 3), 'A request to append entry 1'],
    [
      'AppendEntries',
      { ...carrying(7, 9, 3), prevLogTerm: 2 },
      'A request to append entries 7 to 9, after entry 6 of term 2',
    ],
    ['AppendEntries', heartbeat, 'A heartbeat with commit index 4'],
    ['AppendEntries', { ...heartbeat, leaderCommit: 0 }, 'A heartbeat'],
    ['AppendEntriesReply', { success: true, matchIndex: 9 }, 'n1 acknowledged the log up to entry 9'],
    ['AppendEntriesReply', { success: true }, 'A reply to a heartbeat'],
    [
      'AppendEntriesReply',
      { success: false, reason: 'any reason' },
      'n1 rejected an AppendEntries: any reason',
    ],
    ['ReadIndexReply', { index: 12 }, 'The read index 12'],
    ['ReadIndexReply', { reason: 'any reason' }, 'n1 gave no read index: any reason'],
    ['MsgProp', {}, 'A write that n1 forwarded'],
    ['Gossip', {}, 'Gossip'],
  ])('says what %s %j carries', (type, body, text) => {
    expect(describeHeldMessage(message(type, body))).toBe(text);
  });

  it.each([
    ['paxos', 'from slot 1'],
    ['basic-paxos', 'for slot 1'],
  ])('uses the vocabulary of %s', (protocol, slots) => {
    const said = (type: string, body: object): string => describeHeldMessage(message(type, body), protocol);
    expect(said('Prepare', { from: 1 })).toBe(`A request for a promise ${slots}`);
    expect(said('Accept', carrying(7, 7, 401))).toBe('A proposal for slot 7');
    expect(said('Promise', heartbeat)).toBe('n1’s promise, with no accepted value');
    expect(said('Promise', carrying(7, 8, 201))).toBe(
      'n1’s promise, with what it had accepted in slots 7 to 8',
    );
    expect(said('Accepted', { slots: [[7, 7]] })).toBe('n1 accepted slot 7');
    expect(said('Reject', { promised: 302 })).toBe('A rejection: n1 had promised ballot 3.n2');
    expect(said('Chosen', carrying(7, 8, 201))).toBe('What was chosen for slots 7 to 8');
    // The inspector's other texts use the protocol's vocabulary too.
    expect(listMessageFields(message('Prepare', { from: 1 }, { term: 401 }), protocol)).toEqual([
      { name: 'slots from', value: '1' },
    ]);
    const given = message('Prepare', { from: 1 }, { term: 401, fate: 'delivered' });
    expect(explainMessage(given, [], protocol).text).toMatch(/asks n2 to promise/);
  });
});

describe('held messages', () => {
  const waiting = (id: string, from: string, to: string, sinceNs: number): HeldMessageWithDestination => ({
    id,
    from,
    to,
    type: 'AppendEntries',
    term: 3,
    sinceNs,
  });
  const messages = [
    waiting('a', 'n1', 'n2', 1),
    waiting('b', 'n1', 'n3', 2),
    waiting('c', 'n1', 'n2', 3),
    waiting('d', 'n1', 'n2', 4),
    waiting('e', 'n1', 'n2', 5),
  ];
  const details = new Map(
    ['a', 'b', 'd', 'e'].map((id) => [
      id,
      message('AppendEntries', id === 'd' ? carrying(7, 7, 3) : heartbeat),
    ]),
  );
  const shown = (unfolded: readonly string[]): string[] =>
    groupHeldByLink(messages, details, new Set(unfolded)).map(
      ({ link, rows }) =>
        `${link}: ${rows.map((row) => row.messages.map(({ id }) => id).join('+')).join(' ')}`,
    );

  it('are grouped by link, and those known to be heartbeats are collapsed', () => {
    expect(shown([])).toEqual(['n1>n2: a+e c d', 'n1>n3: b']);
    expect(shown(['n1>n2'])).toEqual(['n1>n2: a c d e', 'n1>n3: b']);
  });
});
