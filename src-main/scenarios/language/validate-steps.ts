/**
 * Validates a scenario's steps before it runs, by tracking which nodes, members and names exist at each step.
 */
import { isVoter } from '../../consensus/members.ts';
import {
  changeConfiguration,
  isChangeRejected,
  leaveJointConfiguration,
  createVoterConfiguration,
  type ConfigurationChangeResult,
} from '../../consensus/configuration.ts';
import type { Configuration, MembershipChange, NodeId } from '../../consensus/replica.ts';
import { listFaultsInCondition, listNodesInCondition, type Condition } from './condition.ts';
import { isWholeRunExpectation, type Expectation } from './expectation.ts';
import { listNodesInFault } from './faults.ts';
import { ALIASES_IN_TEXT, isIdOrAlias, parseFollowerCount, type NodeTarget } from './names.ts';
import {
  getClientCallName,
  MEMBERSHIP_FIELDS,
  changesMembership,
  getFaultName,
  getStepFault,
  type ScenarioStep,
} from './step.ts';
import { findNearestName } from '../../text/nearest-name.ts';
import type { Flaw } from '../problems/flaw.ts';

/** A validation error and the path of its field under `steps` or `expect`. */
export interface StepValidationError extends Flaw {
  readonly path: readonly (string | number)[];
}

/**
 * Returns an error for the first step that cannot run, or for the first expectation that refers to an
 * undefined name. Returns undefined if all are valid.
 */
export function validateSteps(
  nodes: readonly NodeId[],
  steps: readonly ScenarioStep[],
  expect: readonly Expectation[],
): StepValidationError | undefined {
  const validator = new StepValidator(nodes);
  const flaw = validator.walk(steps, ['steps']);
  if (flaw !== undefined) return flaw;
  return validator.flawOfExpectations(expect, ['expect']);
}

interface StepFlaw extends Flaw {
  readonly field: string;
}

const NAMING = [
  'resume',
  'restart',
  'replace',
  'transfer',
  'snapshot',
  'campaign',
  'forgetLeader',
  'forceNewCluster',
  'copyDisk',
] as const;

class StepValidator {
  readonly #first: number;
  readonly #present: Set<NodeId>;
  readonly #removed = new Set<NodeId>();
  readonly #leaving: NodeId[] = [];
  /**
   * The membership at the current step. Undefined once it depends on something that is only known at run
   * time.
   */
  #configuration: Configuration | undefined;
  /** The node aliases that `let` steps have defined so far. */
  readonly #bound = new Set<string>();
  readonly #faults = new Set<string>();
  #measured: ScenarioStep['measure'];

  constructor(first: readonly NodeId[]) {
    this.#first = first.length;
    this.#present = new Set(first);
    this.#configuration = createVoterConfiguration(first);
  }

  walk(steps: readonly ScenarioStep[], path: StepValidationError['path']): StepValidationError | undefined {
    for (const [position, step] of steps.entries()) {
      const flaw = this.#take(step, [...path, position]);
      if (flaw !== undefined) return flaw;
    }
    return undefined;
  }

  flawOfExpectations(
    expectations: readonly Expectation[],
    path: StepValidationError['path'],
  ): StepValidationError | undefined {
    for (const [position, expectation] of expectations.entries()) {
      const flaw = this.#flawOfExpectation(expectation);
      if (flaw !== undefined) return { ...flaw, path: [...path, position, flaw.field] };
    }
    return undefined;
  }

  #take(step: ScenarioStep, path: StepValidationError['path']): StepValidationError | undefined {
    const flaw =
      this.#flawOfMeasure(step, path) ??
      this.#flawOfNames(step) ??
      this.#flawOfRoles(step) ??
      this.#change(step);
    if (flaw !== undefined) return { ...flaw, path: [...path, flaw.field] };
    for (const name of Object.keys(step.let ?? {})) this.#bound.add(name);
    // A caption may use the aliases that its own step defines.
    const unknown = (step.caption?.match(ALIASES_IN_TEXT) ?? [])
      .map((name) => this.#unknown(name))
      .find(Boolean);
    if (unknown !== undefined) return { ...unknown, path: [...path, 'caption'] };
    const faultName = getStepFault(step) && getFaultName(step);
    if (faultName !== undefined) this.#faults.add(faultName);
    if (step.expect !== undefined) return this.#flawOfHere(step.expect, [...path, 'expect']);
    return this.#takeBlocks(step, path);
  }

  #flawOfMeasure({ measure }: ScenarioStep, path: StepValidationError['path']): StepFlaw | undefined {
    if (measure === undefined) return undefined;
    const isRepeated = path.includes('repeat') || this.#measured === 'stop' || this.#measured === measure;
    this.#measured = measure;
    if (!isRepeated) return undefined;
    return {
      field: 'measure',
      message: 'a run measures one time range; use at most one start and then one stop, outside any "repeat"',
    };
  }

  #flawOfHere(
    expectations: readonly Expectation[],
    path: StepValidationError['path'],
  ): StepValidationError | undefined {
    const at = expectations.findIndex(isWholeRunExpectation);
    const early = expectations[at];
    if (early === undefined) return this.flawOfExpectations(expectations, path);
    const [name = ''] = Object.entries(early).find(([, value]) => value !== undefined) ?? [];
    const flaw = this.flawOfExpectations([early], path) ?? {
      message: `${name} applies to the whole run; move it to the top-level "expect" list`,
    };
    return { ...flaw, path: [...path, at, name] };
  }

  #takeBlocks(
    { repeat, parallel }: ScenarioStep,
    path: StepValidationError['path'],
  ): StepValidationError | undefined {
    if (repeat !== undefined) {
      const flaw = this.walk(repeat.steps, [...path, 'repeat', 'steps']);
      if (flaw !== undefined) return flaw;
    }
    for (const [at, steps] of (parallel ?? []).entries()) {
      const flaw = this.walk(steps, [...path, 'parallel', at]);
      if (flaw !== undefined) return flaw;
    }
    // The number of iterations and the order of parallel steps are not known until run time, so a membership
    // change inside a block makes the membership unknown.
    const within = [...(repeat?.steps ?? []), ...(parallel ?? []).flat()];
    if (within.some((each) => changesMembership(each) || each.replace !== undefined))
      this.#configuration = undefined;
    return undefined;
  }

  #flawOfNames(step: ScenarioStep): StepFlaw | undefined {
    const { add = [], heal } = step;
    for (const [field, name] of listNodeReferencesInStep(step)) {
      const flaw = this.#unknown(name);
      if (flaw !== undefined && step.refused === undefined) return { ...flaw, field };
    }
    const faults: Named[] = (typeof heal === 'string' ? [heal] : (heal ?? [])).map((name) => ['heal', name]);
    faults.push(...listNamesInConditions(step, listFaultsInCondition));
    for (const [field, name] of faults) {
      const flaw = this.#unknownFault(name);
      if (flaw !== undefined && step.refused === undefined) return { ...flaw, field };
    }
    const known = add.find(({ node }) => this.#present.has(node));
    if (known === undefined) return undefined;
    return {
      field: 'add',
      message: `node ${known.node} already exists; choose another name, or promote or demote the existing node`,
    };
  }

  #flawOfExpectation(expectation: Expectation): StepFlaw | undefined {
    for (const [field, value] of Object.entries(expectation)) {
      if (typeof value !== 'object' || value === null) continue;
      const {
        during,
        node,
        among = [],
      } = value as { during?: string; node?: NodeTarget; among?: NodeTarget[] };
      const flaw =
        this.#unknownFault(during) ?? [node, ...among].map((name) => this.#unknown(name)).find(Boolean);
      if (flaw !== undefined) return { ...flaw, field };
    }
    const { that } = expectation;
    const flaw =
      that &&
      listNodesInCondition(that)
        .map((name) => this.#unknown(name))
        .find(Boolean);
    return flaw && { ...flaw, field: 'that' };
  }

  #unknownFault(name: string | undefined): Flaw | undefined {
    if (name === undefined || name === 'all' || this.#faults.has(name)) return undefined;
    if (/^(n\d+$|\$)/.test(name))
      return {
        message: `"heal: ${name}" ends only an earlier "isolate: ${name}" without "as"; use the fault's name, "restart", "resume" or "heal: all"`,
      };
    return {
      message: `no earlier step names a fault "${name}" (as: ${name})`,
      word: name,
      suggestion: findNearestName(name, [...this.#faults, 'all']),
      details: `Named faults: ${[...this.#faults].join(', ') || 'none'}.`,
    };
  }

  #unknown(name: NodeTarget | undefined): Flaw | undefined {
    if (name === undefined) return undefined;
    const followers = this.#present.size - 1;
    if ((parseFollowerCount(name) ?? 0) > followers)
      return {
        message: `cannot choose ${name} in ${this.#described()}; choose at most ${followers}, or add nodes`,
        word: name,
      };
    if (!isIdOrAlias(name)) return undefined;
    if (!name.startsWith('$'))
      return this.#present.has(name)
        ? undefined
        : { message: `there is no node ${name} in ${this.#described()}`, word: name };
    return this.#bound.has(name)
      ? undefined
      : {
          message: `${name} is not defined; add an earlier step such as let: { ${name}: leader }`,
          word: name,
          suggestion: findNearestName(name, [...this.#bound]),
        };
  }

  #described(): string {
    const names = [...this.#present].sort();
    const atFirst = this.#removed.size === 0 && names.length === this.#first;
    return atFirst
      ? `a cluster of ${this.#first}`
      : `the cluster at this step, which has ${names.join(', ')}`;
  }

  #flawOfRoles({ add = [], transfer }: ScenarioStep): StepFlaw | undefined {
    const back = add.find(({ node, as }) => as === 'voter' && this.#removed.has(node));
    if (back !== undefined) {
      return {
        field: 'add',
        message: `${back.node} was removed and would rejoin with a new disk that lacks its earlier votes; add it as a learner, then promote it`,
      };
    }
    const configuration = this.#configuration;
    if (configuration === undefined || transfer === undefined || transfer === 'follower') return undefined;
    if (transfer.startsWith('$') || isVoter(configuration, transfer)) return undefined;
    return {
      field: 'transfer',
      message: `${transfer} is not a voter at this step, so it cannot become leader; promote it first`,
    };
  }

  #change(step: ScenarioStep): StepFlaw | undefined {
    const { add = [], remove = [], replace, leave, transition } = step;
    for (const { node } of add) this.#present.add(node);
    // The step does not see the change commit and stops no nodes, so the resulting membership is unknown.
    if (
      step.awaited === false ||
      (step.timesOut === true && (changesMembership(step) || leave !== undefined))
    ) {
      this.#configuration = undefined;
      return undefined;
    }
    if (step.forceNewCluster !== undefined) return this.#keepOnly(step.forceNewCluster, step);
    if (leave !== undefined) this.#depart(this.#leaving.splice(0), undefined);
    const isOpen = [...remove, ...(step.demote ?? [])].some(
      (name) => name === 'leader' || name === 'follower' || name === 'random' || name.startsWith('$'),
    );
    const before = this.#configuration;
    if (isOpen || before === undefined) {
      if (isOpen) this.#configuration = undefined;
      this.#depart(remove, transition);
      return undefined;
    }
    if (leave !== undefined) return this.#settle(leaveJointConfiguration(before), 'leave');
    if (replace !== undefined) {
      const gone = changeConfiguration(before, [{ kind: 'remove', node: replace }], 'auto');
      if (isChangeRejected(gone)) return { field: 'replace', message: gone.refusal };
      const back: MembershipChange = { kind: 'add-learner', node: replace };
      return this.#settle(changeConfiguration(gone.configuration, [back], 'auto'), 'replace');
    }
    if (!changesMembership(step)) return undefined;
    const changed = changeConfiguration(before, changesOf(step), transition ?? 'auto');
    const flaw = this.#settle(changed, fieldOf(step, isChangeRejected(changed) ? changed.refusal : ''));
    if (flaw === undefined) this.#depart(remove, transition);
    return flaw;
  }

  /** Tracks a forced new cluster. The membership becomes unknown if the step may be rejected or skipped. */
  #keepOnly(survivor: NodeId, step: ScenarioStep): undefined {
    if (step.refused === 'expected') return;
    const isCertain = step.refused === undefined && step.if === undefined;
    this.#configuration = isCertain ? createVoterConfiguration([survivor]) : undefined;
    if (isCertain)
      this.#depart(
        [...this.#present].filter((node) => node !== survivor),
        undefined,
      );
  }

  #settle(changed: ConfigurationChangeResult, field: string): StepFlaw | undefined {
    if (isChangeRejected(changed)) return { field, message: changed.refusal };
    const { configuration } = changed;
    const left = configuration.autoLeave ? leaveJointConfiguration(configuration) : changed;
    this.#configuration = isChangeRejected(left) ? configuration : left.configuration;
    return undefined;
  }

  /**
   * Removes nodes from the tracked membership. With the `joint-explicit` transition, the nodes remain members
   * until a later step ends the joint configuration.
   */
  #depart(names: readonly string[], transition: ScenarioStep['transition']): void {
    if (transition === 'joint-explicit') {
      this.#leaving.push(...names);
      return;
    }
    for (const name of names) {
      if (this.#present.delete(name)) this.#removed.add(name);
    }
  }
}

type Named = readonly [field: string, name: NodeTarget | undefined];

/** Returns every node reference in a step, with the field it appears in. */
export function listNodeReferencesInStep(step: ScenarioStep): readonly Named[] {
  const { wait, otherwise = '', promote = [], demote = [], remove = [], stable } = step;
  return [
    ...NAMING.map((field): Named => [field, step[field]]),
    ...waitedFor(wait).map((name): Named => ['wait', name]),
    ...listNamesInConditions(step, listNodesInCondition),
    ...(otherwise.match(ALIASES_IN_TEXT) ?? []).map((name): Named => ['otherwise', name]),
    ...promote.map((name): Named => ['promote', name]),
    ...demote.map((name): Named => ['demote', name]),
    ...remove.map((name): Named => ['remove', name]),
    ...(stable?.healthy ?? []).map((name): Named => ['stable', name]),
    ...namedByAction(step),
  ];
}

function listNamesInConditions(
  step: ScenarioStep,
  list: (condition: Condition) => readonly string[],
): Named[] {
  return (['when', 'if'] as const).flatMap((field) => {
    const condition = step[field];
    return condition === undefined ? [] : list(condition).map((name): Named => [field, name]);
  });
}

function waitedFor(wait: ScenarioStep['wait']): readonly (NodeTarget | undefined)[] {
  if (wait === undefined) return [];
  if ('kind' in wait) return listNodesInCondition(wait);
  return [wait.caughtUp, wait.compacted, wait.leader];
}

function namedByAction(step: ScenarioStep): readonly Named[] {
  const fault = getStepFault(step);
  if (fault !== undefined) return listNodesInFault(fault.draft).map((name) => [fault.field, name]);
  const call = getClientCallName(step);
  if (call !== undefined) return [[call, step[call]?.node]];
  return [
    ['release', step.release?.on],
    ['release', step.release?.from],
    ...Object.values(step.let ?? {}).map((name): Named => ['let', name]),
  ];
}

function changesOf({ add = [], promote = [], demote = [], remove = [] }: ScenarioStep): MembershipChange[] {
  return [
    ...add.map(({ node, as }): MembershipChange => ({
      kind: as === 'voter' ? 'add-voter' : 'add-learner',
      node,
    })),
    ...promote.map((node): MembershipChange => ({ kind: 'add-voter', node })),
    ...demote.map((node): MembershipChange => ({ kind: 'add-learner', node })),
    ...remove.map((node): MembershipChange => ({ kind: 'remove', node })),
  ];
}

/**
 * Returns the step field that the error for a rejected membership change should point to: the field that
 * lists a node mentioned in the error message or, failing that, the step's last membership field.
 */
function fieldOf(step: ScenarioStep, refusal: string): string {
  const given = MEMBERSHIP_FIELDS.filter((change) => step[change] !== undefined);
  const mentions = (name: string) => new RegExp(`\\b${name}\\b`).test(refusal);
  const blamed = given.find((change) =>
    step[change]?.some((each) => mentions(typeof each === 'string' ? each : each.node)),
  );
  return blamed ?? given.at(-1) ?? 'transition';
}
