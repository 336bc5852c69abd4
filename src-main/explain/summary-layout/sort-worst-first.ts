import { selectClaims } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { Span } from '../../formats/model/lane-picture.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { findLongestOutage, joinOutages } from '../../trace/model/outages/join-outages.ts';
import { getMeasuredEndNs } from '../../trace/model/outages/outage-tracker.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';

/**
 * Orders incidents by the time in an outage or with a space alarm, as the headline does. Among equals, a mere
 * fault comes last, and larger slowdowns come first. A possible loss of data precedes them all.
 */
export function sortWorstFirst(incidents: readonly Incident[], info: TraceInfo): Incident[] {
  const rank = (incident: Incident): number => {
    const { kind, atNs, toNs, causes } = incident;
    const hasLostData = incident.faults.some(({ effect }) => effect.kind === 'lost-writes');
    if (causes[0]?.kind === 'diverged-data') return Infinity;
    if (hasLostData && incident.outage !== null) return Infinity;
    const spans = kind === 'space-alarm' ? [{ fromNs: atNs, toNs }] : listOutages(incident);
    const outages = joinOutages(spans, getMeasuredEndNs(info));
    // The headline of server logs gives the total, and that of a recorded run the longest outage.
    const ns = hasServerClocks(info.coverage)
      ? outages.reduce((sum, { durationNs }) => sum + durationNs, 0)
      : (findLongestOutage(outages)?.durationNs ?? 0);
    return kind === 'fault' ? ns - 1 : ns;
  };
  const rankEffect = ({ slowdownRank, isQuiet }: Incident): number =>
    slowdownRank === null ? -Number(isQuiet) : 1 / slowdownRank;
  return incidents.toSorted((a, b) => rank(b) - rank(a) || rankEffect(b) - rankEffect(a));
}

/** Returns the times in which an incident claims that there was no leader, or that writes stalled. */
export function listOutages({ claims }: Incident): Span[] {
  return selectClaims(claims, 'leaderless', 'no-leader-seen', 'writes-stalled');
}
