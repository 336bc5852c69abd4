import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../src-main/checks/judge/judge.ts';
import { findModel } from '../../../src-main/checks/model/linearizability/models/index.ts';
import type { ConsistencyModel } from '../../../src-main/checks/model/linearizability/model.ts';
import type { Operation } from '../../../src-main/checks/model/linearizability/operation.ts';

const queue = findModel('queue') as ConsistencyModel;

/**
 * A history with too many possible orderings to search. No ordering is valid, because the dequeued value was
 * never enqueued.
 */
const intractable: readonly Operation[] = Array.from({ length: 31 }, (_, at) => ({
  id: `o${at}`,
  process: String(at),
  invoked: at,
  completed: 100 + at,
  ...(at < 30 ? { call: 'enqueue', value: at, result: null } : { call: 'dequeue', result: 'none of these' }),
}));
const limits = { msMax: 60_000, cacheBytesMax: 4 * 2 ** 20, threads: 1 };

describe('the linearizability checker', () => {
  it('returns unknown when it reaches its time or memory limit', async () => {
    const late = await checkLinearizability(queue, intractable, {
      ...limits,
      cacheBytesMax: 2 ** 30,
      msMax: 300,
    });
    expect(late).toMatchObject({
      verdict: 'unknown',
      reason: 'checking the history did not finish within 0.3 s',
    });
    const full = await checkLinearizability(queue, intractable, limits);
    expect(full.verdict).toBe('unknown');
    expect(full.reason).toBe('checking the history needs more than the memory limit of 4 MiB');
  });

  it('checks each key separately, so that one violation decides the verdict', async () => {
    const taken = { id: 'taken', process: 'p', key: 'a', call: 'dequeue', invoked: 0, completed: 1 };
    const wrong = await checkLinearizability(queue, [...intractable, { ...taken, result: 7 }], limits);
    expect(wrong).toMatchObject({ verdict: 'not-linearizable', keys: 2, telling: { key: 'a' } });
  });
});
