/**
 * Finds steps that need a feature that the system, the protocol or the operating system lacks. These checks run before a
 * cluster starts.
 */
import { getProtocol, type ProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import { validateCrashPoint } from '../../node/faults/validate-crash-point.ts';
import type { ClientReadMode } from '../../trace/model/commands/commands.ts';
import {
  isLeaderlessProtocol,
  getProtocolName,
  PROTOCOL_INFO,
} from '../../trace/model/protocols/protocols.ts';
import type { ParsedCondition, Condition } from './condition.ts';
import { listNodeReferencesInStep } from './validate-steps.ts';
import { appliesToProtocol, type Expectation } from './expectation.ts';
import { isRoleTarget } from './names.ts';
import { explainUnmetNeed, explainUnobservableCondition } from './needed-coverage.ts';
import type { Coverage } from '../../trace/model/coverage/coverage.ts';
import type { NemesisActionKind } from './nemesis.ts';
import { getStepFault, type ScenarioStep } from './step.ts';
import {
  explainMissingFault,
  getAbilities,
  type Abilities,
  type Ability,
} from '../../trace/model/coverage/abilities.ts';

export interface UnsupportedFeature {
  /** The path of the field, relative to the scenario's root. */
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

/** The abilities that each step field needs. A fault needs the ability that is named after its type. */
const NEEDED_BY_FIELD = {
  add: ['change-membership', 'add-node'],
  promote: ['change-membership', 'promote'],
  demote: ['change-membership', 'demote'],
  remove: ['change-membership', 'remove-node'],
  leave: ['leave-joint'],
  replace: ['replace-node'],
  transfer: ['transfer-leadership'],
  campaign: ['campaign'],
  forgetLeader: ['forget-leader'],
  forceNewCluster: ['force-new-cluster'],
  snapshot: ['snapshot'],
  restart: ['restart'],
  release: ['release'],
  stepping: ['stepping'],
  step: ['step'],
  copyDisk: ['copy-disk'],
  options: ['set-options'],
  put: ['put'],
  get: ['get'],
  delete: ['delete'],
  cas: ['cas'],
} as const satisfies Partial<Record<keyof ScenarioStep, readonly Ability[]>>;

const STAYS_LEARNER = ' A node whose disk was replaced has lost its promises and can never vote again.';

/** Returns the reason why the nemesis cannot take this action, or undefined if it can. */
export function explainUnsupportedNemesisAction(
  missing: Abilities,
  kind: NemesisActionKind,
): string | undefined {
  switch (kind) {
    case 'kill-at-point':
      return missing.kill ?? missing['crash-points'];
    case 'kill-leader':
      return missing.kill;
    case 'slow-disk':
      return missing['slow-disk'] ?? missing['random-disk-delays'];
    case 'isolate-leader':
    case 'one-way':
    case 'bridge':
      return missing.partition;
    case 'transfer':
      return missing['transfer-leadership'];
    case 'membership':
      return missing['change-membership'];
    case 'lost-disk':
      // A node that loses its disk rejoins through a membership change.
      return missing['change-membership'] ?? missing['wiped-disk'];
    default:
      return missing[kind];
  }
}

/** Returns the first step that a system, such as etcd, does not support. */
export function findStepUnsupportedBySystem(
  name: string,
  systemAbilities: Abilities,
  steps: readonly ScenarioStep[],
): UnsupportedFeature | undefined {
  const missing = getAbilities({ systemAbilities });
  return flawOfSteps(steps, (step) => flawOfAbilities(name, missing, step));
}

/** Returns the first workload whose read mode the cluster cannot serve. `explain` returns the reason for such a mode. */
export function findUnsupportedReadMode(
  scenario: Pick<ScenarioStep, 'workload'> & { readonly steps: readonly ScenarioStep[] },
  explain: (read: ClientReadMode) => string | undefined,
): UnsupportedFeature | undefined {
  const check = ({ workload }: Pick<ScenarioStep, 'workload'>): UnsupportedFeature | undefined => {
    const message = workload?.read && explain(workload.read);
    return message === undefined ? undefined : { path: ['workload', 'read'], message };
  };
  return check(scenario) ?? flawOfSteps(scenario.steps, check);
}

/** Returns the reason why nodes with these options refuse every read in this mode, or undefined if they serve it. */
export function explainRefusedReads(
  protocol: ProtocolId,
  options: ProtocolOptions,
  read: ClientReadMode,
): string | undefined {
  if (read === 'log' || read === 'stale') return undefined;
  if (isLeaderlessProtocol(protocol))
    return `${getProtocolName(protocol)} has no leader to confirm a ${read} read; use log or stale`;
  return read === 'lease' && !('reads' in options && options.reads === 'lease')
    ? 'lease reads need "reads: lease" and "checkQuorum: true" in cluster.options'
    : undefined;
}

/** Returns the first step that waits for something that the traces of a system do not record. */
export function findUnobservableWait(
  steps: readonly ScenarioStep[],
  coverage: Coverage,
): UnsupportedFeature | undefined {
  const explain = (awaited: ScenarioStep['wait']): string | undefined => {
    if (awaited === undefined) return undefined;
    if ('kind' in awaited) return explainUnobservableCondition(awaited, coverage);
    if (awaited.compacted !== undefined) return explainUnmetNeed('compaction', coverage);
    if (awaited.caughtUp !== undefined) return explainUnmetNeed('commits', coverage);
    return awaited.leader === undefined ? undefined : explainUnmetNeed('roles', coverage);
  };
  return flawOfSteps(steps, (step) => {
    for (const field of ['when', 'wait'] as const) {
      const why = explain(step[field]);
      if (why !== undefined)
        return { path: [field], message: `this step would wait forever, because ${why}` };
    }
    return undefined;
  });
}

/**
 * Returns the first step or expectation that the protocol does not support. Steps that expect or allow a
 * rejection (with the `refused` field) are skipped.
 */
export function findStepUnsupportedByProtocol(
  protocol: ProtocolId,
  { steps, expect }: { readonly steps: readonly ScenarioStep[]; readonly expect: readonly Expectation[] },
): UnsupportedFeature | undefined {
  return flawOfSteps(steps, (step) => flawOfStep(protocol, step)) ?? flawOfExpectations(protocol, expect);
}

/**
 * Applies `check` to every step in order, including steps inside blocks, and returns the first problem.
 *
 * @param checksRefused If true, also checks the steps that expect or allow a rejection.
 */
export function flawOfSteps(
  steps: readonly ScenarioStep[],
  check: (step: ScenarioStep) => UnsupportedFeature | undefined,
  checksRefused = false,
  within: readonly PropertyKey[] = ['steps'],
): UnsupportedFeature | undefined {
  for (const [at, step] of steps.entries()) {
    const flaw = checksRefused || step.refused === undefined ? check(step) : undefined;
    if (flaw !== undefined) return { ...flaw, path: [...within, at, ...flaw.path] };
    const blocks: readonly (readonly [readonly PropertyKey[], readonly ScenarioStep[]])[] = [
      [['repeat', 'steps'], step.repeat?.steps ?? []],
      ...(step.parallel ?? []).map((block, number) => [['parallel', number], block] as const),
    ];
    for (const [path, block] of blocks) {
      const inBlock = flawOfSteps(block, check, checksRefused, [...within, at, ...path]);
      if (inBlock !== undefined) return inBlock;
    }
  }
  return undefined;
}

/**
 * Returns the first part of a step that needs a missing ability.
 *
 * @param advise Returns the text to append to the message about a step field.
 */
function flawOfAbilities(
  name: string,
  missing: Abilities,
  step: ScenarioStep,
  advise: (field: string) => string = () => '',
): UnsupportedFeature | undefined {
  const flaw = (field: string, why: string): UnsupportedFeature => ({
    path: [field],
    message: `${name} does not support the step "${field}": ${why}${advise(field)}`,
  });
  for (const [field, needed] of Object.entries(NEEDED_BY_FIELD)) {
    if (step[field as keyof ScenarioStep] === undefined) continue;
    const [why] = needed.flatMap((ability) => missing[ability] ?? []);
    if (why !== undefined) return flaw(field, why);
  }
  if (step.release?.how === 'twice' && missing.duplicate !== undefined)
    return flaw('release', missing.duplicate);
  for (const [kind, weight] of Object.entries(step.nemesis?.weights ?? {}) as [NemesisActionKind, number][]) {
    const why = weight > 0 ? explainUnsupportedNemesisAction(missing, kind) : undefined;
    if (why !== undefined)
      return {
        path: ['nemesis', 'weights', kind],
        message: `${name} does not support the nemesis action "${kind}": ${why}`,
      };
  }
  const found = getStepFault(step);
  if (found === undefined) return undefined;
  const { field, draft } = found;
  const why =
    'fault' in draft
      ? explainMissingFault(missing, draft.fault)
      : missing[draft.kind === 'regions' ? 'delay' : 'partition'];
  return why === undefined ? undefined : flaw(field, why);
}

function flawOfStep(protocol: ProtocolId, step: ScenarioStep): UnsupportedFeature | undefined {
  const { options } = getProtocol(protocol);
  const name = getProtocolName(protocol);
  // A scenario may replace a disk even if membership is fixed. The node then stays without a vote.
  const { 'replace-node': _allowed, ...missing } = getAbilities({ protocol });
  const unable = flawOfAbilities(
    name,
    missing,
    step,
    (field) => `.${field === 'promote' ? STAYS_LEARNER : ''} Use Raft, or remove the step`,
  );
  if (unable !== undefined) return unable;
  const foreign = Object.keys(step.options ?? {}).find((option) => !Object.hasOwn(options.forms, option));
  if (foreign !== undefined)
    return { path: ['options', foreign], message: `${foreign} is not an option of ${name}` };
  return (
    flawOfLeader(protocol, step) ??
    flawOfFault(protocol, step) ??
    flawOfCondition(protocol, ['when'], step.when) ??
    flawOfCondition(protocol, ['if'], step.if) ??
    flawOfCondition(protocol, ['wait'], step.wait) ??
    flawOfExpectations(protocol, step.expect)
  );
}

/** The expectations that require a protocol with a leader. */
const LEADER_EXPECTATIONS = [
  'leader',
  'leaderWithin',
  'newLeaderWithin',
] as const satisfies readonly (keyof Expectation)[];

function flawOfLeader(protocol: ProtocolId, step: ScenarioStep): UnsupportedFeature | undefined {
  if (!isLeaderlessProtocol(protocol)) return undefined;
  const [field, word] = listNodeReferencesInStep(step).find(([, name]) => isRoleTarget(name)) ?? [];
  if (field === undefined) return undefined;
  const message = `${getProtocolName(protocol)} has no leader, so "${word}" is not a valid target; name a node, such as n1`;
  return { path: [field], message };
}

function flawOfExpectations(
  protocol: ProtocolId,
  expectations: readonly Expectation[] = [],
): UnsupportedFeature | undefined {
  for (const [at, expectation] of expectations.entries()) {
    if (!appliesToProtocol(expectation, protocol)) continue;
    const ofLeaders = LEADER_EXPECTATIONS.find((field) => expectation[field] !== undefined);
    if (ofLeaders !== undefined && isLeaderlessProtocol(protocol))
      return { path: ['expect', at, ofLeaders], message: `${getProtocolName(protocol)} has no leader` };
    if (expectation.ballotsOutbid !== undefined && !isLeaderlessProtocol(protocol))
      return {
        path: ['expect', at, 'ballotsOutbid'],
        message: `in ${getProtocolName(protocol)} only the leader proposes, so proposers do not compete for a slot`,
      };
    const flaw = flawOfCondition(protocol, ['expect', at, 'that'], expectation.that);
    if (flaw !== undefined) return flaw;
  }
  return undefined;
}

function flawOfCondition(
  protocol: ProtocolId,
  path: readonly PropertyKey[],
  condition: ParsedCondition | object | undefined,
): UnsupportedFeature | undefined {
  if (condition === undefined || !('sentence' in condition) || !isImpossible(protocol, condition))
    return undefined;
  return { path, message: `"${condition.sentence}" can never be true with ${getProtocolName(protocol)}` };
}

/** True if the condition can never hold under this protocol. */
function isImpossible(protocol: ProtocolId, condition: Condition): boolean {
  const { options } = getProtocol(protocol);
  const hasLeader = !isLeaderlessProtocol(protocol);
  switch (condition.kind) {
    case 'elected':
    case 'any-leader':
    case 'campaigns':
      return !hasLeader;
    case 'truncates':
      return validateCrashPoint(protocol, { point: 'truncate-before-write' }) !== undefined;
    case 'configuration':
    case 'joint':
      return getAbilities({ protocol })['change-membership'] !== undefined;
    case 'role':
      if (condition.role === 'learner') return false;
      if (condition.role === 'pre-candidate') return !Object.hasOwn(options.forms, 'preVote');
      return (condition.role === 'proposer') === hasLeader;
    case 'either':
      return condition.of.every((each) => isImpossible(protocol, each));
    default:
      return false;
  }
}

function flawOfFault(protocol: ProtocolId, step: ScenarioStep): UnsupportedFeature | undefined {
  const found = getStepFault(step);
  const fault = found !== undefined && 'fault' in found.draft ? found.draft.fault : undefined;
  const missed = validateCrashPoint(protocol, fault);
  if (found !== undefined && missed !== undefined) return { path: [found.field], message: missed };
  const types = fault !== undefined && 'messages' in fault ? fault.messages : undefined;
  return (
    flawOfMessages(protocol, found?.field ?? '', types) ??
    flawOfMessages(protocol, 'release', step.release?.messages)
  );
}

function flawOfMessages(
  protocol: ProtocolId,
  field: string,
  types: readonly string[] = [],
): UnsupportedFeature | undefined {
  const foreign = types.find((type) => !Object.hasOwn(PROTOCOL_INFO[protocol].messages, type));
  if (foreign === undefined) return undefined;
  return { path: [field], message: `${getProtocolName(protocol)} has no ${foreign} messages` };
}
