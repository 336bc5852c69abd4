import { describe, expect, it } from 'vitest';
import { encodeFrame, PeerFrameReader } from '../../../src-main/systems/etcd/peer-frames.ts';
import { encodeProtobuf, ProtobufMessage } from '../../../src-main/systems/etcd/protobuf.ts';
import { toMessage } from '../../../src-main/systems/etcd/raft-message.ts';
import { decodeWrite, encodeWrite } from '../../../src-main/systems/etcd/transactions.ts';
import streams from './etcd-streams.json' with { type: 'json' };

function readFrames({ kind, from, to, base64 }, chunkBytes = Infinity) {
  const bytes = Buffer.from(base64, 'base64');
  const reader = new PeerFrameReader(kind, from, to);
  const frames = [];
  for (let at = 0; at < bytes.length; at += chunkBytes)
    frames.push(...reader.read(bytes.subarray(at, at + chunkBytes)));
  expect(reader.rest).toHaveLength(0);
  return frames.filter((frame) => !('keepAlive' in frame));
}

const readMessages = (stream) => readFrames(stream).map(({ fields }) => toMessage(fields, 'n1', 'n2'));

describe('the streams of etcd', () => {
  it('carry an election', () => {
    expect(readMessages(streams.fromLeader).slice(0, 2)).toMatchObject([
      { type: 'PreVote', term: 2, body: { lastLogIndex: 3, lastLogTerm: 1 } },
      { type: 'RequestVote', term: 2, body: { lastLogIndex: 3, lastLogTerm: 1 } },
    ]);
    expect(readMessages(streams.toLeader).slice(0, 3)).toMatchObject([
      { type: 'PreVoteReply', body: { granted: true } },
      { type: 'RequestVoteReply', term: 2, body: { granted: true } },
      { type: 'AppendEntriesReply', term: 2, body: { success: true, matchIndex: 4 } },
    ]);
  });

  it('carry entries that name their operations, also in shortened appends', () => {
    const appends = readMessages(streams.appends);
    for (const { body } of appends)
      expect(body.entries[0]?.index ?? body.prevLogIndex + 1).toBe(body.prevLogIndex + 1);
    const entries = appends.flatMap(({ body }) => body.entries).map((entry) => entry.read());
    const internal = entries
      .filter(({ id }) => id?.startsWith('system/'))
      .map(({ data }) => JSON.parse(data).name);
    expect(internal.toSorted()).toEqual(['cluster version', ...Array(3).fill('member attributes')]);
    expect(entries.filter(({ id }) => !id?.startsWith('system/'))).toEqual([
      { data: '' },
      { id: 'console/1', data: '{"op":"put","key":"a","value":"1"}' },
      { id: 'console/2', data: '{"op":"cas","key":"a","value":"2","expected":"1"}' },
      { id: 'console/3', data: '{"op":"cas","key":"a","value":"3","expected":"1"}' },
      { id: 'console/4', data: '{"op":"put","key":"b","value":"3"}' },
      { id: 'console/5', data: '{"op":"delete","key":"b"}' },
    ]);
  });

  it.each(['appends', 'fromLeader'])(
    'give the same messages however %s is split, and when it is framed again',
    (name) => {
      const stream = streams[name];
      const messages = readFrames(stream).map(({ bytes }) => bytes);
      expect(readFrames(stream, 1).map(({ bytes }) => bytes)).toEqual(messages);
      const base64 = Buffer.concat(messages.map((bytes) => encodeFrame(stream.kind, bytes))).toString(
        'base64',
      );
      expect(readFrames({ ...stream, base64 }).map(({ bytes }) => bytes)).toEqual(messages);
    },
  );

  it('keep the exact member ids when a shortened append is expanded', () => {
    const frames = readFrames(streams.appends).map(({ bytes }) => bytes);
    // The type and the two ids come first, and the term follows them.
    const start = frames[0].subarray(0, frames[0].indexOf(Buffer.from([0x20, 2, 0x28])));
    expect(start.length).toBeGreaterThan(18);
    for (const bytes of frames) expect(bytes.subarray(0, start.length)).toEqual(start);
  });

  it('stop at an unknown frame, and keep its bytes', () => {
    const reader = new PeerFrameReader('msgapp', '1', '2');
    expect(() => [...reader.read(Buffer.from([0, 9, 1]))]).toThrow('unknown frame type 9');
    expect([...reader.rest]).toEqual([9, 1]);
  });
});

describe('a write', () => {
  /** Decodes a request as it appears in a log entry, where a header precedes it. */
  const readFromLog = ({ method, body }) =>
    decodeWrite(new ProtobufMessage(encodeProtobuf([100, ''], [method === 'Put' ? 4 : 6, body])));

  it.each([
    ['Put', { op: 'put', key: 'k', value: 'c3/17' }],
    ['Put', { op: 'put', key: 'k', value: 'c3/17.....' }],
    // These values name another operation, or none.
    ['Txn', { op: 'put', key: 'k', value: 'c3/171....' }],
    ['Txn', { op: 'put', key: 'k', value: 'c3/17.5' }],
    ['Txn', { op: 'put', key: 'ключ', value: '' }],
    ['Txn', { op: 'delete', key: 'k' }],
    ['Txn', { op: 'cas', key: 'k', value: 'c3/17' }],
    ['Txn', { op: 'cas', key: 'k', value: 'v'.repeat(70_000) }],
    ['Txn', { op: 'cas', key: 'k', value: 'v', expected: '' }],
  ])('is sent as a %s, and read back from the log as the same operation (%#)', (method, command) => {
    const request = encodeWrite('c3/17', command);
    expect(request.method).toBe(method);
    expect(readFromLog(request)).toEqual({ id: 'c3/17', command });
  });

  it.each([
    { method: 'Txn', body: encodeProtobuf([1, encodeProtobuf([3, 'key'])]) },
    { method: 'Put', body: encodeProtobuf([1, 'key'], [2, 'value']) },
  ])('of another client names no operation, if it is a $method', (request) => {
    expect(readFromLog(request)).toBeUndefined();
  });
});
