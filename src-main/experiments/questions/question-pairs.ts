/** The pairs of a measure and a parameter that can be asked about, with their defaults. */
import {
  isAboutLeaders,
  type Question,
  type QuestionMeasure,
  type QuestionParameter,
  type QuestionSeries,
  type QuestionSetup,
} from './question.ts';

/**
 * What a pair adds to its trials, so that its parameter can have an effect.
 *
 * - `jitter`: the delay varies from message to message.
 * - `lossy`: some messages are lost.
 * - `flapping`: a follower is cut off and returns, several times.
 * - `leader-disk`: only the leader's disk is slow.
 * - `small-messages`: a message holds few entries, which limits a cluster without pipelining.
 * - `steady-load`: the clients keep a rate, so a slow operation does not hold back the next.
 */
export type PairCondition =
  | 'jitter'
  | 'lossy'
  | 'flapping'
  | 'leader-disk'
  | 'small-messages'
  | 'steady-load';

export interface QuestionPair {
  readonly values: string;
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

const AFTER_A_CRASH = {
  nodes: NODES,
  // With a round trip above the shortest election timeout, a leader hardly ever commits.
  delay: { values: '1, 10, 25, 50 ms' },
  loss: { values: '0, 5, 10, 20, 30%' },
  fsync: { values: '0, 5, 20, 50 ms' },
  timeout: TIMEOUTS,
  preVote: SWITCH,
  protocol: PROTOCOLS,
};

export const QUESTION_PAIRS: Readonly<
  Record<QuestionMeasure, Partial<Record<QuestionParameter, QuestionPair>>>
> = {
  election: AFTER_A_CRASH,
  failover: { ...AFTER_A_CRASH, timeout: { ...TIMEOUTS, values: '50, 100, 150, 300 ms' } },
  leaderChanges: {
    nodes: { ...NODES, conditions: ['lossy'] },
    delay: { values: '10, 50, 100, 150 ms', conditions: ['jitter'] },
    loss: LOSSES,
    fsync: {
      values: '10, 100, 500, 1500, 3000 ms',
      conditions: ['leader-disk'],
      setup: { profile: 'etcd', trials: 10 },
    },
    timeout: { values: '50, 100, 150, 300 ms', conditions: ['lossy'] },
    preVote: { ...SWITCH, conditions: ['flapping'] },
    protocol: { ...PROTOCOLS, conditions: ['lossy'] },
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
  },
  readLatency: {
    nodes: NODES,
    delay: DELAYS,
    loss: { ...LOSSES, conditions: ['steady-load'] },
    fsync: SYNCS,
    load: { values: '10, 50, 200, 600 per second' },
    reads: { values: 'log, read-index, lease' },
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
  },
};

const OF_CRASHES: QuestionSetup = { nodes: 5, roundTripMs: 20, profile: 'raft-paper', trials: 100 };
const OF_CLIENTS: QuestionSetup = { nodes: 3, roundTripMs: 20, profile: 'etcd', trials: 10 };
const DEFAULT_SETUPS: Readonly<Record<QuestionMeasure, QuestionSetup>> = {
  election: OF_CRASHES,
  failover: OF_CRASHES,
  leaderChanges: { ...OF_CRASHES, trials: 20 },
  writeLatency: OF_CLIENTS,
  readLatency: OF_CLIENTS,
  throughput: OF_CLIENTS,
};

export function listQuestionParameters(measure: QuestionMeasure): QuestionParameter[] {
  return Object.keys(QUESTION_PAIRS[measure]) as QuestionParameter[];
}

/** Returns the second parameters that can affect a pair. */
export function listQuestionSeries(measure: QuestionMeasure, parameter: QuestionParameter): QuestionSeries[] {
  const needsLeader = parameter !== 'protocol';
  const applies: Record<QuestionSeries, boolean> = {
    nodes: true,
    preVote: isAboutLeaders(measure) && needsLeader,
    pipelining: (measure === 'writeLatency' || measure === 'throughput') && needsLeader,
    protocol: parameter !== 'preVote' && parameter !== 'pipelining',
  };
  return (Object.keys(applies) as QuestionSeries[]).filter((name) => applies[name] && name !== parameter);
}

/** Returns the question with its default values. A parameter or series that does not apply is replaced. */
export function createQuestion(
  measure: QuestionMeasure,
  wanted: QuestionParameter,
  series: QuestionSeries | null = null,
): Question {
  const parameter = wanted in QUESTION_PAIRS[measure] ? wanted : 'nodes';
  const { values = '', setup } = QUESTION_PAIRS[measure][parameter] ?? {};
  return {
    measure,
    parameter,
    values,
    series: listQuestionSeries(measure, parameter).find((one) => one === series) ?? null,
    setup: { ...DEFAULT_SETUPS[measure], ...setup },
  };
}

export function hasCondition({ measure, parameter }: Question, condition: PairCondition): boolean {
  return QUESTION_PAIRS[measure][parameter]?.conditions?.includes(condition) ?? false;
}
