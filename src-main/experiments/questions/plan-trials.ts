/** Plans the scenario of a question. Each part comes with the words that describe it, so that the two cannot drift apart. */
import { formatList, spellCount } from '../../text/words.ts';
import { getSharedHeartbeatMs } from '../model/results.ts';
import { parseValues } from './parse-values.ts';
import { planEvent, type EventPlan } from './plan-event.ts';
import { getSmallestSize, listCases } from './question-cases.ts';
import { hasCondition } from './question-pairs.ts';
import {
  isAboutSpeed,
  isFailoverTime,
  QUESTION_PROFILES,
  varies,
  type Question,
  type QuestionSetup,
} from './question.ts';

/** All fields are YAML, except `description`. */
export interface TrialPlan {
  readonly cluster: string;
  readonly steps: readonly string[];
  /** The steps of each case, by its label, if the parameter is `who` or `event`. */
  readonly cases: EventPlan['cases'];
  readonly measures: readonly string[];
  readonly description: string;
}

/** Lines of YAML, and what they mean. Either may be absent. */
interface Part {
  readonly yaml?: readonly string[];
  readonly text?: string;
}

const STEADY_RATE = 100;
const THROUGHPUT_CLIENTS = 16;
const BACKGROUND_WRITES = {
  yaml: ['workload: { perSecond: 20 }'],
  text: 'The clients send 20 writes per second.',
};
const WATCHED_MS = 15_000;
const RECOVERY_MS_MIN = 3_000;
/** The time before the event is random, so that the event falls anywhere between two heartbeats. */
const CALM = '500ms to 1s';

export function planTrials(question: Question): TrialPlan {
  const options = listOptions(question);
  const fields = options.flatMap(({ yaml = [] }) => yaml);
  // Basic Paxos has no leader to wait for.
  const startsWithFaults = !question.values.includes('basic-paxos');
  const event = planEvent(question);
  const parts = [
    ...listFaults(question),
    { yaml: startsWithFaults ? ['wait: a leader'] : [] },
    { text: event.text },
    planAction(question, event),
  ];
  const nodes = varies(question, 'nodes') ? '<nodes>' : question.setup.nodes;
  const zones = `nodes: { servers: ${nodes}, clients: 0 }, clients: clients, roundTrips: { servers: { servers: ${question.setup.roundTripMs}ms, clients: 0ms } }`;
  return {
    cluster: [
      `nodes: ${nodes}`,
      `profile: ${getProfile(question)}`,
      ...(varies(question, 'protocol') ? ['protocol: <protocol>'] : []),
      ...(startsWithFaults ? ['awaitLeader: false'] : []),
      ...(needsZones(question) ? [`zones: { ${zones} }`] : []),
      ...(fields.length > 0 ? [`options: { ${fields.join(', ')} }`] : []),
    ].join(', '),
    steps: parts.flatMap(({ yaml = [] }) => yaml),
    cases: event.cases,
    measures: listMeasures(question, event),
    description: [describeCluster(question, options), ...listTexts(parts)].join(' '),
  };
}

function listTexts(parts: readonly Part[]): string[] {
  return parts.flatMap(({ text }) => text || []);
}

/** Paxos lacks several options of etcd, which would then be compared instead of the protocols. */
function getProfile(question: Question): QuestionSetup['profile'] {
  return varies(question, 'protocol') ? 'raft-paper' : question.setup.profile;
}

function describeCluster(question: Question, options: readonly Part[]): string {
  const { nodes, roundTripMs, profile } = question.setup;
  const isTimed = varies(question, 'timeout');
  const [timers, defaults] = isTimed
    ? [[], ["etcd's other defaults"]]
    : [[QUESTION_PROFILES[profile].text], ["etcd's defaults"]];
  const settings = formatList([
    ...(getProfile(question) === 'etcd' ? defaults : timers),
    ...listTexts(options),
  ]);
  const isDoubled = isTimed && parseValues('timeout', question.values).some(({ to }) => to === undefined);
  const hasDistance = !varies(question, 'delay') && (varies(question, 'nodes') || nodes > 1);
  return [
    `The cluster has ${varies(question, 'nodes') ? '' : `${spellCount(nodes, 'node')} with `}${settings}.`,
    ...(isDoubled ? ['A timeout of T is random between T and 2 T.'] : []),
    ...(hasDistance ? [`A round trip between nodes takes ${roundTripMs} ms.`] : []),
  ].join(' ');
}

function listOptions(question: Question): Part[] {
  const parts: Part[] = [];
  if (varies(question, 'timeout')) {
    const timeouts = parseValues('timeout', question.values);
    const heartbeatMs = getSharedHeartbeatMs(timeouts.map(({ from }) => ({ minMs: from })));
    parts.push({
      yaml: [`electionTimeoutMs: <${getTimeoutParameter(question)}>`, `heartbeatMs: ${heartbeatMs}`],
      text: `a heartbeat every ${heartbeatMs} ms`,
    });
  } else if (varies(question, 'protocol') && question.setup.profile === 'etcd')
    parts.push({ yaml: ['electionTimeoutMs: { min: 1000, max: 2000 }', 'heartbeatMs: 100'] });
  if (varies(question, 'preVote'))
    parts.push({ yaml: ['preVote: <preVote>', 'checkQuorum: true'], text: 'CheckQuorum' });
  if (varies(question, 'pipelining')) parts.push({ yaml: ['maxInflightMessages: <pipelining>'] });
  if (hasCondition(question, 'small-messages'))
    parts.push({ yaml: ['maxEntriesPerMessage: 10'], text: 'ten entries per message' });
  if (varies(question, 'reads'))
    parts.push({ yaml: ['reads: <reads.option>', 'checkQuorum: true'], text: 'CheckQuorum' });
  else if (question.measure === 'readLatency')
    parts.push({ yaml: ['reads: read-index'], text: 'ReadIndex reads' });
  return parts;
}

/** Conclusions name the values of a parameter `range` as ranges, and single timeouts get a numeric axis. */
export function getTimeoutParameter({ values }: Question): 'range' | 'timeout' {
  return parseValues('timeout', values).some(({ to }) => to !== undefined) ? 'range' : 'timeout';
}

function listFaults(question: Question): Part[] {
  // A cluster of one node has no links, and rejects their faults.
  const hasSingleNode = getSmallestSize(question) === 1;
  const onLinks = planLinkFaults(question).map((part) => ({
    ...part,
    yaml: (part.yaml ?? []).map((step) => (hasSingleNode ? `{ ${step}, refused: allowed }` : step)),
  }));
  if (!varies(question, 'fsync')) return onLinks;
  return [
    ...onLinks,
    {
      yaml: ['slowDisk: { node: all, write: <fsync> }'],
      text: 'The disk sync time is added to every sync of every node.',
    },
  ];
}

function planLinkFaults(question: Question): Part[] {
  const parts = [planDelay(question)];
  if (varies(question, 'loss'))
    parts.push({
      yaml: ['loss: { on: all, share: <loss> }'],
      text: 'The message loss applies to all messages between nodes.',
    });
  return parts;
}

/** A link can have only one delay fault. If the event is a delay, a zone provides the round trip. */
function needsZones(question: Question): boolean {
  return question.setup.roundTripMs > 0 && listCases(question).some(({ event }) => event === 'delayed');
}

function planDelay(question: Question): Part {
  const { roundTripMs } = question.setup;
  const isVaried = varies(question, 'delay');
  const mean = isVaried ? '<delay>' : `${roundTripMs / 2}ms`;
  if (!isVaried && (roundTripMs === 0 || needsZones(question))) return {};
  if (hasCondition(question, 'jitter'))
    return {
      yaml: [`delay: { on: all, by: { exponential: { mean: ${mean} } } }`],
      text: isVaried
        ? 'The network delay is one-way, and varies exponentially around its mean.'
        : 'The delay varies exponentially around its mean.',
    };
  return {
    yaml: [`delay: { on: all, by: ${mean} }`],
    ...(isVaried && {
      text: 'The network delay is one-way, so a round trip between nodes takes twice as long.',
    }),
  };
}

function planAction(question: Question, event: EventPlan): Part {
  const { measure } = question;
  if (isFailoverTime(measure)) return planFailover(question, event);
  return isAboutSpeed(measure) ? planOperations(question, event) : planWatch(question, event);
}

/** Returns the steps of the event, which begin after the time `calm`. */
function listEventSteps({ steps }: EventPlan, calm = CALM): string[] {
  if (steps === undefined) return [];
  if (typeof steps === 'string') return [`{ after: ${calm}, repeat: { times: 1, steps: ${steps} } }`];
  return [`wait: ${calm}`, ...steps];
}

function planFailover(question: Question, event: EventPlan): Part {
  // The calm time before the event shows whether a short timeout deposes healthy leaders.
  const calm = varies(question, 'timeout') ? CALM : '4 to 5 heartbeats';
  const change = [...listEventSteps(event, calm), 'wait: leader elected'];
  if (question.measure === 'election')
    return { yaml: [...change, 'end: run'], text: 'The trial measures until the next leader is elected.' };
  return {
    yaml: [...BACKGROUND_WRITES.yaml, ...change, 'wait: 2 operations acknowledged', 'end: run'],
    text: `${BACKGROUND_WRITES.text} The trial measures until the next commit.`,
  };
}

/** All rows are watched for the same time, so that their counts and totals can be compared. */
function planWatch(question: Question, event: EventPlan): Part {
  const { measure } = question;
  const isSum = measure === 'leaderChanges' || measure === 'unavailable';
  const recoveryMs = Math.max(RECOVERY_MS_MIN, 3 * getLongestTimeoutMs(question));
  const seconds = Math.ceil(
    Math.max(event.longestMs + recoveryMs, isSum && event.isOngoing ? WATCHED_MS : 0) / 1_000,
  );
  const { yaml = [], text } = planBackgroundLoad(question, event);
  const { steps } = event;
  const list = typeof steps === 'string' ? steps : `[${steps?.map(toFlowStep).join(', ')}]`;
  const watch = event.isFlapping
    ? [`{ after: ${CALM}, parallel: [${list}, [{ wait: ${seconds}s }]] }`, 'end: run']
    : [...listEventSteps(event), `{ after: ${seconds}s, end: run }`];
  return {
    yaml: [...yaml, ...watch],
    text: `The trial ends ${seconds} s after ${steps === undefined ? 'the first election' : 'the event begins'}. ${text}`,
  };
}

function planBackgroundLoad(question: Question, { needsWrites }: EventPlan): Part {
  if (question.measure === 'leaderChanges' && !needsWrites) return { text: 'No client writes.' };
  if (question.measure !== 'staleness') return BACKGROUND_WRITES;
  // The clients that wait for a leader that is cut off must leave others free to read.
  const mode = varies(question, 'reads') ? '<reads.mode>' : 'stale';
  return {
    yaml: [`workload: { clients: 100, perSecond: 100, readRatio: 0.8, read: ${mode} }`],
    text: 'The clients send 20 writes and 80 reads per second, and their stale reads go to each node in turn.',
  };
}

/** Wraps a step in braces, so that it can be an item of a list on one line. */
export function toFlowStep(step: string): string {
  return step.startsWith('{') ? step : `{ ${step} }`;
}

function getLongestTimeoutMs(question: Question): number {
  if (!varies(question, 'timeout')) return QUESTION_PROFILES[question.setup.profile].timeoutMs.max;
  return Math.max(...parseValues('timeout', question.values).map(({ from, to = 2 * from }) => to));
}

function planOperations(question: Question, event: EventPlan): Part {
  const isOfReads = question.measure === 'readLatency';
  const load = planLoad(question, isOfReads ? 'operations' : 'writes');
  const fields = [
    ...(load.yaml ?? []),
    ...(isOfReads ? ['readRatio: 0.5'] : []),
    ...(varies(question, 'reads') ? ['read: <reads.mode>'] : []),
    ...(varies(question, 'bytes') ? ['valueBytes: <bytes>'] : []),
  ];
  // A median needs several operations, also if each waits for the fault.
  const seconds = Math.max(2, Math.ceil((10 * event.longestMs) / 1_000));
  return {
    yaml: [
      ...listEventSteps(event),
      // A new leader first has to find where its followers' logs end, which would delay the first write.
      `{ after: 500ms, workload: { ${fields.join(', ')} } }`,
      `{ after: ${seconds}s, end: run }`,
    ],
    text: `${load.text} for ${seconds} s${isOfReads ? ', half of them reads' : ''}.`,
  };
}

function planLoad(question: Question, noun: string): Part {
  if (varies(question, 'load'))
    return { yaml: ['perSecond: <load>'], text: `The clients send ${noun} at each rate` };
  if (question.measure === 'throughput')
    return {
      yaml: [`clients: ${THROUGHPUT_CLIENTS}`],
      text: `${THROUGHPUT_CLIENTS} clients each send one write after another`,
    };
  return hasCondition(question, 'steady-load') || varies(question, 'pipelining')
    ? { yaml: [`perSecond: ${STEADY_RATE}`], text: `The clients send ${STEADY_RATE} ${noun} per second` }
    : { yaml: ['clients: 1'], text: `One client sends one ${noun.slice(0, -1)} after another` };
}

/** The measures after the first show what its median can hide. */
function listMeasures(question: Question, { steps }: EventPlan): string[] {
  // If the fault deposes a slow leader, the speed is that of its successor.
  const changes = steps === undefined ? [] : ['leaderChanges'];
  const reached = varies(question, 'load') ? ['throughput'] : [];
  return {
    election: ['election', 'splitVotes'],
    failover: ['leaderless', 'election', 'splitVotes'],
    leaderChanges: ['leaderChanges', 'unavailable'],
    unavailable: ['unavailable', 'leaderChanges'],
    writeLatency: ['writeLatency', 'writeLatencyP99', ...reached, ...changes],
    readLatency: ['readLatency', 'readLatencyP99', ...changes],
    throughput: ['throughput', 'writeLatency', ...changes],
    lostWrites: ['lostWrites'],
    staleness: ['staleness'],
  }[question.measure];
}
