import { describe, expect, it } from 'vitest';
import {
  MAX_OPERATIONS_PER_SESSION,
  SessionTable,
  type SessionRecord,
} from '../../../../src-main/consensus/kv/sessions.ts';
import fc from '../../../support/fast-check.ts';

const CLIENTS_MAX = 3;
const resultOf = (number: number) => (number % 3 === 0 ? { ok: true, value: `v${number}` } : null);

/** A simple reference model of the session table: a list ordered by last use. */
function remembered(
  all: readonly SessionRecord[],
  client: string,
  number: number,
  usedAt: number,
): SessionRecord[] {
  const before = all.find((session) => session.client === client);
  const numbers = [...(before?.numbers ?? []), number].sort((left, right) => left - right);
  const forgotten = numbers.length > MAX_OPERATIONS_PER_SESSION ? numbers.shift() : before?.forgotten;
  const session = { client, usedAt, forgotten: forgotten ?? -1, numbers, results: numbers.map(resultOf) };
  return [...all.filter((other) => other !== before), session].slice(-CLIENTS_MAX);
}

/**
 * Most operations come from three clients, so that their sessions reach capacity before a fourth client
 * appears. Some operations arrive late or twice.
 */
const operations = fc.array(
  fc.record({
    client: fc.oneof(
      { weight: 300, arbitrary: fc.constantFrom('a', 'b', 'c') },
      { weight: 1, arbitrary: fc.constant('d') },
    ),
    late: fc.oneof({ weight: 9, arbitrary: fc.constant(0) }, { weight: 1, arbitrary: fc.nat(300) }),
  }),
  { minLength: 600, maxLength: 900 },
);

describe('SessionTable', () => {
  it('remembers the latest operations of the most recent clients, even across a reload', async () => {
    await fc.assert(
      fc.property(operations, fc.nat(900), (applied, loadedAt) => {
        const sessions = new SessionTable(CLIENTS_MAX);
        let plain: SessionRecord[] = [];
        for (const [index, { client, late }] of applied.entries()) {
          if (index === loadedAt) sessions.load([...sessions.all].reverse());
          const number = Math.max(0, index - late);
          const { numbers = [], forgotten = -1 } = plain.find((one) => one.client === client) ?? {};
          const recalled = sessions.recall(client, number, '{"op":"get","key":"k"}');
          expect(recalled !== undefined).toBe(numbers.includes(number) || number <= forgotten);
          expect(recalled?.uncertain === true).toBe(number <= forgotten);
          if (recalled !== undefined) continue;
          sessions.remember(client, number, resultOf(number), index);
          plain = remembered(plain, client, number, index);
        }
        expect([...sessions.all]).toEqual(plain);
        expect(plain.map(({ client }) => sessions.of(client))).toEqual(plain);
      }),
      { numRuns: 15 },
    );
  });
});
