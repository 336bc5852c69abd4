/**
 * Checks, before an experiment runs, that its scenario can produce each requested measure. For example,
 * failover time needs a step that disrupts the leader. Each function returns the reason if the scenario is
 * unsuitable, and undefined otherwise.
 */
import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { ProtocolOptions } from '../../consensus/protocols.ts';
import { listNodesInFault, type FaultFieldName } from '../../scenarios/language/faults.ts';
import { parseFollowerCount, type NodeTarget } from '../../scenarios/language/names.ts';
import {
  getClientCallName,
  flattenSteps,
  getStepFault,
  type ScenarioStep,
} from '../../scenarios/language/step.ts';
import { applyOptionOverrides } from '../../scenarios/options.ts';
import { readProfile } from '../../scenarios/profile.ts';
import type { Scenario } from '../../scenarios/scenario.ts';

const DEPOSING = ['nemesis', 'transfer', 'campaign', 'remove', 'demote', 'replace'] as const;
/** Faults that never delay the leader's heartbeats, whichever node they target. */
const HARMLESS: readonly FaultFieldName[] = ['duplicate', 'replay', 'slowApply', 'lyingDisk'];
/** Faults that do not make the affected follower start an election. */
const SILENT: readonly FaultFieldName[] = [
  'kill',
  'stop',
  'failingSync',
  'fullDisk',
  'powerLoss',
  'bitRot',
  'staleDisk',
  'wipedDisk',
  'slowDisk',
  'slowRestore',
];

export function checkScenarioDisruptsLeader({ steps, cluster }: Scenario): string | undefined {
  if (cluster.nodes < 2) return 'a single-node cluster has no other node to take over';
  const all = listRunningSteps(steps);
  if (all.some((step) => DEPOSING.some((field) => step[field] !== undefined))) return undefined;
  const faults = all.map(getStepFault).filter((fault) => fault !== undefined);
  const followers = ['follower', ...all.flatMap(namesOfFollowers)];
  const isAtMostOneFollower = (target: NodeTarget): boolean =>
    followers.includes(target) || (parseFollowerCount(target) ?? Infinity) <= 1;
  const options = optionsOf(cluster);
  const { checkQuorum } = withDefaultReplicationOptions(options);
  // With PreVote and CheckQuorum, nodes that still hear from the leader reject a disruptive follower.
  const isSticky = 'preVote' in options && options.preVote && checkQuorum;
  const harmless = faults.filter(({ field, draft }) => {
    const targets = listNodesInFault(draft);
    const isOnFollower = targets.length > 0 && targets.every(isAtMostOneFollower);
    const isOnNobody = targets.length === 1 && parseFollowerCount(targets[0] ?? '') === 0;
    return isOnNobody || HARMLESS.includes(field) || (isOnFollower && (isSticky || SILENT.includes(field)));
  });
  if (harmless.length < faults.length) return undefined;
  if (faults.length === 0) return 'no step removes the leader; add one such as "kill: leader"';
  // With CheckQuorum, a leader steps down if it loses too many followers.
  const isRepeated = faults.length > 1 || all.some(({ repeat }) => repeat !== undefined);
  if (checkQuorum && (isRepeated || cluster.nodes === 2)) return undefined;
  return 'its faults do not remove the leader; add a step such as "kill: leader"';
}

/** Like `flattenSteps`, but without the blocks that are repeated 0 times. */
function listRunningSteps(steps: readonly ScenarioStep[]): ScenarioStep[] {
  const all = flattenSteps(steps);
  const skipped = new Set(flattenSteps(all.filter(({ repeat }) => repeat?.times === 0)));
  return all.filter((step) => !skipped.has(step));
}

function namesOfFollowers({ let: names = {} }: ScenarioStep): string[] {
  return Object.keys(names).filter((name) => names[name] === 'follower');
}

function optionsOf({ profile, protocol, options }: Scenario['cluster']): ProtocolOptions {
  return applyOptionOverrides(readProfile(profile, protocol).options, options);
}

export function checkScenarioHasOperations({ steps, workload }: Scenario): string | undefined {
  const calls = listRunningSteps(steps).some(
    (step) => getClientCallName(step) !== undefined || (step.workload?.clients ?? 0) > 0,
  );
  return workload.clients > 0 || calls
    ? undefined
    : 'there are no client operations; add a workload such as { clients: 8 }';
}

export function checkScenarioHasMultipleNodes({ cluster }: Scenario): string | undefined {
  return cluster.nodes < 2 ? 'a single-node cluster sends no messages between nodes' : undefined;
}

export function checkScenarioHasWrites(scenario: Scenario): string | undefined {
  const calls = listRunningSteps(scenario.steps).some((step) => step.put ?? step.cas ?? step.delete);
  const hasWrites = calls || listReadRatios(scenario).some((ratio) => ratio < 1);
  return (
    checkScenarioHasOperations(scenario) ??
    (hasWrites ? undefined : 'the workload has no writes; for reads, measure readLatency')
  );
}

export function checkScenarioHasReads(scenario: Scenario): string | undefined {
  const calls = listRunningSteps(scenario.steps).some((step) => step.get);
  const hasReads = calls || listReadRatios(scenario).some((ratio) => ratio > 0);
  return (
    checkScenarioHasOperations(scenario) ??
    (hasReads ? undefined : 'the workload has no reads; set readRatio, as in { clients: 8, readRatio: 0.5 }')
  );
}

function listReadRatios({ steps, workload }: Scenario): number[] {
  return [workload.readRatio, ...listRunningSteps(steps).flatMap((step) => step.workload?.readRatio ?? [])];
}

/** Returns an error message unless the scenario has a step that lets a failed or lagging node recover. */
export function checkScenarioHasRecovery({ steps }: Scenario): string | undefined {
  const returns = listRunningSteps(steps).some(
    (step) =>
      [step.heal, step.resume, step.restart, step.replace].some((field) => field !== undefined) ||
      (getStepFault(step) !== undefined && step.for !== undefined) ||
      step.nemesis !== undefined,
  );
  return returns ? undefined : 'no node recovers; add a step such as "restart: killed" or "heal: all"';
}

export function checkScenarioTakesSnapshots({ steps, cluster }: Scenario): string | undefined {
  const { snapshotEveryEntries } = optionsOf(cluster);
  const asked = listRunningSteps(steps).some((step) => step.snapshot !== undefined);
  return asked || snapshotEveryEntries > 0
    ? undefined
    : 'no snapshots are taken; set snapshotEveryEntries, or add "snapshot: all"';
}
