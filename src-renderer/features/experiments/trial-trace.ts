import { findFailoverPeriod, type RunId } from '../../../src-main/api/index.ts';
import { listFailovers } from '../../../src-main/explain/elections/failovers.ts';
import { loadRunRows } from '../../../src-main/explain/summary/load-run-rows.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useFailoverPlaceStore } from '../../stores/place/failover-place.ts';
import { useWritesPlaceStore } from '../../stores/place/writes-place.ts';
import { useRunStore } from '../../stores/run.ts';
import { useViewStore } from '../../stores/view.ts';

/**
 * Returns a function that opens a trial's trace on the rounds of the failover that the trial measures, or else on
 * the Timeline. For a latency, it opens Writes. The cursor is placed at the loss of the leader or, if none was lost, at the start of the last fault.
 */
export function useOpenTrialTrace(): (runId: RunId, isLatency?: boolean) => Promise<void> {
  const run = useRunStore();
  const cursor = useCursorStore();
  const place = useFailoverPlaceStore();
  const view = useViewStore();
  const writes = useWritesPlaceStore();
  return async (runId, isLatency) => {
    await run.open(runId);
    const rows = await loadRunRows(run.query);
    const { periods, faults } = rows;
    const measured = findFailoverPeriod(
      periods,
      (untilNs) => faults.findLast(({ fromNs }) => fromNs <= untilNs)?.fromNs ?? 0,
    );
    cursor.pauseAt(measured?.fromNs ?? faults.at(-1)?.fromNs ?? 0);
    const failover = listFailovers(rows).find(({ startedNs }) => startedNs === measured?.fromNs);
    if (isLatency) writes.showWrite(null);
    else if (failover) place.show(failover);
    else view.show('timeline');
  };
}
