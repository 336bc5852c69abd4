import { withDefaultReplicationOptions } from '../../consensus/log-options.ts';
import type { ProtocolId, ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { listCrashPoints } from '../../node/faults/crash-points.ts';
import { RandomStreams } from '../engine/streams.ts';
import { getScheduleBias, type ScheduleBias, type SimulatedBug } from './bias.ts';
import { RandomChoices } from './random-choices.ts';
import {
  generateClockFault,
  generateKill,
  generateLinkFaults,
  generatePartition,
  generatePause,
  generateSlowApplyFault,
  generateSlowDiskFault,
  type FaultKind,
  type FaultGenerationContext,
} from './generate-faults.ts';
import {
  generateOperatorCommand,
  generateMembershipChanges,
  generateDiskWipe,
} from './generate-operator-actions.ts';
import { RANDOM_PROTOCOL_OPTION_GENERATORS } from './generate-options.ts';
import { generateClients, generateEnvironment } from './generate-environment.ts';
import { generateStorm, generateStormOptions, pickStormClusterSize } from './storm/generate-storm.ts';
import { SCHEDULE_FORMAT, SCHEDULE_VERSION } from './schedule.ts';
import type { ScheduleAction, MinorityNodeFailureMode, Schedule, LivenessCheckPhase } from './schedule.ts';
import { getAbilities, type Abilities } from '../../trace/model/coverage/abilities.ts';

/** The fixed parameters of a generated schedule. Everything else is random. */
export interface ScheduleRequest {
  /** Defaults to Raft. */
  readonly protocol?: ProtocolId;
  /** The number of initial voters. Defaults to a random number from 2 to 7. */
  readonly nodes?: number;
  readonly options?: Partial<ProtocolOptions>;
  readonly bug?: SimulatedBug;
}

const MS = 1e6;

/** The fraction of the default search's schedules that are storms. */
const STORM_SHARE = 0.8;

/** The liveness check has at most this many waits, and none is longer than `settleWithinNs`. */
const LIVENESS_WAITS = 8;

/** The cluster sizes to pick from by default. Repeated sizes are more likely. */
export const RANDOM_CLUSTER_SIZES: readonly number[] = [2, 3, 3, 3, 4, 5, 5, 5, 6, 7];

const DEFAULT_WEIGHTS: Readonly<Record<FaultKind, number>> = {
  partition: 3,
  links: 2,
  kill: 4,
  pause: 1.5,
  'slow-apply': 1,
  'slow-disk': 1,
  clock: 1,
  wipe: 0.7,
  membership: 2,
  operator: 2,
};

/**
 * Generates the schedule for a seed. The same seed and request always give the same schedule. Most schedules are
 * storms, unless a planted bug is requested.
 */
export function generateSchedule(seed: number, request: ScheduleRequest = {}): Schedule {
  const isStorm = request.bug === undefined && new RandomStreams(seed).of('draw kind')() < STORM_SHARE;
  return isStorm ? generateStormSchedule(seed, request) : generateMixedSchedule(seed, request);
}

/** Generates a schedule with a few faults of any kind, and few client calls. */
export function generateMixedSchedule(seed: number, request: ScheduleRequest = {}): Schedule {
  const { protocol = 'raft', nodes, options: given = {}, bug } = request;
  const streams = new RandomStreams(seed);
  const bias: ScheduleBias = bug === undefined ? {} : getScheduleBias(protocol, bug);
  const dice = new RandomChoices(streams.of('draw options'));
  const voters = listVoters(nodes ?? dice.pick(bias.nodes ?? RANDOM_CLUSTER_SIZES));
  const options = RANDOM_PROTOCOL_OPTION_GENERATORS[protocol](dice, voters, { ...bias.options, ...given });
  const environment = { ...generateEnvironment(dice, options), ...bias.environment };
  const setting = createContext(streams, protocol, options, voters);
  const chaosNs = Math.round(setting.timeoutNs * (bias.timeouts ?? dice.between(5, 9)));
  return assemble(seed, request, {
    options,
    voters,
    environment,
    clients: generateClients(new RandomChoices(streams.of('draw clients')), options, chaosNs, bias),
    actions: generateActions(setting, chaosNs, bias, getAbilities({ protocol })),
    stable: generateStablePhase(
      new RandomChoices(streams.of('draw stable')),
      options,
      voters.length,
      chaosNs,
      bias,
    ),
  });
}

function generateStormSchedule(seed: number, request: ScheduleRequest): Schedule {
  const { protocol = 'raft', nodes, options: given = {} } = request;
  const streams = new RandomStreams(seed);
  const dice = new RandomChoices(streams.of('draw options'));
  const voters = listVoters(nodes ?? pickStormClusterSize(dice, protocol));
  const options = RANDOM_PROTOCOL_OPTION_GENERATORS[protocol](
    dice,
    voters,
    given,
    generateStormOptions(dice, given),
  );
  const { durationNs, ...storm } = generateStorm(createContext(streams, protocol, options, voters), protocol);
  const stable = generateStablePhase(dice, options, voters.length, durationNs, {});
  // The faults of a stable phase can clear a state in which the storm has left a node stuck.
  return assemble(seed, request, {
    options,
    voters,
    ...storm,
    stable: dice.chance(0.3) ? stable : { ...stable, rest: [] },
  });
}

function listVoters(count: number): NodeId[] {
  return Array.from({ length: count }, (_, at) => `n${at + 1}`);
}

function createContext(
  streams: RandomStreams,
  protocol: ProtocolId,
  options: ProtocolOptions,
  voters: readonly NodeId[],
): FaultGenerationContext {
  return {
    dice: new RandomChoices(streams.of('draw actions')),
    options,
    nodeRefs: voters.map((_, at) => `@${at}`),
    deathPoints: listCrashPoints(protocol),
    timeoutNs: options.electionTimeoutMs.max * MS,
  };
}

type GeneratedParts = Pick<Schedule, 'options' | 'voters' | 'environment' | 'clients' | 'actions'> & {
  readonly stable: LivenessCheckPhase;
};

/** Drops the actions that come too late or that the protocol lacks, and sorts the others. */
function assemble(
  seed: number,
  { protocol = 'raft', bug }: ScheduleRequest,
  parts: GeneratedParts,
): Schedule {
  const { atNs, settleWithinNs } = parts.stable;
  const refused = getAbilities({ protocol });
  return {
    format: SCHEDULE_FORMAT,
    version: SCHEDULE_VERSION,
    seed,
    protocol,
    bug: bug ?? null,
    ...parts,
    actions: parts.actions
      .filter(
        (action) => action.atNs < atNs && !(action.kind === 'operator' && action.command.kind in refused),
      )
      .sort((left, right) => left.atNs - right.atNs),
    untilNs: atNs + LIVENESS_WAITS * settleWithinNs,
  };
}

function generateActions(
  setting: FaultGenerationContext,
  chaosNs: number,
  bias: ScheduleBias,
  refused: Abilities,
): ScheduleAction[] {
  const { dice, timeoutNs } = setting;
  // Randomize the weights and disable some fault kinds, so that each schedule has a different mix of faults.
  const weights = { ...DEFAULT_WEIGHTS };
  for (const kind of Object.keys(weights) as FaultKind[]) {
    const usual = bias.weights?.[kind] ?? weights[kind];
    const isBiased = bias.weights?.[kind] !== undefined;
    weights[kind] = isBiased ? usual : dice.chance(0.25) ? 0 : usual * dice.between(0.3, 1.7);
  }
  if ('change-membership' in refused) weights.membership = 0;
  // Ensure that at least one weight is positive.
  weights.kill += 0.1;
  const count = dice.integer(Math.min(2, bias.actionsMax ?? 2), bias.actionsMax ?? 8);
  const latest = Math.max(timeoutNs, chaosNs - timeoutNs);
  let spare = setting.nodeRefs.length;
  const actions: ScheduleAction[] = [...(bias.pattern?.(setting, chaosNs) ?? [])];
  for (let drawn = 0; drawn < count; drawn++) {
    const atNs = Math.round(dice.between(0.5 * timeoutNs, latest));
    const kind = dice.weighted(weights);
    if (kind === 'membership') spare++;
    actions.push(...generateAction(setting, kind, atNs, `n${spare}`));
  }
  return actions;
}

function generateAction(
  setting: FaultGenerationContext,
  kind: FaultKind,
  atNs: number,
  spare: string,
): ScheduleAction[] {
  switch (kind) {
    case 'partition':
      return generatePartition(setting, atNs);
    case 'links':
      return generateLinkFaults(setting, atNs);
    case 'kill':
      return generateKill(setting, atNs);
    case 'pause':
      return generatePause(setting, atNs);
    case 'slow-apply':
      return generateSlowApplyFault(setting, atNs);
    case 'slow-disk':
      return generateSlowDiskFault(setting, atNs);
    case 'clock':
      return generateClockFault(setting, atNs);
    case 'wipe':
      return generateDiskWipe(setting, atNs, `n${setting.dice.integer(1, setting.nodeRefs.length)}`);
    case 'membership':
      return generateMembershipChanges(setting, atNs, spare);
    case 'operator':
      return [generateOperatorCommand(setting, atNs)];
  }
}

/**
 * Generates the final, stable phase of a run, in which liveness is checked. Its time limits assume that a
 * failed election takes one election timeout, and that fewer than ten elections fail in a row.
 */
function generateStablePhase(
  dice: RandomChoices,
  options: ProtocolOptions,
  nodes: number,
  atNs: number,
  bias: ScheduleBias,
): LivenessCheckPhase {
  const timeoutNs = options.electionTimeoutMs.max * MS;
  const bridges = withDefaultReplicationOptions(options).checkQuorum;
  const kinds: MinorityNodeFailureMode[] = bridges ? ['crash', 'cut', 'bridge', 'bridge'] : ['crash', 'cut'];
  return {
    atNs,
    rest: Array.from({ length: nodes }, () => bias.rest ?? dice.pick(kinds)),
    commitWithinNs: 20 * timeoutNs,
    settleWithinNs: 30 * timeoutNs,
    calmNs: 3 * timeoutNs,
    probeNs: Math.round(timeoutNs * 0.7),
  };
}
