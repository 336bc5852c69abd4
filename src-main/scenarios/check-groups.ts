/** Reaches the verdict on a run with many Raft groups, from the checks that each group had during the simulation. */
import type { AuditedDisk } from '../checks/disks/disk.ts';
import { toRecordedFinding } from '../checks/model/recorded-findings.ts';
import { combineRuleVerdicts, toRuleVerdict } from '../checks/model/run-verdict.ts';
import type { FindingWithEvidence } from '../checks/model/verdict.ts';
import { readSimulatedDisk } from '../control/simulated/read-simulated-disk.ts';
import type { ObservedCall } from '../simulation/groups/group-observer.ts';
import type { MultiGroupSimulation, ObservedGroup } from '../simulation/groups/multi-group-simulation.ts';
import { computeGroupOutages } from '../trace/model/group-outages.ts';
import type { GroupOverview } from '../trace/model/groups.ts';
import { addDiskFindings, countWriteLosses, type RunAudit } from './check-finished-run.ts';
import { combineGroupChecks, WHOLE_RUN, type GroupCheck } from './combine-group-checks.ts';
import { getQuorumSize, MAJORITY } from '../trace/model/quorums.ts';

/** Finishes the checks of every group, after the run has stopped. */
export function checkGroups({ groups }: MultiGroupSimulation): GroupCheck[] {
  return groups.map(checkGroup);
}

function checkGroup({ group, observer: { checker, calls } }: ObservedGroup): GroupCheck {
  if (checker === undefined) throw new Error('The groups were not checked during the run.');
  checker.finish();
  const findings = checker
    .takeFindings()
    .map((row): FindingWithEvidence => ({ ...toRecordedFinding(row), origin: 'trace' }));
  const rules = checker.standings.map((status) =>
    toRuleVerdict(
      status,
      findings.filter(({ rule }) => rule === status.rule),
    ),
  );
  const disks = [...group.replicas.values()].map(readSimulatedDisk);
  const trustsSnapshots = rules.some(
    ({ id, verdict }) => id === 'state-machine-safety' && verdict === 'holds',
  );
  const audit = { isWhole: true, lost: listWritesWithoutQuorum(calls, disks, trustsSnapshots) };
  const info = { ...WHOLE_RUN, durationNs: group.journal.recordedNs };
  const verdict = addDiskFindings(combineRuleVerdicts(rules, info), audit, info);
  return { verdict, losses: countWriteLosses(audit, verdict, info) };
}

/**
 * Lists the acknowledged writes that no majority of the disks holds. Without a trace, a compacted write is known
 * to be in a snapshot only if all nodes applied the same entries.
 */
function listWritesWithoutQuorum(
  calls: readonly ObservedCall[],
  disks: readonly AuditedDisk[],
  trustsSnapshots: boolean,
): NonNullable<RunAudit['lost']> {
  return calls.flatMap(({ id, isWrite, outcome, index }) => {
    if (!isWrite || outcome !== 'ok') return [];
    const holders = disks.filter(
      (disk) =>
        index !== null && (index <= disk.compacted ? trustsSnapshots : disk.operationAt(index) === id),
    ).length;
    if (holders >= getQuorumSize(disks.length, MAJORITY)) return [];
    const isUncertain = !trustsSnapshots && disks.some(({ compacted }) => (index ?? Infinity) <= compacted);
    return { operation: id, index, holders, ...(isUncertain && { isUncertain }) };
  });
}

/** Adds the checks to an overview. A group with an undecided rule and no violation counts as not checked. */
export function addViolations(overview: GroupOverview, checks: readonly GroupCheck[]): GroupOverview {
  const groups = overview.groups.map((group) => {
    const verdict = checks[group.id]?.verdict;
    return { ...group, violations: verdict?.ok === true ? 0 : verdict?.violations || null };
  });
  return { ...overview, groups };
}

/** Returns the group with the earliest finding, or else the one with the longest outage, or else group 0. */
export function chooseGroupToOpen(overview: GroupOverview, checks: readonly GroupCheck[]): number {
  const [first] = combineGroupChecks(checks).verdict.findings;
  return first?.group ?? computeGroupOutages(overview).longest?.group ?? 0;
}
