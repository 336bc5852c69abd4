import { selectClaims } from '../../../src-main/api/index.ts';
import type { Effect, Incident, LaneSegment, Nanoseconds } from '../../../src-main/api/index.ts';

export interface PlacedIncident extends Incident {
  /** Where the cursor goes to show the incident. */
  readonly shownNs: Nanoseconds;
}

export type PlacedEffect = Effect & Pick<PlacedIncident, 'shownNs'>;

/** A process that is killed or paused is seen to be down within this time. */
const DOWN_WITHIN_NS = 1e9;

/**
 * Chooses the time that shows each incident. An incident begins when a signal is sent, but the views show the node
 * as running until its exit is recorded a few milliseconds later.
 */
export function placeIncidents(
  incidents: readonly Incident[],
  segments: readonly LaneSegment[],
): PlacedIncident[] {
  const down = segments.filter(({ status }) => status !== 'running' && status !== 'starting');
  return incidents.map((incident, at) => {
    const { atNs, toNs, claims } = incident;
    const untilNs = Math.min(atNs + DOWN_WITHIN_NS, toNs ?? Infinity, incidents[at + 1]?.atNs ?? Infinity);
    // A quorum is lost only with the last of the nodes that went down together.
    const exitsNs = selectClaims(claims, 'node-down')
      .filter(({ fromNs, timing }) => fromNs === atNs || timing === 'trigger')
      .flatMap(
        ({ node }) =>
          down.find((one) => one.node === node && one.fromNs >= atNs && one.fromNs < untilNs)?.fromNs ?? [],
      );
    // The views show a stalled leader as running until another member notices the stall.
    const stalledNs = selectClaims(claims, 'leader-lost').find(
      ({ outage }) => outage === 'stalled',
    )?.reportedNs;
    return { ...incident, shownNs: Math.max(atNs, stalledNs ?? 0, ...exitsNs) };
  });
}

/** An effect that began with its incident is shown at the same time as that incident. */
export function placeEffects(
  effects: readonly Effect[],
  incidents: readonly PlacedIncident[],
): PlacedEffect[] {
  return effects.map((effect) => {
    const own = incidents.find(({ number, atNs }) => number === effect.incident && atNs === effect.atNs);
    return { ...effect, shownNs: own?.shownNs ?? effect.atNs };
  });
}
