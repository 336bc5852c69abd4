/** What to check for a warning by itself, when it belongs to no incident. */
import type { CauseKind } from '../../formats/model/diagnosis.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { MEMBER_FAILURES } from './member-failures.ts';
import { getNextCheck, SPECIFIC_CHECKS, type SpecificCheck } from './next-checks.ts';
import type { SystemFamily } from './system-family.ts';

/** The cause that each warning points to. `MEMBER_FAILURES` has more. A consequence, such as `no-leader`, points to none. */
const SIGNS: Partial<Record<ServerWarningKind, { kind: CauseKind; check?: SpecificCheck }>> = {
  'slow-disk': { kind: 'slow-disk' },
  'slow-apply': { kind: 'overloaded', check: 'delay' },
  'slow-heartbeat': { kind: 'overloaded', check: 'delay' },
  'slow-read': { kind: 'overloaded', check: 'delay' },
  'slow-processing': { kind: 'overloaded' },
  'liveness-failed': { kind: 'overloaded', check: 'delay' },
  'full-buffer': { kind: 'overloaded', check: 'delay' },
  defragmentation: { kind: 'overloaded', check: 'defragmentation' },
  clock: { kind: 'clock', check: 'clockDifference' },
  quota: { kind: 'out-of-space', check: 'quota' },
  'quota-cleared': { kind: 'out-of-space', check: 'quota' },
  'no-space': { kind: 'out-of-space' },
  'disk-error': { kind: 'damaged-data', check: 'diskError' },
  'out-of-memory': { kind: 'out-of-memory' },
  fatal: { kind: 'restart', check: 'fatal' },
  'peer-timeout': { kind: 'network', check: 'route' },
  'peer-refused': { kind: 'restart', check: 'peerProcess' },
  'peer-silent': { kind: 'restart', check: 'peerProcess' },
  'peer-unresolved': { kind: 'network' },
  'snapshot-failed': { kind: 'failed-restore' },
  'higher-term': { kind: 'disruptive-member' },
  'cluster-mismatch': { kind: 'misconfiguration' },
  certificate: { kind: 'misconfiguration', check: 'certificate' },
  'rejected-certificate': { kind: 'misconfiguration', check: 'rejectedCertificate' },
  'gossip-key': { kind: 'misconfiguration', check: 'gossipKey' },
  'loopback-peer': { kind: 'misconfiguration', check: 'loopback' },
  membership: { kind: 'misconfiguration' },
  'peer-removed': { kind: 'removed-member', check: 'removal' },
};

export function getWarningCheck(about: ServerWarningKind, family: SystemFamily): string {
  const { kind = 'unknown', check } = MEMBER_FAILURES.get(about) ?? SIGNS[about] ?? {};
  return check ? SPECIFIC_CHECKS[check] : getNextCheck(kind, family);
}
