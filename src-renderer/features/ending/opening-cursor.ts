import { watch } from 'vue';
import { computeGroupOutages, type LaneSegment } from '../../../src-main/api/index.ts';
import { sortWorstFirst } from '../../../src-main/explain/summary-layout/sort-worst-first.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';

/** A node that stopped this long before the last one was not stopped by the end of the run. */
const SHUTDOWN_NS = 2e9;

/** Returns the last time before the lab shut the cluster down, or undefined if a node is running at the end. */
export function findTimeBeforeShutdown(segments: readonly LaneSegment[]): number | undefined {
  const last = segments.filter(({ toNs }) => toNs === null);
  const stopsNs = last.filter(({ status }) => status === 'stopped').map(({ fromNs }) => fromNs);
  if (stopsNs.length === 0 || last.some(({ status }) => status === 'running')) return undefined;
  return Math.min(...stopsNs.filter((atNs) => atNs > Math.max(...stopsNs) - SHUTDOWN_NS)) - 1;
}

/**
 * Places the cursor of a run that has ended, unless the user has already moved it: at the incident that the Summary
 * view opens, or else where the cluster came up. A violation comes before an incident that is a mere fault. A run with
 * many ranges opens at its first violation, or else when the most ranges were unavailable. A run that the user
 * watched live stays at its end, unless it has a violation.
 */
export function useOpeningCursor(): void {
  const run = useRunStore();
  const cursor = useCursorStore();
  const incidents = useIncidentsStore();
  const { answer } = useTraceQuery('keyMoments', () =>
    run.info !== null && run.summary !== null && !run.live && run.snapshot === null ? {} : null,
  );
  const { answer: overview } = useTraceQuery('groups', () => (run.info?.groups ? {} : null));
  let wasLive = false;
  watch(
    [() => run.runId, () => run.live],
    ([runId, isLive], [before]) => (wasLive = isLive || (wasLive && runId === before)),
    { immediate: true },
  );
  watch([answer, () => incidents.loaded, overview], ([highlights, loaded, ranges]) => {
    if (highlights === null || loaded === null) return;
    if (wasLive && highlights.firstFinding === null) {
      cursor.suggest(findTimeBeforeShutdown(loaded.segments) ?? cursor.atNs);
      return;
    }
    const number = sortWorstFirst(loaded.incidents, loaded.run.info)[0]?.number;
    const worst = incidents.incidents.find((one) => one.number === number);
    const { firstFinding, upNs } = highlights;
    const peak = ranges && computeGroupOutages(ranges).peak;
    if (peak?.count && peak.atNs > 0) cursor.suggest(firstFinding?.atNs ?? peak.atNs);
    else if (worst && worst.kind !== 'fault') cursor.suggest(worst.shownNs);
    else cursor.suggest(firstFinding?.atNs ?? Math.max(worst?.shownNs ?? 0, upNs));
  });
}
