import { describe, expect, it } from 'vitest';
import { checkLinearizability } from '../../../src-main/checks/judge/judge.ts';
import { findModel } from '../../../src-main/checks/model/linearizability/models/index.ts';
import type { Model } from '../../../src-main/checks/model/linearizability/model.ts';
import type { Operation } from '../../../src-main/checks/model/linearizability/operation.ts';

const queue = findModel('queue') as Model;

/** A history with too many orders to search. None is valid, because the dequeued value was never enqueued. */
const intractable: readonly Operation[] = Array.from({ length: 31 }, (_, at) => ({
  id: `o${at}`,
  process: String(at),
  invoked: at,
  completed: 100 + at,
  ...(at < 30 ? { call: 'enqueue', value: at, result: null } : { call: 'dequeue', result: 'none of these' }),
}));
const limits = { msMax: 60_000, cacheBytesMax: 4 * 2 ** 20, threads: 1 };

describe('the judge of histories', () => {
  it('gives up as unknown at its deadline, and when its threads have taken their memory', async () => {
    const late = await checkLinearizability(queue, intractable, {
      ...limits,
      cacheBytesMax: 2 ** 30,
      msMax: 300,
    });
    expect(late).toMatchObject({ verdict: 'unknown', reason: 'the history was not decided within 0.3 s' });
    const full = await checkLinearizability(queue, intractable, limits);
    expect(full.verdict).toBe('unknown');
    expect(full.reason).toBe('the history has more orders to try than 4 MiB can remember');
  });

  it('judges the objects of a history apart, and lets one without an order decide', async () => {
    const taken = { id: 'taken', process: 'p', key: 'a', call: 'dequeue', invoked: 0, completed: 1 };
    const wrong = await checkLinearizability(queue, [...intractable, { ...taken, result: 7 }], limits);
    expect(wrong).toMatchObject({ verdict: 'not-linearizable', keys: 2, telling: { key: 'a' } });
  });
});
