/**
 * Decides from a scenario whether a correction to the timing of steps can change its runs. It assumes that a leader
 * stays in office until a step disturbs it.
 */
import type { Condition } from '../../scenarios/language/condition.ts';
import { listNodesInFault } from '../../scenarios/language/faults.ts';
import { isRoleTarget } from '../../scenarios/language/names.ts';
import {
  changesMembership,
  flattenSteps,
  getClientCallName,
  getStepFault,
  type ScenarioStep,
} from '../../scenarios/language/step.ts';
import type { Scenario } from '../../scenarios/scenario.ts';
import { checkScenarioDisruptsLeader } from '../measures/requirements.ts';

/** The conditions that count events, instead of testing the current state. */
const EVENT_CONDITIONS: readonly Condition['kind'][] = [
  'elected',
  'elected-by-timeout',
  'few-elections',
  'campaigns',
  'truncates',
  'refuses',
  'snapshot',
  'configuration',
];

/** The actions other than faults after which a cluster can lack a leader. */
const DEPOSING_FIELDS = [
  'nemesis',
  'campaign',
  'forgetLeader',
  'forceNewCluster',
  'remove',
  'demote',
  'replace',
  'options',
  'stepping',
] as const;

/** True if a step can test a condition that holds while there is no leader, whose heartbeats keep a cluster busy. */
export function canWaitInIdleCluster(scenario: Scenario): boolean {
  return [...findStepsWithoutLeader(scenario)].some(
    (step) =>
      (step.expect ?? step.if ?? step.stable ?? step.step ?? step.nemesis) !== undefined ||
      listConditions(step).some((condition) => !impliesLeader(condition)),
  );
}

/** True if a step counts events after a step that can wait for a leader, or at the edge of a block. */
export function canCountEventsBeforeAction(scenario: Scenario): boolean {
  const withoutLeader = findStepsWithoutLeader(scenario);
  const check = (steps: readonly ScenarioStep[], isInBlock: boolean): boolean => {
    let isStartUncertain = isInBlock;
    return steps.some((step) => {
      if (isStartUncertain && countsEvents(step)) return true;
      const blocks = listBlocks(step);
      if (!leavesEventsCounted(step))
        isStartUncertain = blocks.length > 0 || (withoutLeader.has(step) && waitsForLeader(step));
      return blocks.some((block) => check(block, true));
    });
  };
  return check(scenario.steps, false);
}

function findStepsWithoutLeader(scenario: Scenario): Set<ScenarioStep> {
  const { steps, cluster } = scenario;
  // Quiescent groups send no heartbeats.
  if (cluster.protocol === 'basic-paxos' || cluster.groups !== undefined) return new Set(flattenSteps(steps));
  const hasHarmfulFaults = cluster.nodes === 1 || checkScenarioDisruptsLeader(scenario) === undefined;
  const found = new Set<ScenarioStep>();
  /** Returns true if the cluster can lack a leader after the steps. */
  const visit = (some: readonly ScenarioStep[], lacksAtFirst: boolean): boolean =>
    some.reduce((lacks, step) => {
      if (lacks) found.add(step);
      const disturbs = flattenSteps([step]).some((one) =>
        getStepFault(one) ? hasHarmfulFaults : canDeposeLeader(one),
      );
      // The first round of a block can remove the leader of the second.
      if (step.repeat) return visit(step.repeat.steps, visit(step.repeat.steps, lacks));
      for (const block of step.parallel ?? []) visit(block, lacks || disturbs);
      const endsWithLeader = step.if === undefined && step.timesOut === undefined && leavesLeader(step);
      return disturbs || (lacks && !endsWithLeader);
    }, lacksAtFirst);
  visit(steps, !cluster.awaitLeader);
  return found;
}

function canDeposeLeader(step: ScenarioStep): boolean {
  return DEPOSING_FIELDS.some((field) => step[field] !== undefined);
}

function leavesLeader(step: ScenarioStep): boolean {
  const { wait, transfer } = step;
  if (transfer !== undefined || (wait !== undefined && 'leader' in wait)) return true;
  return listConditions(step).some(impliesLeader);
}

function waitsForLeader(step: ScenarioStep): boolean {
  const { draft } = getStepFault(step) ?? {};
  const { snapshot, campaign, forgetLeader, copyDisk, release, put, get, cas } = step;
  const nodes = [put, get, cas, step.delete].map((call) => call?.node);
  const targets = [snapshot, campaign, forgetLeader, copyDisk, release?.on, release?.from, ...nodes];
  return (
    [...targets, ...(draft ? listNodesInFault(draft) : [])].some(isRoleTarget) ||
    changesMembership(step) ||
    (step.transfer ?? step.leave ?? step.replace ?? step.nemesis ?? step.stable) !== undefined
  );
}

/** True if later conditions still count the events since the action before this step. */
function leavesEventsCounted(step: ScenarioStep): boolean {
  const call = getClientCallName(step);
  return (step.wait ?? step.expect ?? step.let) !== undefined || (call && step[call]?.awaited) === false;
}

function countsEvents(step: ScenarioStep): boolean {
  const counts = (condition: Condition): boolean =>
    condition.kind === 'either' ? condition.of.some(counts) : EVENT_CONDITIONS.includes(condition.kind);
  return step.expect !== undefined || listConditions(step).some(counts);
}

function impliesLeader(condition: Condition): boolean {
  if (condition.kind === 'role') return condition.role === 'leader';
  return ['elected', 'elected-by-timeout', 'any-leader'].includes(condition.kind);
}

function listConditions({ when, wait, if: condition }: ScenarioStep): Condition[] {
  return [when, condition, wait && 'kind' in wait ? wait : undefined].filter((one) => one !== undefined);
}

function listBlocks({ repeat, parallel = [] }: ScenarioStep): readonly (readonly ScenarioStep[])[] {
  return repeat ? [repeat.steps] : parallel;
}
