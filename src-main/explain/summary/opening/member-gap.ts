/** Finds how long one member knew no leader, for logs that do not show how long the whole cluster had none. */
import type { NodeId } from '../../../consensus/replica.ts';
import type { Incident } from '../../../formats/model/incidents.ts';
import { hasTimesOfDay } from '../../../trace/model/coverage/coverage.ts';
import type { TraceEvent } from '../../../trace/model/events.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { TimeInterval } from '../../../trace/model/time-intervals.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import type { RunRows } from '../find-incidents.ts';
import { formatKnownTime, sumLeaderlessTime } from '../leaderless-time.ts';

/** From a member's line that it lost its leader to its line that names the next one. */
export interface MemberGap extends TimeInterval {
  readonly node: NodeId;
}

const EVENTS_MAX = 200;

/** Returns the longest gap in the finished losses of a leader whose length is unknown. */
export async function loadLongestMemberGap(
  ask: TraceQueryFunction,
  incidents: readonly Incident[],
  { info, logs }: RunRows,
): Promise<MemberGap | undefined> {
  if (!hasTimesOfDay(info.coverage)) return undefined;
  const gaps: MemberGap[] = [];
  for (const { kind, atNs, toNs, claims } of incidents) {
    if (kind !== 'leader-lost' || toNs === null || formatKnownTime(sumLeaderlessTime(claims, info))) continue;
    const { events } = await ask('events', {
      fromNs: Math.max(atNs - WINDOW_NS.reaction, 0),
      toNs: toNs + WINDOW_NS.reaction,
      limit: EVENTS_MAX,
      filter: { kinds: ['leader', 'node-started'] },
    });
    gaps.push(...listGaps(events.map(({ event }) => event)));
  }
  // At level WARN, a member may name its new leader only hours after the election.
  return gaps
    .filter(({ node }) => !logs?.some((log) => log.node === node && log.shows === 'warnings'))
    .sort((a, b) => b.toNs - b.fromNs - (a.toNs - a.fromNs))[0];
}

/** A restart between the two lines voids the gap, because the member was not there to see a leader. */
function listGaps(events: readonly TraceEvent[]): MemberGap[] {
  return [...Map.groupBy(events, ({ source }) => source)].flatMap(([node, own]) =>
    own.flatMap((lost, index) => {
      const found = own[index + 1];
      if (lost.kind !== 'leader' || lost.leader !== null || found?.kind !== 'leader' || found.leader === null)
        return [];
      // A shorter gap is only the election, and would make the outage look far shorter than it was.
      return found.atNs - lost.atNs < WINDOW_NS.stable ? [] : { node, fromNs: lost.atNs, toNs: found.atNs };
    }),
  );
}
