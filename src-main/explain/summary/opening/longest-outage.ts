/** Finds the causes of the longest outage, if its incident holds other outages too. */
import type { Incident } from '../../../formats/model/incidents.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import { findLongestOutage } from '../../../trace/model/outages/join-outages.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { OutageRow } from '../../../trace/model/queries/rows.ts';
import { findTriggers, type RunRows } from '../find-incidents.ts';
import { describeIncident } from '../incident.ts';
import { listClaimedOutages } from '../leaderless-time.ts';

/** Returns that outage as an incident of its own. Undefined if the causes of its whole incident say more. */
export async function diagnoseLongestOutage(
  ask: TraceQueryFunction,
  incidents: readonly Incident[],
  run: RunRows,
): Promise<Incident | undefined> {
  const { info } = run;
  const byIncident = hasServerClocks(info.coverage)
    ? []
    : incidents.map(({ claims }) => listClaimedOutages(claims, info));
  const longest = findLongestOutage(byIncident.flat());
  const index = byIncident.findIndex(
    (outages) => outages.length > 1 && outages.some((one) => one === longest),
  );
  const whole = incidents[index];
  if (longest === undefined || whole === undefined) return undefined;
  const isWithin = ({ fromNs }: Pick<OutageRow, 'fromNs'>): boolean =>
    longest.fromNs <= fromNs && fromNs < (longest.toNs ?? Infinity);
  const [periods, stalls] = [run.periods.filter(isWithin), run.stalls.filter(isWithin)];
  const triggers = periods[0] ? findTriggers(periods[0], run) : [];
  const rows = {
    kind: periods.length > 0 ? 'leader-lost' : 'writes-stalled',
    atNs: longest.fromNs,
    periods,
    stalls,
    triggers,
    faults: run.faults.filter((fault) => triggers.includes(fault) || isWithin(fault)),
    troubles: [],
  } as const;
  const part = await describeIncident(ask, rows, whole.number, run, []);
  return part.causes[0]?.kind === 'unknown' ? undefined : part;
}
