import { pack } from 'msgpackr';
import { describe, expect, it } from 'vitest';
import { FrameReader, frameHeaderBytes, encodeFrame } from '../../../src-main/node/transport/frame.ts';
import {
  finalizeMessageFrame,
  encodeRepliesFrame,
  packMessage,
  readReplies,
  readMessage,
  readRequests,
  encodeRequestsFrame,
} from '../../../src-main/node/transport/wire.ts';
import type { ClientReadMode } from '../../../src-main/node/host/ports.ts';
import fc from '../../support/fast-check.ts';

/**
 * Feeds the bytes to a frame reader in pieces of the given sizes, used in rotation. Returns the payloads and
 * the error, if any.
 */
function readInPieces(
  bytes: Buffer,
  sizes: readonly number[],
  limit = 1 << 20,
): { payloads: Buffer[]; fault: string | undefined } {
  const payloads: Buffer[] = [];
  const reader = new FrameReader(limit, (payload) => payloads.push(Buffer.from(payload)));
  let fault: string | undefined;
  for (let at = 0, piece = 0; at < bytes.length; piece++) {
    const size = sizes[piece % sizes.length] ?? bytes.length;
    fault = reader.push(bytes.subarray(at, at + size));
    at += size;
  }
  return { payloads, fault };
}

const payload = fc.uint8Array({ minLength: 1, maxLength: 300 }).map((bytes) => Buffer.from(bytes));
const pieces = fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 1, maxLength: 8 });

describe('Frames', () => {
  it('are decoded correctly however the stream is split', async () => {
    await fc.assert(
      fc.property(fc.array(payload, { maxLength: 12 }), pieces, (sent, sizes) => {
        const { payloads, fault } = readInPieces(Buffer.concat(sent.map(encodeFrame)), sizes);
        expect(fault).toBeUndefined();
        expect(payloads).toEqual(sent);
      }),
    );
  });

  it('are not delivered if a bit is flipped', async () => {
    await fc.assert(
      fc.property(
        fc.array(payload, { minLength: 1, maxLength: 4 }),
        fc.nat(),
        fc.nat(7),
        pieces,
        (sent, where, bit, sizes) => {
          const bytes = Buffer.concat(sent.map(encodeFrame));
          const at = where % bytes.length;
          bytes[at] = (bytes[at] ?? 0) ^ (1 << bit);
          const { payloads } = readInPieces(bytes, sizes);
          expect(sent.slice(0, payloads.length)).toEqual(payloads);
          expect(payloads.length).toBeLessThan(sent.length);
        },
      ),
    );
  });

  it('never cause an exception, for any input', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 2000 }), pieces, (bytes, sizes) => {
        readInPieces(Buffer.from(bytes), sizes, 500);
      }),
    );
  });

  it('are rejected from their header if they are empty or too long', () => {
    const head = Buffer.alloc(frameHeaderBytes);
    for (const length of [0, 501, 0xffffffff]) {
      head.writeUInt32LE(length, 0);
      expect(readInPieces(head, [3], 500).fault).toBe(
        `invalid frame length ${length} (must be 1 to 500 bytes)`,
      );
    }
  });

  it('are ignored after a corrupt frame', () => {
    const bad = encodeFrame(Buffer.from('bad'));
    bad[frameHeaderBytes] = 0;
    const { payloads, fault } = readInPieces(
      Buffer.concat([encodeFrame(Buffer.from('a')), bad, encodeFrame(Buffer.from('b'))]),
      [1000],
    );
    expect(payloads).toEqual([Buffer.from('a')]);
    expect(fault).toBe('a frame of 3 bytes has a bad checksum');
  });
});

const json = fc
  .jsonValue({ maxDepth: 2 })
  .filter((value) => JSON.stringify(value) === JSON.stringify(JSON.parse(JSON.stringify(value))));

describe('Messages between peers', () => {
  const entries = fc.array(
    fc.record(
      {
        index: fc.maxSafeNat(),
        term: fc.nat(),
        kind: fc.constantFrom('command', 'no-op', 'configuration'),
        data: fc.string({ unit: 'grapheme' }),
        id: fc.string(),
        ballot: fc.nat(),
      },
      { requiredKeys: ['index', 'term', 'kind', 'data'] },
    ),
    { maxLength: 40 },
  );

  it('survive a round trip, with the id of their send event', async () => {
    await fc.assert(
      fc.property(
        fc.nat(),
        fc.integer({ min: 1, max: 2 ** 53 - 1 }),
        entries,
        fc.string(),
        (term, seq, list, text) => {
          const message = {
            type: 'AppendEntries',
            from: 'n1',
            to: 'n2',
            term,
            body: { text, entries: list },
          };
          const parcel = packMessage(message);
          const frame = finalizeMessageFrame(parcel, { incarnation: 3, seq, message, bytes: 0, sentNs: 7 });
          expect(frame.length).toBe(parcel.bytes);
          const { payloads } = readInPieces(frame, [frame.length]);
          expect(readMessage(payloads[0] ?? Buffer.alloc(0), 'n1', 3, 'n2')).toEqual({
            incarnation: 3,
            seq,
            message,
            bytes: frame.length,
            sentNs: 7,
          });
        },
      ),
    );
  });

  it('are rejected if their incarnation differs from that of the connection', () => {
    const message = { type: 'A', from: 'n1', to: 'n2', term: 1, body: {} };
    const frame = finalizeMessageFrame(packMessage(message), {
      incarnation: 3,
      seq: 1,
      message,
      bytes: 0,
      sentNs: 7,
    });
    expect(readMessage(frame.subarray(frameHeaderBytes), 'n1', 4, 'n2')).toBe(
      'a message from incarnation 3 instead of 4',
    );
  });

  it('are rejected with a reason if they are garbage', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const read = readMessage(Buffer.from(bytes), 'n1', 1, 'n2');
        expect(['string', 'object']).toContain(typeof read);
        if (typeof read !== 'string') expect(typeof read.message.type).toBe('string');
      }),
      { numRuns: 500 },
    );
  });
});

const readHows: readonly ClientReadMode[] = ['log', 'read-index', 'lease', 'stale'];

describe('Requests and replies', () => {
  const client = { gone: false };

  it('survive a round trip', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.string({ minLength: 1 }), fc.string(), fc.constantFrom(...readHows), fc.nat()), {
          maxLength: 20,
        }),
        (rows) => {
          const frame = encodeRequestsFrame(
            rows.map(([operation, data, read, seq]) => ({
              operation,
              data,
              read,
              invokeIncarnation: 2,
              invokeSeq: seq,
            })),
          );
          const expected = rows.map(([operation, data, read, seq]) => ({
            operation,
            data,
            read,
            client,
            cause: `load/2/${seq}`,
          }));
          expect(readRequests(frame.subarray(frameHeaderBytes), 'load', client)).toEqual(expected);
        },
      ),
    );
    const answers = [
      { operation: 'c1/1', outcome: 'ok', value: null, index: 4, leader: null, reason: null, read: 'lease' },
      {
        operation: 'c1/2',
        outcome: 'refused',
        value: null,
        index: null,
        leader: 'n3',
        reason: 'n3 leads',
        read: 'log',
      },
    ] as const;
    expect(readReplies(encodeRepliesFrame(answers).subarray(frameHeaderBytes))).toEqual(answers);
  });

  it('stay aligned after a string with a lone surrogate', () => {
    const answer = { outcome: 'ok', index: 4, leader: null, reason: null, read: 'log' } as const;
    const frame = encodeRepliesFrame([
      { ...answer, operation: 'c1/1', value: 'a\ud83d' },
      { ...answer, operation: 'c1/2', value: 'b'.repeat(40) },
    ]);
    expect(readReplies(frame.subarray(frameHeaderBytes))).toEqual([
      { ...answer, operation: 'c1/1', value: 'a\ufffd' },
      { ...answer, operation: 'c1/2', value: 'b'.repeat(40) },
    ]);
  });

  it('are rejected if the lengths do not match the text', () => {
    const read = (text: string, numbers: unknown[]) => readRequests(pack([text, numbers]), 'load', client);
    expect(read('c1/1x', [4, 1, 0, 1, 7])).toMatchObject([{ operation: 'c1/1', data: 'x' }]);
    const unfit = [
      read('c1/1', [4, 1, 0, 1, 7]),
      read('c1/1xy', [4, 1, 0, 1, 7]),
      read('c1/1x', [4, 1, 0, 1]),
      read('c1/1x', [4, 1, 0, 1, 7, 0]),
      read('c1/1x', [3.5, 1.5, 0, 1, 7]),
      read('c1/1x', [7, -2, 0, 1, 7]),
      read('c1/1x', [4, 1, 0, 1, '7']),
    ];
    expect(unfit.map((answer) => typeof answer)).toEqual(unfit.map(() => 'string'));
  });

  it('are rejected with a reason if they are malformed', async () => {
    await fc.assert(
      fc.property(json, (value) => {
        const frame = packMessage({ type: 'x', from: 'a', to: 'b', term: 0, body: { value } }).frame;
        expect(typeof readRequests(frame.subarray(20), 'load', client)).toBe('string');
        expect(typeof readReplies(frame.subarray(20))).toBe('string');
      }),
    );
  });
});
