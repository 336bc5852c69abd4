/** Removes the remedies for repaired failures, and those that are unsafe given the rest of the run. */
import type { NodeId } from '../../consensus/replica.ts';
import type { Cause, RemedyId } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { loadInPages, loadRunEvents } from '../causes/run-events.ts';
import { isRepaired } from '../remedies/is-repaired.ts';
import { listRemedies } from '../remedies/list-remedies.ts';
import { listFailedOutages } from './failed-members.ts';
import type { RunRows } from './find-incidents.ts';

export async function withholdRemedies(
  ask: TraceQueryFunction,
  incidents: readonly Incident[],
  run: RunRows,
): Promise<readonly Incident[]> {
  if (listRemedies(incidents).length === 0) return incidents;
  const { warnings } = await loadRunEvents(ask, run);
  const evidence = { warnings, events: await loadInPages(ask, ['node-started', 'leader']) };
  return withholdUnsafe(
    incidents.map((incident) => withhold(incident, (id, node) => isRepaired(id, node, incident, evidence))),
  );
}

function withholdUnsafe(incidents: readonly Incident[]): readonly Incident[] {
  const obstacle = findObstacle(incidents);
  if (obstacle !== undefined) {
    const note = `The lab offers no steps to repair a node, because ${obstacle}. Keep every data folder: one node may hold the only copy of the data. See “Disaster recovery” in the etcd documentation.`;
    return incidents.map((incident) => withhold(incident, repairsMember, note));
  }
  if (!listRemedies(incidents).some(({ id }) => id === 'etcd-wrong-cluster')) return incidents;
  // That remedy also replaces a removed or damaged member, and first shows the keys that it would lose. It covers no alarm.
  const hasAlarm = incidents.some(({ causes }) =>
    causes.some(({ warning }) => warning === 'corruption-alarm'),
  );
  const isCovered = (id: RemedyId): boolean =>
    id === 'etcd-removed-member' || (id === 'etcd-damaged-data' && !hasAlarm);
  return incidents.map((incident) => withhold(incident, isCovered));
}

function repairsMember(id: RemedyId | undefined): boolean {
  return id !== undefined && id !== 'etcd-full-database';
}

/** Returns why the repair of one member cannot rely on the data of the others. */
function findObstacle(incidents: readonly Incident[]): string | undefined {
  if (incidents.some(({ causes }) => causes.some(({ warning }) => warning === 'forced-cluster')))
    return 'a new cluster was forced';
  if (incidents.some(({ causes }) => causes.some(({ kind }) => kind === 'diverged-data')))
    return 'the leader may lack data that another node has';
  const unrepaired = incidents.flatMap(({ causes }) => causes.filter(({ remedy }) => repairsMember(remedy)));
  const faulty = [...unrepaired, ...incidents.flatMap(listFailedOutages)].flatMap(({ node }) => node ?? []);
  return new Set(faulty).size > 1 ? 'several nodes may be faulty' : undefined;
}

/** @param note Is added to the check of each cause that loses its remedy. */
function withhold(
  { laterRemedies = [], ...incident }: Incident,
  isWithheld: (id: RemedyId, node: NodeId | null) => boolean,
  note?: string,
): Incident {
  const causes = incident.causes.map((cause): Cause => {
    const { remedy, ...rest } = cause;
    if (remedy === undefined || !isWithheld(remedy, cause.node)) return cause;
    return note === undefined ? rest : { ...rest, check: `${rest.check} ${note}` };
  });
  const kept = laterRemedies.filter((id) => !isWithheld(id, null));
  return { ...incident, causes, ...(kept.length > 0 && { laterRemedies: kept }) };
}
