/** Adds the leaders that only a refused vote or gossip names, such as Consul's `New leader elected`. Their terms are unknown. */
import type { NodeId } from '../../consensus/replica.ts';
import { UNKNOWN_TERM } from '../../formats/etcd-raft/etcd-log.ts';
import type { ServerFacts } from '../servers/log-survey.ts';
import type { LeadershipPeriod } from './own-leaderships.ts';

export interface Announcement {
  readonly leader: NodeId;
  readonly atUs: number;
  /** Set if the server itself heard from the leader. Unlike gossip, that is recent enough to overrule a filtered log. */
  readonly isFirstHand?: boolean;
  /** True for another node that may be this leader, known by its id or address. */
  readonly mayBe: (node: NodeId) => boolean;
}

/** A server that reconnects receives the announcements that it missed within this time. */
const BATCH_US = 1_000_000;

export function addAnnouncedLeaders(
  known: readonly LeadershipPeriod[],
  announcements: readonly Announcement[],
  servers: readonly ServerFacts[],
): LeadershipPeriod[] {
  const periods = known.toSorted((a, b) => a.fromUs - b.fromUs);
  const inOrder = announcements.toSorted((a, b) => a.atUs - b.atUs);
  for (const [index, { leader, atUs, mayBe, isFirstHand }] of inOrder.entries()) {
    const isWatched = (node: NodeId): boolean =>
      servers.some(
        (one) =>
          one.node === node &&
          one.shows !== 'warnings' &&
          !(isFirstHand && one.mayBeFiltered) &&
          one.firstUs <= atUs &&
          atUs <= one.lastUs,
      );
    if (isWatched(leader) || (inOrder[index + 1]?.atUs ?? Infinity) - atUs < BATCH_US) continue;
    const at = periods.findLastIndex(({ fromUs }) => fromUs <= atUs);
    const [latest, next] = [periods[at], periods[at + 1]];
    const isInOffice = latest !== undefined && (latest.toUs ?? Infinity) > atUs;
    // Gossip can be late, so it does not overrule a leader's own log.
    if (isInOffice && (latest.leader === leader || (latest.isLogged && isWatched(latest.leader)))) continue;
    // A second name of the same server is no change of leader.
    const isLastBeforeNext = next !== undefined && (inOrder[index + 1]?.atUs ?? Infinity) > next.fromUs;
    if (isLastBeforeNext && !next.isLogged && mayBe(next.leader)) continue;
    if (isInOffice && mayBe(latest.leader) && (inOrder[index - 1]?.leader ?? leader) === leader) continue;
    if (next?.leader === leader && (!next.isLogged || next.isOngoing))
      periods[at + 1] = { ...next, fromUs: atUs };
    else {
      const unlogged = { term: UNKNOWN_TERM, isLogged: false, isOngoing: true, isTermAssumed: true };
      periods.splice(at + 1, 0, { leader, fromUs: atUs, ...unlogged });
    }
  }
  return periods;
}
