import type { RunId, RunSummary } from '../../../src-main/api/index.ts';

/**
 * Numbers the runs that share a title with an earlier run, in order of start time. The second run with a
 * title gets 2.
 */
export function assignNumbersToDuplicateTitles(runs: readonly RunSummary[]): ReadonlyMap<RunId, number> {
  const counts = new Map<string, number>();
  const numbers = new Map<RunId, number>();
  for (const { runId, title } of runs.toSorted((a, b) => a.startedAt.localeCompare(b.startedAt))) {
    const number = (counts.get(title) ?? 0) + 1;
    counts.set(title, number);
    if (number > 1) numbers.set(runId, number);
  }
  return numbers;
}
