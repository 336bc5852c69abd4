import { pack } from 'msgpackr';
import { describe, expect, it } from 'vitest';
import { readCommand } from '../../../src-main/systems/consul/transactions.ts';
import { toObservedEntry } from '../../../src-main/systems/hashicorp/log-entry.ts';
import { MessagePackReader } from '../../../src-main/systems/hashicorp/message-pack.ts';
import { openRecording } from './hashicorp-recordings.ts';

function decode(name, chunkBytes = Infinity) {
  const { readers, ...recorded } = openRecording(name);
  const read = (direction) => {
    const frames = [];
    for (let at = 0; at < recorded[direction].length; at += chunkBytes)
      frames.push(...readers[direction].read(recorded[direction].subarray(at, at + chunkBytes)));
    expect(Buffer.concat(frames.map(({ bytes }) => bytes)).equals(recorded[direction])).toBe(true);
    return frames;
  };
  return { calls: read('calls'), replies: read('replies') };
}

const listEntries = (calls) => calls.flatMap(({ body }) => body.entries ?? []);

describe('the calls of hashicorp/raft', () => {
  it.each([Infinity, 1, 97])('are paired with their replies, in chunks of %d bytes', (chunkBytes) => {
    const { calls, replies } = decode('writes', chunkBytes);
    expect(calls.slice(0, 3)).toMatchObject([
      { type: 'RequestVote', term: 2, body: { lastLogIndex: 1, lastLogTerm: 1 } },
      { type: 'AppendEntries', term: 2, body: { prevLogIndex: 1, prevLogTerm: 1, leaderCommit: 0 } },
      { type: 'AppendEntries', term: 2, body: { prevLogIndex: 3, prevLogTerm: 2, leaderCommit: 3 } },
    ]);
    expect(replies).toMatchObject([
      { type: 'RequestVoteReply', term: 2, body: { granted: true } },
      ...[3, 4, 12, 13, 14, 15].map((matchIndex) => ({
        type: 'AppendEntriesReply',
        body: { success: true, matchIndex },
      })),
    ]);
  });

  it('include the snapshot that follows InstallSnapshot, and a heartbeat confirms no entry', () => {
    const { calls, replies } = decode('snapshot', 500);
    expect(calls[1]).toMatchObject({ type: 'InstallSnapshot', body: { lastIndex: 115, lastTerm: 2 } });
    expect(replies.map(({ body }) => body)).toEqual([
      { success: true, prevLogIndex: 0, matchIndex: 0 },
      { installed: true, lastIndex: 115 },
    ]);
  });

  it('include PreVote in version 1.7 of the library', () => {
    const { calls, replies } = decode('preVote');
    expect(calls[0]).toMatchObject({ type: 'PreVote', term: 3, body: { lastLogIndex: 53, lastLogTerm: 2 } });
    expect(replies.map(({ type, term, body }) => [type, term, body.granted])).toEqual([
      ['PreVoteReply', 2, false],
      ['PreVoteReply', 3, true],
      ['RequestVoteReply', 3, true],
    ]);
  });

  it('reject a reply without a call, and a length that no message has', () => {
    const { readers, replies } = openRecording('writes');
    expect(() => [...readers.replies.read(replies)]).toThrow('a reply without a call');
    expect(() => [...readers.calls.read(Buffer.from('00dbffffffff', 'hex'))]).toThrow(RangeError);
  });
});

describe('the log entries of Consul', () => {
  it('name the operations that wrote them', () => {
    const contents = listEntries(decode('writes').calls).map((entry) => entry.read());
    expect(contents.map(({ id, data }) => [id, data && JSON.parse(data)])).toEqual([
      [undefined, ''],
      ['system/3', { op: 'internal', name: 'barrier' }],
      ['system/4', { op: 'internal', name: 'autopilot configuration' }],
      ['console/1', { op: 'put', key: 'x', value: 'grün' }],
      ['console/2', { op: 'cas', key: 'x', expected: 'grün', value: 'blue' }],
      // The lab does not store any key under this name.
      [expect.stringMatching(/^outside\//), expect.objectContaining({ op: 'outside', name: 'txn' })],
      ['console/7', { op: 'delete', key: 'x' }],
    ]);
  });

  it('begin with the configuration, which a wiped server receives after it rejects an append', () => {
    const { calls, replies } = decode('wiped');
    expect(replies[0].body).toMatchObject({ success: false, matchIndex: 0 });
    expect(listEntries(calls.slice(1))[0].read().configuration).toMatchObject({
      voters: ['n1', 'n2', 'n3'],
      learners: [],
    });
  });

  it('are marked as unreadable if their data is truncated', () => {
    const entry = new MessagePackReader(pack({ Index: 7, Data: Buffer.from([8, 0x81]) })).readMap();
    expect(toObservedEntry(entry, { readCommand, findMember: () => undefined }).read().data).toContain(
      'unreadable request',
    );
  });
});

it('reads MessagePack values of every width', () => {
  const numbers = [0, 127, 128, 65_535, 65_536, -1, -33, -129, -32_769];
  const texts = [31, 32, 256, 65_536].map((length) => 'x'.repeat(length));
  const long = Array.from({ length: 16 }, () => null);
  const reader = new MessagePackReader(pack([numbers, texts, long, 2n ** 40n, 0.5, new Date(0), true]));
  expect(reader.read()).toEqual([
    numbers,
    texts.map((text) => Buffer.from(text)),
    long,
    2 ** 40,
    expect.any(Buffer),
    expect.any(Buffer),
    true,
  ]);
});
