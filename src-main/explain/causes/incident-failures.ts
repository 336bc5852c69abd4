/** Adds the failures of single members to the causes that the other rules found for an incident. */
import { selectClaims, type ClaimedIncident } from '../../formats/model/diagnosis.ts';
import { getLoggedOutage } from '../../trace/model/faults/inferred.ts';
import { blameConfiguration } from './link-causes.ts';
import type { LogEvidence, Warning } from './log-evidence.ts';
import { blameMembers, explainDivergence } from './member-causes.ts';
import { MEMBER_FAILURES } from './member-failures.ts';
import { explainExit } from './process-causes.ts';
import type { Explanation, Suspect } from './suspect.ts';
import { WINDOW_NS } from './time-windows.ts';

export function addMemberFailures(
  logs: LogEvidence,
  incident: ClaimedIncident,
  found: Explanation,
): Explanation {
  const claimed = listClaimedFailures(logs, incident);
  const divergence = explainDivergence(logs, claimed);
  if (divergence) return { suspects: [divergence], lostMajority: null };
  const failures = [...explainLastOutages(logs, incident), ...blameMembers(claimed)];
  const isSame = (a: Suspect, b: Suspect): boolean => a.kind === b.kind && a.node === b.node;
  const [loss] = selectClaims(incident.claims, 'leader-lost');
  if (loss === undefined) {
    if (failures.length === 0) return found;
    // The other rules see only the symptoms of such a failure, such as refused connections.
    const isSymptom = ({ kind, node, certainty, remedy }: Suspect): boolean =>
      kind === 'unknown' ||
      (remedy === 'etcd-wrong-cluster' && failures.some(({ warning }) => warning === 'changed-cluster')) ||
      failures.some((failure) =>
        node === null
          ? certainty !== 'logged' || kind === failure.kind
          : failure.node === node && kind === 'restart',
      );
    const others = found.suspects.filter(
      (suspect) => !isSymptom(suspect) && !failures.some((failure) => isSame(suspect, failure)),
    );
    return { suspects: [...failures, ...others], lostMajority: null };
  }
  const added = failures.filter((failure) => !found.suspects.some((suspect) => isSame(suspect, failure)));
  // If a leader was elected meanwhile, the failure did not prolong the outage.
  const isProlonging = ({ observations }: Suspect): boolean =>
    observations.some(({ atNs }) => atNs < (incident.toNs ?? Infinity));
  const prolonged = added.filter(isProlonging).map((failure): Suspect => ({ ...failure, role: 'prolonged' }));
  return {
    suspects: [...found.suspects, ...prolonged],
    lostMajority: prolonged.length === 0 ? found.lostMajority : null,
    laterFailures: [
      ...added.filter((failure) => !isProlonging(failure)),
      ...explainLaterMismatches(logs, incident),
    ],
  };
}

/** Explains each member's last failed start, removal or seal. */
function explainLastOutages(logs: LogEvidence, { faults }: ClaimedIncident): Suspect[] {
  const lastNs = new Map(
    faults.filter(getLoggedOutage).map(({ targets: [node = ''], fromNs }) => [node, fromNs]),
  );
  return [...lastNs]
    .flatMap(([node, atNs]) =>
      logs.exits(node, atNs - WINDOW_NS.sameLine, atNs + WINDOW_NS.sameLine).slice(-1),
    )
    .flatMap((exit) => explainExit(logs, exit).slice(0, 1));
}

/** A former leader that returns with another cluster ID is part of the incident in which it was lost. */
function explainLaterMismatches(logs: LogEvidence, incident: ClaimedIncident): Suspect[] {
  const warnings = selectClaims(incident.claims, 'warnings')
    .filter(({ about }) => about === 'cluster-mismatch')
    .flatMap(({ about, node, toNs }) =>
      logs.warnings([about], incident.toNs ?? incident.atNs, toNs ?? Infinity, node),
    );
  return blameConfiguration(warnings, 'logged');
}

function listClaimedFailures(logs: LogEvidence, { claims }: ClaimedIncident): Warning[] {
  const warnings = selectClaims(claims, 'warnings')
    .filter(({ about }) => MEMBER_FAILURES.has(about))
    .flatMap(({ about, node, fromNs, toNs }) => logs.warnings([about], fromNs, toNs ?? Infinity, node));
  return [...new Set(warnings)];
}
