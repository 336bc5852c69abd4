/** Makes one incident of an outage in server logs and the faults of the nemesis that caused it. */
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import { loadEach } from '../../../trace/model/queries/batch-queries.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import { findCauses, hasInjectedFaults } from '../../causes/find-causes.ts';
import { claimIncident } from '../claims.ts';
import type { IncidentRows, RunRows } from '../find-incidents.ts';

/** The limit on the outages whose causes are looked up for this purpose. */
const OUTAGES_MAX = 200;

/**
 * Logs date the loss of a leader only when a node notices it, which can be seconds after the fault began, or when the
 * fault ends. Time alone therefore cannot group them. A fault that caused several outages joins the first.
 */
export async function joinBlamedFaults(
  ask: TraceQueryFunction,
  incidents: readonly IncidentRows[],
  run: RunRows,
): Promise<readonly IncidentRows[]> {
  const { coverage } = run.info;
  const loose = new Set(incidents.flatMap(({ kind, faults }) => (kind === 'fault' ? faults : [])));
  if (!hasServerClocks(coverage) || !hasInjectedFaults(coverage) || loose.size === 0) return incidents;
  const outages = incidents.filter(({ kind }) => kind === 'leader-lost').slice(0, OUTAGES_MAX);
  const blamed = await loadEach(outages, async (rows) => {
    const { causes } = await findCauses(ask, await claimIncident(ask, rows, run), run);
    return causes.flatMap(({ role, injected }) => (role === 'began' ? injected : []));
  });
  const joined = incidents.map((rows): IncidentRows => {
    const ids = blamed[outages.indexOf(rows)] ?? [];
    const taken = [...loose].filter((fault) => ids.includes(fault.id) && loose.delete(fault));
    if (taken[0] === undefined) return rows;
    return {
      ...rows,
      atNs: Math.min(rows.atNs, taken[0].fromNs),
      faults: [...taken, ...rows.faults].sort((a, b) => a.fromNs - b.fromNs),
    };
  });
  return joined
    .flatMap((rows) => {
      if (rows.kind !== 'fault') return rows;
      const faults = rows.faults.filter((fault) => loose.has(fault));
      return faults[0] === undefined ? [] : { ...rows, atNs: faults[0].fromNs, faults };
    })
    .sort((a, b) => a.atNs - b.atNs);
}
