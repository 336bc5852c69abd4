/** Adds up and formats the time that claims put without a leader. */
import { formatDuration, getMeasureCertainty, selectClaims } from '../../api/index.ts';
import type { IncidentClaim, MeasureCertainty, TraceInfo } from '../../api/index.ts';

/** A lower bound under this is only the election, and would make the outage look far shorter than it was. */
const TELLING_NS_MIN = 100e6;

interface LeaderlessTime {
  /** The time in which no leader could commit. */
  readonly ns: number;
  readonly certainty: MeasureCertainty;
  /** The further time in which the trace merely shows no leader. */
  readonly unseenNs: number;
}

export function sumLeaderlessTime(claims: readonly IncidentClaim[], info: TraceInfo): LeaderlessTime {
  const sum = (type: 'leaderless' | 'no-leader-seen'): number =>
    selectClaims(claims, type).reduce((all, { fromNs, toNs }) => all + (toNs ?? info.durationNs) - fromNs, 0);
  const ns = sum('leaderless');
  const unseenNs = info.coverage.times === 'none' ? 0 : sum('no-leader-seen');
  return { ns, certainty: getMeasureCertainty('leaderless', info.coverage, ns / 1e6), unseenNs };
}

/** Returns the whole time for which no leader is seen, if most of it is not known to be leaderless. */
export function formatUnseenTime({ ns, unseenNs }: LeaderlessTime): string | undefined {
  return unseenNs > Math.max(ns, TELLING_NS_MIN) ? formatDuration(ns + unseenNs, 'down') : undefined;
}

/** Returns `493 ms` or `at least 8.2 s`, or undefined if the time is unknown. */
export function formatKnownTime({ ns, certainty }: LeaderlessTime): string | undefined {
  if (certainty === 'unknown' || (certainty === 'at-least' && ns < TELLING_NS_MIN)) return undefined;
  return certainty === 'exact' ? formatDuration(ns) : `at least ${formatDuration(ns, 'down')}`;
}
