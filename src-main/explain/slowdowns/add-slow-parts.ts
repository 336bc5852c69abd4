/** Adds to the largest slowdowns where their writes waited. */
import type { DescribedSlowdown, TraceQueryFunction } from '../../api/index.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { loadSlowPart } from '../writes/load-slow-part.ts';
import { describeSlowdown, sortLargestFirst } from './describe-slowdowns.ts';

/** Each one reads the paths of dozens of writes. */
const EXPLAINED_MAX = 3;
/** A path costs more under a heavy load. Of a slowdown with more writes than this, a smaller sample is followed. */
const WRITES_MAX = 2_000;
const SMALL_SAMPLE = 40;

export async function addSlowParts(
  ask: TraceQueryFunction,
  slowdowns: readonly DescribedSlowdown[],
  run: RunRows,
): Promise<DescribedSlowdown[]> {
  const largest = sortLargestFirst(slowdowns.filter(({ kind }) => kind === 'typical')).slice(
    0,
    EXPLAINED_MAX,
  );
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

function loadPart(ask: TraceQueryFunction, slowdown: DescribedSlowdown): ReturnType<typeof loadSlowPart> {
  const { baseline, beforePerSecond, duringPerSecond, durationMs } = slowdown;
  const before = {
    fromNs: Math.max(baseline.fromNs, Math.floor(baseline.toNs - (WRITES_MAX / beforePerSecond) * 1e9)),
    toNs: baseline.toNs,
  };
  const isLarge = (duringPerSecond * durationMs) / 1e3 > WRITES_MAX;
  return loadSlowPart(ask, before, slowdown, 'typical', isLarge ? SMALL_SAMPLE : undefined);
}
