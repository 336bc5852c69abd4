/** A question of the form "How does this measure vary with this parameter when this event happens?" */
import type { QuestionEvent, QuestionWho } from './question-events.ts';

export const QUESTION_MEASURES = {
  election: 'election time',
  failover: 'failover',
  leaderChanges: 'leader changes',
  unavailable: 'total time in outages',
  writeLatency: 'write latency',
  readLatency: 'read latency',
  throughput: 'throughput',
  lostWrites: 'lost writes',
  staleness: 'staleness',
} as const;
export type QuestionMeasure = keyof typeof QUESTION_MEASURES;

/** The keys are the names of the parameters in the file's grid. */
export const QUESTION_PARAMETERS = {
  nodes: 'nodes',
  delay: 'network delay',
  loss: 'message loss',
  fsync: 'disk sync time',
  load: 'load',
  bytes: 'value size',
  timeout: 'election timeout',
  preVote: 'PreVote',
  pipelining: 'pipelining',
  reads: 'read mode',
  protocol: 'protocol',
  who: 'the affected nodes',
  event: 'the event',
  size: 'the size of the fault',
} as const;
export type QuestionParameter = keyof typeof QUESTION_PARAMETERS;

/** The values of the parameters that are settings with names. */
export const NAMED_SETTINGS = {
  preVote: { on: 'on', off: 'off' },
  pipelining: { on: 'on', off: 'off' },
  reads: { log: 'log', 'read-index': 'read-index', lease: 'lease', stale: 'stale' },
  protocol: { raft: 'Raft', paxos: 'Paxos', 'basic-paxos': 'basic Paxos' },
} as const satisfies Partial<Record<QuestionParameter, object>>;

/** The second parameters, each of which draws one line per value. */
export const QUESTION_SERIES = {
  nodes: { text: '3, 5 and 7 nodes', values: '3, 5, 7' },
  preVote: { text: 'PreVote on and off', values: 'on, off' },
  pipelining: { text: 'pipelining on and off', values: 'on, off' },
  protocol: { text: 'Raft and Paxos', values: 'raft, paxos' },
} as const satisfies Partial<Record<QuestionParameter, object>>;
export type QuestionSeries = keyof typeof QUESTION_SERIES;

export const QUESTION_PROFILES = {
  'raft-paper': { text: "the Raft paper's timers", timeoutMs: { min: 150, max: 300 } },
  etcd: { text: "etcd's timers", timeoutMs: { min: 1_000, max: 2_000 } },
} as const;

/** The settings that the user can change besides the parameters. A parameter replaces the setting that it varies. */
export interface QuestionSetup {
  readonly nodes: number;
  readonly roundTripMs: number;
  readonly profile: keyof typeof QUESTION_PROFILES;
  readonly trials: number;
}

export interface Question {
  readonly measure: QuestionMeasure;
  readonly parameter: QuestionParameter;
  /** The values of the parameter as they were typed, such as `50, 150 ms`, or ids, such as `nothing, killed`. */
  readonly values: string;
  readonly series: QuestionSeries | null;
  /** The "when" clause. The part that is the parameter is ignored. */
  readonly who: QuestionWho;
  readonly event: QuestionEvent;
  /** The size of the event as it was typed, such as `100 ms`. */
  readonly size: string;
  readonly setup: QuestionSetup;
}

export function varies({ parameter, series }: Question, name: QuestionParameter): boolean {
  return parameter === name || series === name;
}

/** Returns the ids of a parameter whose values are names. */
export function splitIds(values: string): string[] {
  return values.split(', ').filter((id) => id !== '');
}

/** True for the times that one change of leader takes. */
export function isFailoverTime(measure: QuestionMeasure): boolean {
  return measure === 'election' || measure === 'failover';
}

/** True for the measures of the clients' speed. */
export function isAboutSpeed(measure: QuestionMeasure): boolean {
  return measure === 'writeLatency' || measure === 'readLatency' || measure === 'throughput';
}

export function getQuestionVerb(measure: QuestionMeasure): string {
  return measure === 'leaderChanges' || measure === 'lostWrites' ? 'How do' : 'How does';
}
