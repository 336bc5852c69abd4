/** Decides whether the logs show that a failure was repaired. */
import type { NodeId } from '../../consensus/replica.ts';
import type { RemedyId } from '../../formats/model/diagnosis.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import type { Warning } from '../causes/log-evidence.ts';
import { INCONSISTENCY_KINDS } from '../causes/member-failures.ts';
import type { LoadedEvent } from '../causes/run-events.ts';
import { singleOut } from '../causes/suspect.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';

interface RepairEvidence {
  readonly warnings: readonly Warning[];
  /** The starts of members and the leaders that they name, in time order. */
  readonly events: readonly LoadedEvent[];
}

/** The warnings that show a failure. The corruption alarm is not among them, because a new member replays it. */
const SIGNS: Readonly<Record<Exclude<RemedyId, 'etcd-full-database'>, readonly ServerWarningKind[]>> = {
  'etcd-damaged-data': ['damaged-data', 'missing-data', 'data-mismatch'],
  'etcd-removed-member': ['removed-member'],
  'etcd-wrong-cluster': ['own-cluster', 'changed-cluster', 'cluster-mismatch'],
  'etcd-changed-address': ['address-changed', 'unlisted-address'],
};

/**
 * An incident's `recovered` says nothing about a member, because a new leader ends an outage.
 * @param node The faulty member, or null to find it in the warnings.
 */
export function isRepaired(
  id: RemedyId,
  node: NodeId | null,
  incident: Incident,
  evidence: RepairEvidence,
): boolean {
  if (id === 'etcd-full-database') return incident.recovered === 'yes';
  const warnings = evidence.warnings.filter(({ toNs }) => toNs >= incident.atNs);
  const signs = warnings.filter(({ about }) => SIGNS[id].includes(about));
  const member = node ?? singleOut(signs.map(listMembers));
  if (member === null) return false;
  const failedNs = signs
    .filter((sign) => listMembers(sign).includes(member))
    .reduce((latest, { toNs }) => Math.max(latest, toNs), incident.atNs);
  // A member with inconsistent data also rejoins after a mere restart.
  const needsRemoval =
    id === 'etcd-damaged-data' && warnings.some(({ about }) => INCONSISTENCY_KINDS.includes(about));
  const afterNs = needsRemoval
    ? warnings.find(({ about, peer, toNs }) => about === 'peer-removed' && peer === member && toNs > failedNs)
        ?.toNs
    : failedNs + WINDOW_NS.sameEvent;
  return afterNs !== undefined && hasRejoined(member, afterNs, evidence);
}

function listMembers({ source, peer }: Warning): NodeId[] {
  return peer === undefined ? [source] : [source, peer];
}

/** True if the member started after that time, and then followed or led another member. */
function hasRejoined(member: NodeId, afterNs: number, { events }: RepairEvidence): boolean {
  let hasStarted = false;
  for (const { event } of events) {
    hasStarted ||= event.kind === 'node-started' && event.source === member && event.atNs > afterNs;
    if (!hasStarted || event.kind !== 'leader' || event.leader === null) continue;
    if (event.leader !== event.source && [event.source, event.leader].includes(member)) return true;
  }
  return false;
}
