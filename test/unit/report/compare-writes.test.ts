import { expect, it } from 'vitest';
import {
  compareWrites,
  isEquallySlow,
  measureWrites,
  toBaseline,
} from '../../../src-main/explain/slowdowns/compare-writes.ts';

/** Returns evenly spaced writes over 5 s, with a target of 40 per second. A null latency is a write without an answer. */
function measure(
  count: number,
  getMs: (at: number) => number | null,
  getClient = (at: number) => `c${at % 4}`,
) {
  const writes = Array.from({ length: count }, (_, at) => ({
    atNs: (at * 5e9) / count,
    ns: (getMs(at) ?? 1_000) * 1e6,
    isAnswered: getMs(at) !== null,
    client: getClient(at),
    weight: 1,
    isOwn: true,
  }));
  const setup = { fromNs: 0, workload: { clients: 4, perSecond: 40 } };
  return measureWrites([{ fromNs: 0, toNs: 5e9, setup, faults: [], writes, slowest: writes }]);
}

it.each([
  ['jitter', measure(200, (at) => 3 + (at % 7)), 'same'],
  ['one hiccup', measure(200, (at) => (at < 15 ? 400 : 4)), 'inconclusive'],
  ['a backlog', measure(600, () => 16), 'inconclusive'],
  ['repeated stalls', measure(200, (at) => (at % 10 === 0 ? 100 : 4)), 'tail'],
  ['lost writes', measure(200, (at) => (at % 3 === 0 ? null : 4)), 'throughput'],
  ['stuck clients', measure(30, () => 4), 'throughput'],
])('judges %s on real processes', (_, during, expected) => {
  expect(
    compareWrites(
      during,
      toBaseline(
        measure(200, () => 4),
        false,
      ),
    ),
  ).toBe(expected);
});

it.each([
  ['a quiet time with some slow writes', (at) => (at % 3 === 0 ? 90 : 20), false],
  ['a much slower time', () => 290, false],
  ['a similar time', (at) => (at % 4 === 0 ? 20 : 120), true],
])('decides whether %s continues a noisy slowdown', (_, getMs, expected) => {
  const slowdown = measure(200, (at) => (at % 5 === 0 ? 20 : 100));
  const before = measure(200, () => 20);
  expect(isEquallySlow(measure(200, getMs), slowdown, 'typical', toBaseline(before, false))).toBe(expected);
});

it('counts two blocked clients, although they send only 3% of the writes', () => {
  const during = measure(
    200,
    (at) => (at % 33 === 0 ? 1_200 : 4),
    (at) => (at % 33 === 0 ? `slow${at % 2}` : 'fast'),
  );
  const before = measure(200, () => 4);
  expect(compareWrites(during, toBaseline(before, false))).toBe('tail');
});
