/**
 * Explains connections that were rejected because of a certificate or a gossip key. The other end may be a client, so
 * these warnings are no evidence about the loss of a leader.
 */
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import { formatUtcTime } from '../../text/utc-time.ts';
import type { ServerWarningKind } from '../../trace/model/events.ts';
import { formatList, pluralize } from '../wording/format.ts';
import { describeWarnings } from './describe-warnings.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import { SPECIFIC_CHECKS } from './next-checks.ts';
import type { Suspect } from './suspect.ts';

export const REJECTION_KINDS: readonly ServerWarningKind[] = ['rejected-certificate', 'gossip-key'];
const HOSTS_MAX = 3;

/** True if the incident consists of rejected connections alone. */
export function isRejection({ kind, claims }: Pick<ClaimedIncident, 'kind' | 'claims'>): boolean {
  return (
    kind === 'fault' &&
    claims.every((claim) => claim.type === 'warnings' && REJECTION_KINDS.includes(claim.about))
  );
}

/** Returns the cause of an incident that has such warnings of one kind among its claims. */
export function blameRejections(
  logs: LogEvidence,
  { claims }: ClaimedIncident,
  about: ServerWarningKind,
  certainty: 'logged' | 'likely',
): Suspect[] {
  const warnings = selectClaims(claims, 'warnings')
    .filter((claim) => claim.about === about)
    .flatMap(({ node, fromNs, toNs }) => logs.warnings([about], fromNs, toNs ?? Infinity, node));
  if (warnings.length === 0) return [];
  const [keyless = null, other] = new Set(
    warnings.flatMap((one) => (one.keyless === 'self' ? one.source : [])),
  );
  return [
    {
      kind: 'misconfiguration',
      warning: about,
      node: other === undefined ? keyless : null,
      certainty,
      title: nameRejectionCause(warnings),
      check: SPECIFIC_CHECKS[about === 'gossip-key' ? 'gossipKey' : 'rejectedCertificate'],
      observations: describeWarnings(warnings),
    },
  ];
}

/** Returns a title such as `Missing gossip key on 10.0.0.7`, for warnings of one kind. It can follow "a". */
export function nameRejectionCause(warnings: readonly Warning[]): string {
  if (warnings[0]?.about !== 'gossip-key') {
    const [expiredAtMs, other] = new Set(warnings.flatMap((one) => one.expiredAtMs ?? []));
    return expiredAtMs !== undefined && other === undefined
      ? `Certificate that expired at ${formatUtcTime(expiredAtMs * 1e3)}`
      : 'Certificate error';
  }
  const missing = warnings.filter(({ keyless }) => keyless !== undefined);
  // A packet without encryption cannot be decrypted either, so a line that says which end has no key comes first.
  return missing.length > 0
    ? `Missing gossip key${formatHosts(
        'on',
        missing.map((one) => (one.keyless === 'self' ? one.source : one.remote)),
      )}`
    : `Gossip key mismatch${formatHosts(
        'with',
        warnings.map(({ remote }) => remote),
      )}`;
}

function formatHosts(preposition: string, all: readonly (string | undefined)[]): string {
  const hosts = [...new Set(all)].filter((host) => host !== undefined).sort();
  if (hosts.length === 0) return '';
  return ` ${preposition} ${hosts.length > HOSTS_MAX ? pluralize(hosts.length, 'host') : formatList(hosts)}`;
}
