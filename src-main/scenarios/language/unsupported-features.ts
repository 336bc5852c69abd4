/**
 * Finds steps that need a feature that the protocol or the operating system lacks. These checks run before a
 * cluster starts.
 */
import { getProtocol, type ProtocolId } from '../../consensus/protocols.ts';
import type { OperatorInput } from '../../consensus/replica.ts';
import { validateCrashPoint } from '../../node/faults/validate-crash-point.ts';
import { explainPauseUnsupported } from '../../runtime/platform.ts';
import { isLeaderlessProtocol, getProtocolName, PROTOCOL_INFO } from '../../trace/model/protocols.ts';
import type { ParsedCondition, Condition } from './condition.ts';
import { listNodeReferencesInStep } from './validate-steps.ts';
import { appliesToProtocol, type Expectation } from './expectation.ts';
import { listNodesInFault } from './faults.ts';
import type { NemesisActionKind } from './nemesis.ts';
import { getStepFault, type ScenarioStep } from './step.ts';

export interface UnsupportedFeature {
  /** The path of the field, relative to the scenario's root. */
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

/** The operator command that each step field sends to a replica. */
const COMMAND_BY_FIELD = {
  add: 'change-membership',
  promote: 'change-membership',
  demote: 'change-membership',
  remove: 'change-membership',
  leave: 'leave-joint',
  transfer: 'transfer-leadership',
  campaign: 'campaign',
  forgetLeader: 'forget-leader',
} as const satisfies Partial<Record<keyof ScenarioStep, OperatorInput['kind']>>;
const COMMAND_BY_NEMESIS_KIND: Readonly<Partial<Record<NemesisActionKind, OperatorInput['kind']>>> = {
  transfer: 'transfer-leadership',
  campaign: 'campaign',
  membership: 'change-membership',
  // A node that loses its disk rejoins through a membership change.
  'lost-disk': 'change-membership',
};

const STAYS_LEARNER = ' A node whose disk was replaced has lost its promises and can never vote again.';

/** Returns the reason why the protocol does not support this nemesis action, or undefined if it does. */
export function explainUnsupportedNemesisAction(
  protocol: ProtocolId,
  kind: NemesisActionKind,
): string | undefined {
  const asked = COMMAND_BY_NEMESIS_KIND[kind];
  return asked === undefined ? undefined : getProtocol(protocol).refuses?.[asked];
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
 * Returns the first step that real processes cannot perform on this operating system. (The simulation can
 * perform every such step.) A `nemesis` step (random fault injection) with default weights is accepted even
 * where processes cannot be paused: if the nemesis picks a pause, it records the rejection and picks another
 * fault.
 */
export function findStepUnsupportedByPlatform(
  steps: readonly ScenarioStep[],
  platform: NodeJS.Platform,
): UnsupportedFeature | undefined {
  const obstacle = explainPauseUnsupported(platform);
  if (obstacle === undefined) return undefined;
  const noPause = `${obstacle}, so a node cannot be paused`;
  const takenDown = new Set<string>();
  return flawOfSteps(steps, (step) => {
    const found = getStepFault(step);
    if (found !== undefined && 'fault' in found.draft) {
      const { type } = found.draft.fault;
      if (type === 'pause') return { path: [found.field], message: noPause };
      if (type === 'stop' || type === 'kill')
        for (const node of listNodesInFault(found.draft)) takenDown.add(node);
    }
    if ((step.nemesis?.weights?.pause ?? 0) > 0)
      return { path: ['nemesis', 'weights', 'pause'], message: noPause };
    // Copying the disk of a running node requires pausing the node, so without pause support the node must
    // already be down.
    if (step.copyDisk === undefined || takenDown.has(step.copyDisk)) return undefined;
    return {
      path: ['copyDisk'],
      message: `${obstacle}, so ${step.copyDisk} must be stopped before its disk is copied`,
    };
  });
}

/** Applies `check` to every step in order, including steps inside blocks, and returns the first problem. */
function flawOfSteps(
  steps: readonly ScenarioStep[],
  check: (step: ScenarioStep) => UnsupportedFeature | undefined,
  within: readonly PropertyKey[] = ['steps'],
): UnsupportedFeature | undefined {
  for (const [at, step] of steps.entries()) {
    const flaw = step.refused === undefined ? check(step) : undefined;
    if (flaw !== undefined) return { ...flaw, path: [...within, at, ...flaw.path] };
    const blocks: readonly (readonly [readonly PropertyKey[], readonly ScenarioStep[]])[] = [
      [['repeat', 'steps'], step.repeat?.steps ?? []],
      ...(step.parallel ?? []).map((block, number) => [['parallel', number], block] as const),
    ];
    for (const [path, block] of blocks) {
      const inBlock = flawOfSteps(block, check, [...within, at, ...path]);
      if (inBlock !== undefined) return inBlock;
    }
  }
  return undefined;
}

function flawOfStep(protocol: ProtocolId, step: ScenarioStep): UnsupportedFeature | undefined {
  const { refuses, options } = getProtocol(protocol);
  const name = getProtocolName(protocol);
  const flaw = (field: string, why: string): UnsupportedFeature => ({
    path: [field],
    message: `${name} does not support the step "${field}": ${why}.${field === 'promote' ? STAYS_LEARNER : ''} Use Raft, or remove the step`,
  });
  for (const [field, kind] of Object.entries(COMMAND_BY_FIELD) as [
    keyof typeof COMMAND_BY_FIELD,
    OperatorInput['kind'],
  ][]) {
    const why = step[field] === undefined ? undefined : refuses?.[kind];
    if (why !== undefined) return flaw(field, why);
  }
  for (const [kind, weight] of Object.entries(step.nemesis?.weights ?? {}) as [NemesisActionKind, number][]) {
    const why = weight > 0 ? explainUnsupportedNemesisAction(protocol, kind) : undefined;
    if (why !== undefined)
      return {
        path: ['nemesis', 'weights', kind],
        message: `${name} does not support the nemesis action "${kind}": ${why}`,
      };
  }
  const foreign = Object.keys(step.options ?? {}).find((option) => !Object.hasOwn(options.forms, option));
  if (foreign !== undefined)
    return { path: ['options', foreign], message: `${foreign} is not an option of ${name}` };
  return (
    flawOfLeader(protocol, step) ??
    flawOfFault(protocol, step) ??
    flawOfCondition(protocol, ['when'], step.when) ??
    flawOfCondition(protocol, ['wait'], step.wait) ??
    flawOfExpectations(protocol, step.expect)
  );
}

/** Targets and expectations that require a protocol with a leader. */
const LEADER_TARGETS: readonly (string | undefined)[] = ['leader', 'follower', 'followers'];
const LEADER_EXPECTATIONS = [
  'leader',
  'leaderWithin',
  'newLeaderWithin',
] as const satisfies readonly (keyof Expectation)[];

function flawOfLeader(protocol: ProtocolId, step: ScenarioStep): UnsupportedFeature | undefined {
  if (!isLeaderlessProtocol(protocol)) return undefined;
  const [field, word] =
    listNodeReferencesInStep(step).find(([, name]) => LEADER_TARGETS.includes(name)) ?? [];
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
  const { refuses, options } = getProtocol(protocol);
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
      return refuses?.['change-membership'] !== undefined;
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
