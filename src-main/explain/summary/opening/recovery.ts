/** Judges whether a run recovered from its incidents. */
import { selectClaims } from '../../../formats/model/diagnosis.ts';
import type { Incident, Recovered } from '../../../formats/model/incidents.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import { endsWithStall, isOutage } from '../describe-claims.ts';
import { selectOpenFailures } from '../failed-members.ts';
import type { RunResult } from './run-result.ts';

export function stopsWrites(incident: Incident): boolean {
  return isOutage(incident) || incident.kind === 'space-alarm';
}

/** Returns the last incident that stopped writes, if the trace does not show that they could resume. */
export function findUnresolved({
  incidents,
  claims,
}: Pick<RunResult, 'incidents' | 'claims'>): Incident | undefined {
  const last = incidents.findLast(isOutage);
  // A leader ends a time without one, but not a stall, or a failover that has ended too late to show a recovery.
  const isLed = selectClaims(claims, 'last-leader').length > 0;
  const isDoubtful = last && (endsWithStall(last) || (last.kind === 'leader-lost' && last.toNs !== null));
  const outage = isLed && !isDoubtful ? undefined : last;
  return incidents.findLast(
    (one) => (one === outage || one.kind === 'space-alarm') && one.recovered !== 'yes',
  );
}

/** Members that still reject each other when the logs end are not one cluster, even if some have a leader. */
export function endsWithMismatch({ incidents, info }: Pick<RunResult, 'incidents' | 'info'>): boolean {
  return incidents
    .flatMap(({ claims }) => selectClaims(claims, 'warnings'))
    .some(
      ({ about, peer, toNs }) =>
        about === 'cluster-mismatch' &&
        peer !== undefined &&
        info.durationNs - (toNs ?? Infinity) <= WINDOW_NS.lastWarnings,
    );
}

/** Judges the incidents that stopped writes, or all of them if none did. */
export function judgeRunRecovery(result: RunResult): Recovered | null {
  if (result.info.isMissingEvents) return 'unknown';
  const failures = selectOpenFailures(result.incidents);
  if (failures.some(({ recovered }) => recovered === 'no')) return 'no';
  if (endsWithMismatch(result)) return findUnresolved(result)?.recovered ?? 'unknown';
  if (result.incidents.some(stopsWrites)) return (findUnresolved(result) ?? failures[0])?.recovered ?? 'yes';
  const answers = result.incidents.map(({ recovered }) => recovered);
  return (['no', 'unknown', 'yes'] as const).find((answer) => answers.includes(answer)) ?? null;
}
