/** Decides to which incident the connections belong that were rejected because of a certificate or a gossip key. */
import { selectClaims, type ClaimOf } from '../../../formats/model/diagnosis.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import type { IncidentRows, RunRows } from '../find-incidents.ts';

type Warnings = ClaimOf<'warnings'>;

/** Fewer rejections may come from one attempt of a client, or from the rotation of a key. They are only listed. */
const REJECTIONS_MIN = 3;

/** Returns all incidents in time order. The rejections of one kind are one incident, unless they are part of another. */
export function addRejections(
  known: readonly IncidentRows[],
  rejections: readonly Warnings[],
  run: RunRows,
): IncidentRows[] {
  const incidents = [...known];
  for (const troubles of Map.groupBy(rejections, ({ about }) => about).values()) {
    if (troubles.reduce((sum, { times }) => sum + times, 0) < REJECTIONS_MIN) continue;
    const owner = incidents.find((rows) => troubles.some((trouble) => isPartOf(rows, trouble, run)));
    const atNs = Math.min(...troubles.map(({ fromNs }) => fromNs));
    if (owner) incidents[incidents.indexOf(owner)] = { ...owner, troubles: [...owner.troubles, ...troubles] };
    else incidents.push({ kind: 'fault', atNs, periods: [], stalls: [], triggers: [], faults: [], troubles });
  }
  return incidents.sort((a, b) => a.atNs - b.atNs);
}

function isPartOf({ kind, troubles }: IncidentRows, rejection: Warnings, { elections }: RunRows): boolean {
  const during = selectClaims(troubles, 'warnings').filter(
    ({ fromNs, toNs }) =>
      fromNs <= (rejection.toNs ?? Infinity) + WINDOW_NS.consequences &&
      rejection.fromNs <= (toNs ?? Infinity) + WINDOW_NS.consequences,
  );
  // Both ends of a connection between two nodes report its TLS error.
  if (rejection.about !== 'gossip-key') return during.some(({ about }) => about === 'certificate');
  // Servers find each other through gossip. Once they have, Raft does not need it.
  const hasJoined =
    elections.length > 0 || selectClaims(troubles, 'failed-elections', 'lost-contact').length > 0;
  return kind === 'no-leader' && !hasJoined && during.some(({ node }) => node === rejection.node);
}
