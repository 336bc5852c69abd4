import { watch } from 'vue';
import { computeGroupOutages } from '../../../src-main/api/index.ts';
import { sortWorstFirst } from '../../../src-main/explain/summary-layout/incident-table.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useRunStore } from '../../stores/run.ts';
import { useTraceQuery } from '../../stores/trace-query.ts';
import { useIncidentsStore } from '../incidents/incidents-store.ts';

/**
 * Places the cursor of a saved run when it is opened, unless the user has already moved it: at the incident that the Summary
 * view opens, or else where the cluster came up. A violation comes before an incident that is a mere fault. A run with
 * many ranges opens at its first violation, or else when the most ranges were unavailable.
 */
export function useOpeningCursor(): void {
  const run = useRunStore();
  const cursor = useCursorStore();
  const incidents = useIncidentsStore();
  const { answer } = useTraceQuery('keyMoments', () =>
    run.info !== null && run.summary !== null && !run.live && run.snapshot === null ? {} : null,
  );
  const { answer: overview } = useTraceQuery('groups', () => (run.info?.groups ? {} : null));
  watch([answer, () => incidents.loaded, overview], ([highlights, loaded, ranges]) => {
    if (highlights === null || loaded === null) return;
    const number = sortWorstFirst(loaded.incidents, loaded.run.info)[0]?.number;
    const worst = incidents.incidents.find((one) => one.number === number);
    const { firstFinding, upNs } = highlights;
    const peak = ranges && computeGroupOutages(ranges).peak;
    if (peak?.count && peak.atNs > 0) cursor.suggest(firstFinding?.atNs ?? peak.atNs);
    else if (worst && worst.kind !== 'fault') cursor.suggest(worst.shownNs);
    else cursor.suggest(firstFinding?.atNs ?? Math.max(worst?.shownNs ?? 0, upNs));
  });
}
