/** Removes the remedies that suit one incident, but are unsafe given the rest of the run. */
import type { Cause, Incident, RemedyId } from '../../api/index.ts';
import { listRemedies } from '../remedies/list-remedies.ts';
import { listFailedOutages } from './failed-members.ts';

export function withholdRemedies(incidents: readonly Incident[]): readonly Incident[] {
  const obstacle = findObstacle(incidents);
  if (obstacle !== undefined) {
    const note = `The lab offers no steps to repair a member, because ${obstacle}, and the logs do not show which data to keep. See “Disaster recovery” in the etcd documentation.`;
    return incidents.map((incident) => withhold(incident, repairsMember, note));
  }
  if (!listRemedies(incidents).some(({ id }) => id === 'etcd-wrong-cluster')) return incidents;
  // That remedy also replaces a removed or damaged member, and first shows the keys that it would lose. It disarms no alarm.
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
  const unrepaired = incidents
    .filter(({ recovered }) => recovered !== 'yes')
    .flatMap(({ causes }) => causes.filter(({ remedy }) => repairsMember(remedy)));
  const faulty = [...unrepaired, ...incidents.flatMap(listFailedOutages)].flatMap(({ node }) => node ?? []);
  return new Set(faulty).size > 1 ? 'several members may be faulty' : undefined;
}

/** @param note Is added to the check of each cause that loses its remedy. */
function withhold(
  { laterRemedies = [], ...incident }: Incident,
  isWithheld: (id: RemedyId) => boolean,
  note?: string,
): Incident {
  const causes = incident.causes.map((cause): Cause => {
    const { remedy, ...rest } = cause;
    if (remedy === undefined || !isWithheld(remedy)) return cause;
    return note === undefined ? rest : { ...rest, check: `${rest.check} ${note}` };
  });
  const kept = laterRemedies.filter((id) => !isWithheld(id));
  return { ...incident, causes, ...(kept.length > 0 && { laterRemedies: kept }) };
}
