import { expect, it } from 'vitest';
import { readRunTimers } from '../../../src-main/explain/causes/run-timers.ts';

it.each([
  ['minMs + 20 * node', 170, 210],
  ['0', 10, 10],
  ['node == 1 ? 2 : 400', 10, 400],
  ['minMs * 100000', 600_000, 600_000],
])('reads the timeouts that the nodes get from the rule %s', (timeout, minMs, maxMs) => {
  const options = { heartbeatMs: 50, electionTimeoutMs: { min: 150, max: 300 }, rules: { timeout } };
  expect(readRunTimers({ options, nodes: ['n1', 'n2', 'n3'] })).toMatchObject({
    minNs: minMs * 1e6,
    maxNs: maxMs * 1e6,
  });
});
