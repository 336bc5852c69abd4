/** A question of the form "How does this measure change with this parameter?" */

export const QUESTION_MEASURES = {
  election: 'election time',
  failover: 'failover',
  leaderChanges: 'leader changes',
  writeLatency: 'write latency',
  readLatency: 'read latency',
  throughput: 'throughput',
} as const;
export type QuestionMeasure = keyof typeof QUESTION_MEASURES;

/** The keys are the names of the parameters in the file's grid. */
export const QUESTION_PARAMETERS = {
  nodes: 'nodes',
  delay: 'network delay',
  loss: 'packet loss',
  fsync: 'disk sync time',
  load: 'load',
  bytes: 'value size',
  timeout: 'election timeout',
  preVote: 'PreVote',
  pipelining: 'pipelining',
  reads: 'read mode',
  protocol: 'protocol',
} as const;
export type QuestionParameter = keyof typeof QUESTION_PARAMETERS;

/** The second parameters, each of which draws one line per value. */
export const QUESTION_SERIES = {
  nodes: { text: '3, 5 and 7 nodes', values: '3, 5, 7' },
  preVote: { text: 'PreVote on and off', values: 'on, off' },
  pipelining: { text: 'pipelining on and off', values: 'on, off' },
  protocol: { text: 'Raft and Paxos', values: 'raft, paxos' },
} as const satisfies Partial<Record<QuestionParameter, object>>;
export type QuestionSeries = keyof typeof QUESTION_SERIES;

export const QUESTION_PROFILES = {
  'raft-paper': "the Raft paper's timers",
  etcd: "etcd's timers",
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
  /** The values of the parameter as they were typed, such as `50, 150, 300 per second`. */
  readonly values: string;
  readonly series: QuestionSeries | null;
  readonly setup: QuestionSetup;
}

/** A question that cannot be asked. The message says what to change. */
export class QuestionError extends Error {}

export function varies({ parameter, series }: Question, name: QuestionParameter): boolean {
  return parameter === name || series === name;
}

/** True for the measures of elections, and false for those of the clients' operations. */
export function isAboutLeaders(measure: QuestionMeasure): boolean {
  return measure === 'election' || measure === 'failover' || measure === 'leaderChanges';
}

export function getQuestionVerb(measure: QuestionMeasure): string {
  return measure === 'leaderChanges' ? 'How do' : 'How does';
}

export function formatQuestion({ measure, parameter, series }: Question): string {
  const suffix = series === null ? '' : ` for ${QUESTION_SERIES[series].text}`;
  return `${getQuestionVerb(measure)} ${QUESTION_MEASURES[measure]} change with ${QUESTION_PARAMETERS[parameter]}${suffix}?`;
}
