/** Adds to the largest slowdowns where their writes waited. */
import type { DescribedSlowdown, TraceQueryFunction } from '../../api/index.ts';
import type { RunRows } from '../summary/find-incidents.ts';
import { loadSlowPart } from '../writes/load-slow-part.ts';
import { describeSlowdown, sortLargestFirst } from './describe-slowdowns.ts';

/** Each one reads the paths of dozens of writes. */
const EXPLAINED_MAX = 3;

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
    const { baseline, fromNs, toNs } = slowdown;
    const found = largest.includes(slowdown) && (await loadSlowPart(ask, baseline, { fromNs, toNs }));
    explained.push(
      found
        ? { ...slowdown, part: found.part, text: describeSlowdown(slowdown, run, found.sentence) }
        : slowdown,
    );
  }
  return explained;
}
