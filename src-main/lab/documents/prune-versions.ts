import type { DocumentVersion } from '../../api/document-types.ts';

const LATEST_PER_REASON = 5;
const MINUTE_MS = 60_000;
const PERIODS_MS = [MINUTE_MS, 60 * MINUTE_MS, 24 * 60 * MINUTE_MS];
const PERIODS_KEPT = 10;

/**
 * Keeps the latest versions for each reason, and the last valid one of each of the latest minutes, hours and
 * days that have one. So neither a burst of typing nor a long break removes yesterday's text.
 *
 * @param versions Newest first.
 */
export function pruneVersions(versions: readonly DocumentVersion[]): DocumentVersion[] {
  const byReason = Map.groupBy(versions, ({ reason }) => reason);
  const kept = [...byReason.values()].flatMap((group) => group.slice(0, LATEST_PER_REASON));
  for (const periodMs of PERIODS_MS) {
    const periods = Map.groupBy(byReason.get('valid') ?? [], ({ keptAt }) =>
      Math.floor(Date.parse(keptAt) / periodMs),
    );
    kept.push(...[...periods.values()].slice(0, PERIODS_KEPT).flatMap((group) => group.slice(0, 1)));
  }
  return versions.filter((version) => kept.includes(version));
}
