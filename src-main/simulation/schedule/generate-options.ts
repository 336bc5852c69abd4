import type { ReplicationOptions } from '../../consensus/log-options.ts';
import type { QuorumSizes } from '../../consensus/paxos/options.ts';
import { PROTOCOLS, type ProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import type { NodeId } from '../../consensus/replica.ts';
import type { RandomChoices } from './random-choices.ts';

type OptionGenerator = (
  dice: RandomChoices,
  voters: readonly NodeId[],
  given: Partial<ProtocolOptions>,
  preferred?: object,
) => ProtocolOptions;

/**
 * For each protocol, a function that picks random values for its options. All options that the caller does
 * not set are randomized, because defaults can hide bugs.
 */
export const RANDOM_PROTOCOL_OPTION_GENERATORS: Readonly<Record<ProtocolId, OptionGenerator>> = {
  raft: generateRaftOptions,
  paxos: generatePaxosOptions,
  'basic-paxos': generateBasicPaxosOptions,
};

function generateRaftOptions(
  dice: RandomChoices,
  voters: readonly NodeId[],
  given: Partial<ProtocolOptions>,
  preferred: object = {},
): ProtocolOptions {
  const timers = generateTimers(dice);
  const reads = dice.weighted({ log: 1, 'read-index': 1.5, lease: 1 });
  const drawn = {
    ...timers,
    termStartNoOp: dice.chance(0.75),
    preVote: dice.chance(0.6),
    checkQuorum: dice.chance(0.6) || reads === 'lease',
    priorities: dice.chance(0.2) ? generatePriorities(dice, voters) : {},
    stepDownOnRemoval: dice.chance(0.8),
    reads,
    clockDriftBound: dice.pick([0.01, 0.05, 0.05, 0.2]),
    ...generateLimits(dice),
    overlapPersistence: dice.chance(0.7),
    conflictHints: dice.chance(0.75),
    snapshotEveryEntries: dice.weighted({ off: 3, often: 2, some: 3 }),
    snapshotKeepEntries: dice.pick([0, 0, 1, 3, 10]),
    snapshotChunkBytes: dice.pick([200, 600, 4096]),
    clientSessions: true,
  };
  const every = { off: 10_000, often: dice.integer(3, 8), some: dice.integer(8, 40) };
  const options = { ...drawn, snapshotEveryEntries: every[drawn.snapshotEveryEntries], ...preferred };
  return PROTOCOLS.raft.options.resolve({ ...reconcile(options, given), ...given });
}

function generatePaxosOptions(
  dice: RandomChoices,
  voters: readonly NodeId[],
  given: Partial<ProtocolOptions>,
  preferred: object = {},
): ProtocolOptions {
  const timers = generateTimers(dice);
  const reads = dice.weighted({ log: 1, 'read-index': 1.5, lease: 1 });
  const drawn = {
    ...timers,
    checkQuorum: dice.chance(0.6) || reads === 'lease',
    reads,
    clockDriftBound: dice.pick([0.01, 0.05, 0.05, 0.2]),
    ...generateLimits(dice),
    ...generateAcceptorOptions(dice, voters.length),
    windowSlots: dice.pick([1, 2, 5, 20, 256]),
    acceptInOrder: dice.chance(0.15),
    learning: dice.chance(0.2) ? ('everybody' as const) : ('proposer' as const),
  };
  const quorums = 'quorums' in given ? { prepare: 0, accept: 0, ...given.quorums } : drawn.quorums;
  return PROTOCOLS.paxos.options.resolve({
    ...reconcile(prefer(drawn, preferred), given),
    ...given,
    quorums,
  });
}

function generateBasicPaxosOptions(
  dice: RandomChoices,
  voters: readonly NodeId[],
  given: Partial<ProtocolOptions>,
  preferred: object = {},
): ProtocolOptions {
  const timers = generateTimers(dice);
  const { maxEntriesPerMessage, maxBytesPerMessage, maxUncommittedBytes } = generateLimits(dice);
  const drawn = {
    ...timers,
    maxEntriesPerMessage,
    maxBytesPerMessage,
    maxUncommittedBytes,
    ...generateAcceptorOptions(dice, voters.length),
    // Always use a non-zero backoff, because competing proposers could otherwise livelock.
    backOffMs: dice.pick([20, 50, 50, 200]),
  };
  const quorums = 'quorums' in given ? { prepare: 0, accept: 0, ...given.quorums } : drawn.quorums;
  return PROTOCOLS['basic-paxos'].options.resolve({ ...prefer(drawn, preferred), ...given, quorums });
}

/** Generates the options that both Paxos variants share. */
function generateAcceptorOptions(dice: RandomChoices, voters: number) {
  return {
    overlapPersistence: dice.chance(0.7),
    snapshotEveryEntries: dice.pick([10_000, dice.integer(3, 8), dice.integer(8, 40)]),
    snapshotKeepEntries: dice.pick([0, 0, 1, 3, 10]),
    snapshotChunkBytes: dice.pick([200, 600, 4096]),
    clientSessions: true,
    quorums: dice.chance(0.3) ? generateQuorums(dice, voters) : { prepare: 0, accept: 0 },
  };
}

/**
 * Generates Paxos quorum sizes such that every prepare quorum overlaps every accept quorum. The minimum
 * overlap is one or two nodes.
 */
function generateQuorums(dice: RandomChoices, voters: number): QuorumSizes {
  const accept = dice.integer(1, voters);
  return { accept, prepare: Math.min(voters, voters - accept + dice.pick([1, 1, 2])) };
}

/** Replaces those drawn options for which there is a preference. */
function prefer<Options extends object>(drawn: Options, preferred: object): Options {
  return { ...drawn, ...Object.fromEntries(Object.entries(preferred).filter(([name]) => name in drawn)) };
}

/** Adjusts the randomly generated options where they conflict with the options that the caller specified. */
function reconcile<Options extends ReplicationOptions>(
  drawn: Options,
  given: Partial<ProtocolOptions>,
): Options {
  if (!('reads' in given || 'checkQuorum' in given)) return drawn;
  if (given.checkQuorum === false && given.reads === undefined && drawn.reads === 'lease')
    return { ...drawn, reads: 'read-index' };
  if (given.reads === 'lease' && given.checkQuorum === undefined) return { ...drawn, checkQuorum: true };
  return drawn;
}

function generateTimers(dice: RandomChoices): Pick<ProtocolOptions, 'electionTimeoutMs' | 'heartbeatMs'> {
  const min = dice.integer(80, 250);
  const max = Math.round(min * dice.between(1.5, 2.2));
  return { electionTimeoutMs: { min, max }, heartbeatMs: Math.round(min / dice.between(1.8, 3.5)) };
}

function generatePriorities(dice: RandomChoices, voters: readonly NodeId[]): Record<NodeId, number> {
  return Object.fromEntries(voters.map((voter) => [voter, dice.integer(0, 2)]));
}

function generateLimits(
  dice: RandomChoices,
): Pick<
  ReplicationOptions,
  | 'maxEntriesPerMessage'
  | 'maxBytesPerMessage'
  | 'maxInflightMessages'
  | 'maxInflightBytes'
  | 'maxUncommittedBytes'
> {
  return {
    maxEntriesPerMessage: dice.pick([1, 1, 2, 4, 256]),
    maxBytesPerMessage: dice.pick([1, 100, 2 ** 20, 2 ** 20]),
    maxInflightMessages: dice.pick([1, 2, 8, 256]),
    maxInflightBytes: dice.pick([100, 400, 2 ** 26, 2 ** 26]),
    maxUncommittedBytes: dice.pick([200, 2 ** 26, 2 ** 26, 2 ** 26]),
  };
}
