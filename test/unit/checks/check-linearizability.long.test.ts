import { describe, expect, it } from 'vitest';
import { checkOperationsAgainstModel } from '../../../src-main/checks/histories/check-history.ts';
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

  it('does not spend its time limit on an undecidable key once another key is violated', async () => {
    const endless = { msMax: 3_600_000, cacheBytesMax: 2 ** 33, threads: 1 };
    const others = Array.from({ length: 50 }, (_, at) => ({ ...wrongDequeue(`k${at}`, 0), result: null }));
    const history = [...intractable, ...others, wrongDequeue('a', 0)];
    const wrong = await checkLinearizability(queue, history, endless);
    expect(wrong).toMatchObject({
      verdict: 'not-linearizable',
      keys: 52,
      undecidedKeys: 1,
      violated: [{ key: 'a' }],
    });
  });

  it('counts every violated key, and explains the 16 that failed first', async () => {
    // The earlier a key fails, the more operations it has.
    const history = Array.from({ length: 20 }, (_, at) => at).flatMap((at) => [
      wrongDequeue(`k${at}`, 10 * at),
      ...Array.from({ length: 20 - at }, (_, later) => wrongDequeue(`k${at}`, 1_000 + 10 * later)),
    ]);
    const result = await checkOperationsAgainstModel(queue, history.toReversed(), { limits, moment: String });
    expect(result).toMatchObject({ violatedKeys: 20, explanation: { key: 'k0', failsAt: 1 } });
    expect(result.explanations.map(({ key }) => key)).toEqual(
      Array.from({ length: 16 }, (_, at) => `k${at}`),
    );
  });
});

function wrongDequeue(key: string, invoked: number): Operation {
  return {
    id: `${key}/${invoked}`,
    process: key,
    key,
    call: 'dequeue',
    result: 7,
    invoked,
    completed: invoked + 1,
  };
}
