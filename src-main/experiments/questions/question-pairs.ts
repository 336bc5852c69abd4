/** The pairs of a measure and a parameter that can be asked about, with their defaults. */
import type { QuestionEvent, QuestionWho } from './question-events.ts';
import type { Question, QuestionMeasure, QuestionParameter, QuestionSetup } from './question.ts';

/**
 * The settings that a pair adds to its trials, so that its parameter can have an effect.
 *
 * - `jitter`: the delay varies from message to message.
 * - `small-messages`: a message holds few entries, which limits a cluster without pipelining.
 * - `steady-load`: the clients keep a rate, so a slow operation does not hold back the next.
 */
export type PairCondition = 'jitter' | 'small-messages' | 'steady-load';

/** What the form shows until the user changes it. */
export interface QuestionDefaults {
  readonly who: QuestionWho;
  readonly event: QuestionEvent;
  readonly setup: QuestionSetup;
}

export interface QuestionPair extends Partial<Omit<QuestionDefaults, 'setup'>> {
  /** For the size of a fault, they replace the event's own values, but only for the default event. */
  readonly values?: string;
  readonly conditions?: readonly PairCondition[];
  readonly setup?: Partial<QuestionSetup>;
}

const NODES = { values: '3, 5, 7, 9' };
const SWITCH = { values: 'on, off' };
const PROTOCOLS = { values: 'raft, paxos' };
const DELAYS = { values: '1, 10, 25, 50, 100 ms' };
const LOSSES = { values: '0, 1, 5, 10, 20%' };
const SYNCS = { values: '0, 2, 5, 10, 20, 50 ms' };
const LOADS = { values: '50, 150, 300, 450, 600 per second', conditions: ['small-messages'] } as const;
const SIZES = { values: '16, 1024, 16384, 65536 bytes' };
const TIMEOUTS = { values: '25, 50, 150, 300 ms', conditions: ['jitter'] } as const;
const LOSSY = { who: 'all', event: 'lossy' } as const;
const SOME_NODES = 'nobody, leader, follower, twoFollowers';

const SLOWDOWNS = {
  who: { values: SOME_NODES, event: 'delayed' },
  event: { values: 'nothing, killed, delayed, slowDisk', who: 'follower' },
  size: { event: 'slowDisk' },
} as const;

const AFTER_A_CRASH = {
  nodes: NODES,
  // With a round trip above the shortest election timeout, a leader hardly ever commits.
  delay: { values: '1, 10, 25, 50 ms' },
  loss: { values: '0, 5, 10, 20, 30%' },
  fsync: { values: '0, 5, 20, 50 ms' },
  timeout: TIMEOUTS,
  preVote: SWITCH,
  protocol: PROTOCOLS,
  event: { values: 'killed, paused, cutOff, transfer' },
};

export const QUESTION_PAIRS: Readonly<
  Record<QuestionMeasure, Partial<Record<QuestionParameter, QuestionPair>>>
> = {
  election: AFTER_A_CRASH,
  failover: { ...AFTER_A_CRASH, timeout: { ...TIMEOUTS, values: '50, 100, 150, 300 ms' } },
  leaderChanges: {
    nodes: { ...NODES, ...LOSSY },
    delay: { values: '10, 50, 100, 150 ms', conditions: ['jitter'] },
    loss: LOSSES,
    timeout: { values: '50, 100, 150, 300 ms', ...LOSSY },
    preVote: { ...SWITCH, who: 'follower', event: 'flapping' },
    protocol: { ...PROTOCOLS, ...LOSSY },
    who: { values: SOME_NODES, event: 'cutOff' },
    event: { values: 'nothing, killed, paused, cutOff', who: 'follower' },
    size: { event: 'paused', setup: { nodes: 3, trials: 30 } },
  },
  unavailable: {
    nodes: { values: '3, 4, 5', who: 'twoFollowers' },
    delay: AFTER_A_CRASH.delay,
    loss: { ...LOSSES, event: 'nothing', setup: { trials: 15 } },
    fsync: AFTER_A_CRASH.fsync,
    timeout: { values: '50, 100, 150, 300 ms' },
    preVote: { ...SWITCH, who: 'follower', event: 'flapping' },
    protocol: PROTOCOLS,
    who: { values: `${SOME_NODES}, followers` },
    event: { values: 'nothing, killed, paused, cutOff, transfer' },
    size: { event: 'paused' },
  },
  writeLatency: {
    nodes: NODES,
    delay: DELAYS,
    loss: { ...LOSSES, conditions: ['steady-load'] },
    fsync: SYNCS,
    load: LOADS,
    bytes: SIZES,
    pipelining: SWITCH,
    protocol: { values: 'raft, paxos, basic-paxos' },
    ...SLOWDOWNS,
  },
  readLatency: {
    nodes: NODES,
    delay: DELAYS,
    loss: { ...LOSSES, conditions: ['steady-load'] },
    fsync: SYNCS,
    load: { values: '10, 50, 200, 600 per second' },
    reads: { values: 'log, read-index, lease, stale' },
    ...SLOWDOWNS,
  },
  throughput: {
    nodes: NODES,
    delay: { values: '5, 10, 25, 50 ms' },
    loss: LOSSES,
    fsync: { values: '0, 5, 20, 50 ms' },
    load: LOADS,
    bytes: { values: '16, 256, 2048 bytes' },
    pipelining: { ...SWITCH, conditions: ['small-messages'] },
    protocol: PROTOCOLS,
    ...SLOWDOWNS,
  },
  lostWrites: {
    event: { values: 'nothing, powerLoss, lyingDisks' },
    who: { values: 'nobody, leader, followers, all' },
    nodes: { values: '1, 3, 5' },
    protocol: PROTOCOLS,
  },
  staleness: {
    reads: { values: 'read-index, lease, stale' },
    who: { values: 'nobody, leader, follower' },
    event: { values: 'nothing, cutOff, delayed' },
    size: { values: '100, 400, 1000 ms' },
  },
};

const OF_CRASHES: QuestionSetup = { nodes: 5, roundTripMs: 20, profile: 'raft-paper', trials: 100 };
const OF_FAULTS: QuestionSetup = { ...OF_CRASHES, trials: 20 };
const OF_CLIENTS: QuestionDefaults = {
  who: 'leader',
  event: 'nothing',
  setup: { nodes: 3, roundTripMs: 20, profile: 'etcd', trials: 10 },
};

export const MEASURE_DEFAULTS: Readonly<Record<QuestionMeasure, QuestionDefaults>> = {
  election: { who: 'leader', event: 'killed', setup: OF_CRASHES },
  failover: { who: 'leader', event: 'killed', setup: OF_CRASHES },
  leaderChanges: { who: 'leader', event: 'nothing', setup: OF_FAULTS },
  unavailable: { who: 'leader', event: 'killed', setup: OF_FAULTS },
  writeLatency: OF_CLIENTS,
  readLatency: OF_CLIENTS,
  throughput: OF_CLIENTS,
  lostWrites: { who: 'all', event: 'lyingDisks', setup: { ...OF_FAULTS, nodes: 3, trials: 8 } },
  staleness: { who: 'leader', event: 'cutOff', setup: { ...OF_FAULTS, nodes: 3, trials: 7 } },
};

export function hasCondition({ measure, parameter }: Question, condition: PairCondition): boolean {
  return QUESTION_PAIRS[measure][parameter]?.conditions?.includes(condition) ?? false;
}
