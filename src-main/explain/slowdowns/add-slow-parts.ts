/** Adds to the largest slowdowns where their writes waited. */
import type { DescribedSlowdown, TraceQueryFunction } from '../../api/index.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { explainIncrease } from '../writes/dominant-part.ts';
import { describeSlowdown, sortLargestFirst } from './describe-slowdowns.ts';

/** Each slowdown reads the paths of dozens of writes, so a large run explains fewer. */
const [EXPLAINED_MAX, LARGE_RUN_EXPLAINED_MAX] = [10, 3];
const LARGE_RUN_EVENTS = 200_000;
/** A path costs more under a heavy load. Of a slowdown with more writes than this, a smaller sample is followed. */
const WRITES_MAX = 2_000;
/** The number of operations from which the typical and the slowest writes of a period are chosen. */
const [SAMPLE, SMALL_SAMPLE] = [150, 40];

export async function addSlowParts(
  ask: TraceQueryFunction,
  slowdowns: readonly DescribedSlowdown[],
  run: RunRows,
): Promise<DescribedSlowdown[]> {
  const count = run.info.events > LARGE_RUN_EVENTS ? LARGE_RUN_EXPLAINED_MAX : EXPLAINED_MAX;
  const largest = sortLargestFirst(slowdowns.filter(({ kind }) => kind !== 'throughput')).slice(0, count);
  const explained: DescribedSlowdown[] = [];
  for (const slowdown of slowdowns) {
    const found = largest.includes(slowdown) && (await loadPart(ask, slowdown));
    explained.push(
      found
        ? { ...slowdown, part: found.part, text: describeSlowdown(slowdown, run, found.sentence) }
        : slowdown,
    );
  }
  return explained;
}

async function loadPart(
  ask: TraceQueryFunction,
  slowdown: DescribedSlowdown,
): Promise<ReturnType<typeof explainIncrease>> {
  const { fromNs, toNs, baseline, beforePerSecond, duringPerSecond, durationMs, duringMs, tail } = slowdown;
  const sample = (duringPerSecond * durationMs) / 1e3 > WRITES_MAX ? SMALL_SAMPLE : SAMPLE;
  const { typical: fast } = await ask('latencyParts', {
    fromNs: Math.max(baseline.fromNs, Math.floor(baseline.toNs - (WRITES_MAX / beforePerSecond) * 1e9)),
    toNs: baseline.toNs,
    sample: SMALL_SAMPLE,
  });
  const slow = (await ask('latencyParts', { fromNs, toNs, sample }))[tail ? 'slowest' : 'typical'];
  // A sample can miss the slow writes.
  if (!fast || !slow || slow.meanNs / 1e6 < (tail?.ms ?? duringMs ?? 0) / 2) return null;
  const found = explainIncrease(fast, slow, tail ? "slowest writes' added time" : undefined);
  // The sample can include writes that ran into an outage, which the slowdown does not count.
  return found?.part === 'no-leader' ? null : found;
}
