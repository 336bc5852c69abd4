/**
 * Finds steps that need a feature that the protocol or the operating system lacks. These checks run before a
 * cluster starts.
 */
import { protocolNamed, type ProtocolId } from '../../consensus/protocols.ts';
import type { OperatorInput } from '../../consensus/replica.ts';
import { missesPoint } from '../../node/faults/missed-points.ts';
import { pauseObstacle } from '../../runtime/platform.ts';
import { nobodyLeads, protocolName, READ_PROTOCOLS } from '../../trace/model/protocols.ts';
import type { Awaited, Condition } from './condition.ts';
import { nodesNamedIn } from './course.ts';
import { isExpectedUnder, type Expectation } from './expectation.ts';
import { targetsIn } from './faults.ts';
import type { NemesisKind } from './nemesis.ts';
import { faultIn, type ScenarioStep } from './step.ts';

export interface ProtocolFlaw {
  /** The path of the field, relative to the scenario's root. */
  readonly path: readonly PropertyKey[];
  readonly message: string;
}

/** The operator command that each step field sends to a replica. */
const ASKED = {
  add: 'change-membership',
  promote: 'change-membership',
  demote: 'change-membership',
  remove: 'change-membership',
  leave: 'leave-joint',
  transfer: 'transfer-leadership',
  campaign: 'campaign',
  forgetLeader: 'forget-leader',
} as const satisfies Partial<Record<keyof ScenarioStep, OperatorInput['kind']>>;
const ASKED_BY_NEMESIS: Readonly<Partial<Record<NemesisKind, OperatorInput['kind']>>> = {
  transfer: 'transfer-leadership',
  campaign: 'campaign',
  membership: 'change-membership',
  // A node that loses its disk rejoins through a membership change.
  'lost-disk': 'change-membership',
};

const STAYS_LEARNER = ' A node whose disk was replaced has lost its promises and can never vote again.';

/** Returns the reason why the protocol does not support this nemesis action, or undefined if it does. */
export function nemesisLacks(protocol: ProtocolId, kind: NemesisKind): string | undefined {
  const asked = ASKED_BY_NEMESIS[kind];
  return asked === undefined ? undefined : protocolNamed(protocol).refuses?.[asked];
}

/**
 * Returns the first step or expectation that the protocol does not support. Steps marked `refused` are not
 * checked.
 */
export function flawOfProtocol(
  protocol: ProtocolId,
  { steps, expect }: { readonly steps: readonly ScenarioStep[]; readonly expect: readonly Expectation[] },
): ProtocolFlaw | undefined {
  return flawOfSteps(steps, (step) => flawOfStep(protocol, step)) ?? flawOfExpectations(protocol, expect);
}

/**
 * Returns the first step that real processes cannot perform on this operating system. The simulation has no
 * such limits. A nemesis with default weights is allowed: if it picks a pause, the rejection is recorded and
 * it picks again.
 */
export function flawOfPlatform(
  steps: readonly ScenarioStep[],
  platform: NodeJS.Platform,
): ProtocolFlaw | undefined {
  const obstacle = pauseObstacle(platform);
  if (obstacle === undefined) return undefined;
  const noPause = `${obstacle}, so a node cannot be paused`;
  const takenDown = new Set<string>();
  return flawOfSteps(steps, (step) => {
    const found = faultIn(step);
    if (found !== undefined && 'fault' in found.draft) {
      const { type } = found.draft.fault;
      if (type === 'pause') return { path: [found.field], message: noPause };
      if (type === 'stop' || type === 'kill') for (const node of targetsIn(found.draft)) takenDown.add(node);
    }
    if ((step.nemesis?.weights?.pause ?? 0) > 0)
      return { path: ['nemesis', 'weights', 'pause'], message: noPause };
    // A running node is paused while its disk is copied.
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
  check: (step: ScenarioStep) => ProtocolFlaw | undefined,
  within: readonly PropertyKey[] = ['steps'],
): ProtocolFlaw | undefined {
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

function flawOfStep(protocol: ProtocolId, step: ScenarioStep): ProtocolFlaw | undefined {
  const { refuses, options } = protocolNamed(protocol);
  const name = protocolName(protocol);
  const flaw = (field: string, why: string): ProtocolFlaw => ({
    path: [field],
    message: `${name} does not support the step "${field}": ${why}.${field === 'promote' ? STAYS_LEARNER : ''} Use Raft, or remove the step`,
  });
  for (const [field, kind] of Object.entries(ASKED) as [keyof typeof ASKED, OperatorInput['kind']][]) {
    const why = step[field] === undefined ? undefined : refuses?.[kind];
    if (why !== undefined) return flaw(field, why);
  }
  for (const [kind, weight] of Object.entries(step.nemesis?.weights ?? {}) as [NemesisKind, number][]) {
    const why = weight > 0 ? nemesisLacks(protocol, kind) : undefined;
    if (why !== undefined)
      return { path: ['nemesis', 'weights', kind], message: `${name} does not support ${kind}: ${why}` };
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
const LED: readonly (string | undefined)[] = ['leader', 'follower', 'followers'];
const OF_LEADERS = [
  'leader',
  'leaderWithin',
  'newLeaderWithin',
] as const satisfies readonly (keyof Expectation)[];

function flawOfLeader(protocol: ProtocolId, step: ScenarioStep): ProtocolFlaw | undefined {
  if (!nobodyLeads(protocol)) return undefined;
  const [field, word] = nodesNamedIn(step).find(([, name]) => LED.includes(name)) ?? [];
  if (field === undefined) return undefined;
  const message = `${protocolName(protocol)} has no leader, so "${word}" is not a valid target; name a node, such as n1`;
  return { path: [field], message };
}

function flawOfExpectations(
  protocol: ProtocolId,
  expectations: readonly Expectation[] = [],
): ProtocolFlaw | undefined {
  for (const [at, expectation] of expectations.entries()) {
    if (!isExpectedUnder(expectation, protocol)) continue;
    const ofLeaders = OF_LEADERS.find((field) => expectation[field] !== undefined);
    if (ofLeaders !== undefined && nobodyLeads(protocol))
      return { path: ['expect', at, ofLeaders], message: `${protocolName(protocol)} has no leader` };
    if (expectation.ballotsOutbid !== undefined && !nobodyLeads(protocol))
      return {
        path: ['expect', at, 'ballotsOutbid'],
        message: `in ${protocolName(protocol)} only the leader proposes, so proposers do not compete for a slot`,
      };
    const flaw = flawOfCondition(protocol, ['expect', at, 'that'], expectation.that);
    if (flaw !== undefined) return flaw;
  }
  return undefined;
}

function flawOfCondition(
  protocol: ProtocolId,
  path: readonly PropertyKey[],
  condition: Awaited | object | undefined,
): ProtocolFlaw | undefined {
  if (condition === undefined || !('sentence' in condition) || !neverComes(protocol, condition))
    return undefined;
  return { path, message: `"${condition.sentence}" can never be true with ${protocolName(protocol)}` };
}

/** True if the condition can never hold under this protocol. */
function neverComes(protocol: ProtocolId, condition: Condition): boolean {
  const { refuses, options } = protocolNamed(protocol);
  const isLed = !nobodyLeads(protocol);
  switch (condition.kind) {
    case 'elected':
    case 'any-leader':
    case 'campaigns':
      return !isLed;
    case 'truncates':
      return missesPoint(protocol, { point: 'truncate-before-write' }) !== undefined;
    case 'configuration':
    case 'joint':
      return refuses?.['change-membership'] !== undefined;
    case 'role':
      if (condition.role === 'learner') return false;
      if (condition.role === 'pre-candidate') return !Object.hasOwn(options.forms, 'preVote');
      return (condition.role === 'proposer') === isLed;
    case 'either':
      return condition.of.every((each) => neverComes(protocol, each));
    default:
      return false;
  }
}

function flawOfFault(protocol: ProtocolId, step: ScenarioStep): ProtocolFlaw | undefined {
  const found = faultIn(step);
  const fault = found !== undefined && 'fault' in found.draft ? found.draft.fault : undefined;
  const missed = missesPoint(protocol, fault);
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
): ProtocolFlaw | undefined {
  const foreign = types.find((type) => !Object.hasOwn(READ_PROTOCOLS[protocol].messages, type));
  if (foreign === undefined) return undefined;
  return { path: [field], message: `${protocolName(protocol)} has no ${foreign} messages` };
}
