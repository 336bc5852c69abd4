import type { TraceQueryFunction, WritePart } from '../../api/index.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { explainIncrease } from './dominant-part.ts';

/** The number of operations from which the typical and the slowest writes of a period are chosen. */
const SAMPLE = 150;

/** Names the part in which writes became slower. Returns null if no part dominates the increase. */
export async function loadSlowPart(
  ask: TraceQueryFunction,
  before: TimeInterval,
  during: TimeInterval,
  writes: 'typical' | 'slowest' = 'typical',
  sample = SAMPLE,
): Promise<{ part: WritePart; sentence: string } | null> {
  const [fast, slow] = await Promise.all(
    [before, during].map(
      async ({ fromNs, toNs }) => (await ask('latencyParts', { fromNs, toNs, sample }))[writes],
    ),
  );
  return fast && slow ? explainIncrease(fast, slow) : null;
}
