/** Plans the scenario of a question. Each part comes with the words that describe it, so that the two cannot drift apart. */
import { capitalize, formatList, spellCount } from '../../text/words.ts';
import { getSharedHeartbeatMs } from '../model/results.ts';
import { parseValues } from './parse-values.ts';
import { hasCondition } from './question-pairs.ts';
import {
  isAboutLeaders,
  QUESTION_PROFILES,
  QUESTION_SERIES,
  varies,
  type Question,
  type QuestionSetup,
} from './question.ts';

/** All fields are YAML, except `description`. */
export interface TrialPlan {
  readonly cluster: string;
  readonly steps: readonly string[];
  readonly measures: readonly string[];
  readonly description: string;
}

/** Lines of YAML, and what they mean. Either may be absent. */
interface Part {
  readonly yaml?: readonly string[];
  readonly text?: string;
}

const BACKGROUND_LOSS = '10%';
const STEADY_RATE = 100;
const THROUGHPUT_CLIENTS = 16;
const WATCHED_SECONDS = 15;

export function planTrials(question: Question): TrialPlan {
  const options = listOptions(question);
  const fields = options.flatMap(({ yaml = [] }) => yaml);
  // Basic Paxos has no leader to wait for.
  const startsWithFaults = !question.values.includes('basic-paxos');
  const parts = [
    ...listFaults(question),
    { yaml: startsWithFaults ? ['wait: a leader'] : [] },
    planAction(question),
  ];
  return {
    cluster: [
      `nodes: ${varies(question, 'nodes') ? '<nodes>' : question.setup.nodes}`,
      `profile: ${getProfile(question)}`,
      ...(varies(question, 'protocol') ? ['protocol: <protocol>'] : []),
      ...(startsWithFaults ? ['awaitLeader: false'] : []),
      ...(fields.length > 0 ? [`options: { ${fields.join(', ')} }`] : []),
    ].join(', '),
    steps: parts.flatMap(({ yaml = [] }) => yaml),
    measures: listMeasures(question),
    description: [describeCluster(question, options), ...listTexts(parts)].join(' '),
  };
}

function listTexts(parts: readonly Part[]): string[] {
  return parts.flatMap(({ text }) => text ?? []);
}

/** Paxos lacks several options of etcd, which would then be compared instead of the protocols. */
function getProfile(question: Question): QuestionSetup['profile'] {
  return varies(question, 'protocol') ? 'raft-paper' : question.setup.profile;
}

function describeCluster(question: Question, options: readonly Part[]): string {
  const { nodes, roundTripMs, profile } = question.setup;
  const size = varies(question, 'nodes') ? 'all nodes' : spellCount(nodes, 'node');
  const distance =
    varies(question, 'delay') || size === 'one node' ? '' : `, ${roundTripMs} ms apart (round trip),`;
  const isTimed = varies(question, 'timeout');
  const [timers, defaults] = isTimed
    ? [[], ["etcd's other defaults"]]
    : [[QUESTION_PROFILES[profile]], ["etcd's defaults"]];
  const settings = formatList([
    ...(getProfile(question) === 'etcd' ? defaults : timers),
    ...listTexts(options),
  ]);
  const isDoubled = isTimed && parseValues('timeout', question.values).some(({ to }) => to === undefined);
  return `${capitalize(size)}${distance} with ${settings}.${isDoubled ? ' A timeout of T is random between T and 2 T.' : ''}`;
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
    parts.push({ yaml: ['reads: <reads>', 'checkQuorum: true'], text: 'CheckQuorum' });
  else if (question.measure === 'readLatency')
    parts.push({ yaml: ['reads: read-index'], text: 'ReadIndex reads' });
  return parts;
}

/** Conclusions name the values of a parameter `range` as ranges, and single timeouts get a numeric axis. */
export function getTimeoutParameter({ values }: Question): 'range' | 'timeout' {
  return parseValues('timeout', values).some(({ to }) => to !== undefined) ? 'range' : 'timeout';
}

/** Returns the number of nodes in the question's smallest cluster. */
export function getSmallestSize({ parameter, series, values, setup }: Question): number {
  const sizes = parameter === 'nodes' ? values : series === 'nodes' && QUESTION_SERIES.nodes.values;
  return sizes === false ? setup.nodes : (parseValues('nodes', sizes)[0]?.from ?? 0);
}

function listFaults(question: Question): Part[] {
  // A cluster of one node has no links, and rejects their faults.
  const hasSingleNode = getSmallestSize(question) === 1;
  const onLinks = planLinkFaults(question).map((part) => ({
    ...part,
    yaml: (part.yaml ?? []).map((step) => (hasSingleNode ? `{ ${step}, refused: allowed }` : step)),
  }));
  if (!varies(question, 'fsync') || hasCondition(question, 'leader-disk')) return onLinks;
  return [
    ...onLinks,
    {
      yaml: ['slowDisk: { node: all, write: <fsync> }'],
      text: 'This time is added to every sync of every node.',
    },
  ];
}

function planLinkFaults(question: Question): Part[] {
  const parts = [planDelay(question)];
  const loss = varies(question, 'loss') ? '<loss>' : hasCondition(question, 'lossy') && BACKGROUND_LOSS;
  if (loss)
    parts.push({
      yaml: [`loss: { on: all, share: ${loss} }`],
      text: `${loss === BACKGROUND_LOSS ? `${loss} of the messages between nodes are` : 'This share of the messages between nodes is'} lost, and TCP does not resend them.`,
    });
  return parts;
}

function planDelay(question: Question): Part {
  const { roundTripMs } = question.setup;
  const isVaried = varies(question, 'delay');
  const mean = isVaried ? '<delay>' : `${roundTripMs / 2}ms`;
  if (!isVaried && roundTripMs === 0) return {};
  if (hasCondition(question, 'jitter'))
    return {
      yaml: [`delay: { on: all, by: { exponential: { mean: ${mean} } } }`],
      text: isVaried
        ? 'This is the mean one-way delay between nodes, which varies exponentially.'
        : 'The delay varies exponentially around its mean.',
    };
  return {
    yaml: [`delay: { on: all, by: ${mean} }`],
    ...(isVaried && { text: 'The delay is one-way, so a round trip between nodes takes twice as long.' }),
  };
}

function planAction(question: Question): Part {
  const { measure } = question;
  if (!isAboutLeaders(measure)) return planOperations(question);
  return measure === 'leaderChanges' ? planWatch(question) : planCrash(question);
}

function planCrash(question: Question): Part {
  // The calm time before the crash shows whether a short timeout deposes healthy leaders.
  const calm = varies(question, 'timeout') ? '500ms to 1s' : '4 to 5 heartbeats';
  const crash = [`{ after: ${calm}, kill: leader }`, 'wait: leader elected'];
  if (question.measure === 'election')
    return {
      yaml: [...crash, 'end: run'],
      text: 'Each trial kills the leader, and measures until the next one is elected.',
    };
  return {
    yaml: ['workload: { perSecond: 20 }', ...crash, 'wait: 2 operations acknowledged', 'end: run'],
    text: 'Each trial kills the leader under 20 writes per second, and measures until the next commit.',
  };
}

function planWatch(question: Question): Part {
  const end = `{ after: ${WATCHED_SECONDS}s, end: run }`;
  if (hasCondition(question, 'flapping'))
    return {
      yaml: [
        'repeat: { times: 3, steps: [{ after: 1s, isolate: follower, for: 3s }, { wait: 4s }] }',
        'end: run',
      ],
      text: `In each trial of ${WATCHED_SECONDS} s, a follower is cut off three times for 3 s.`,
    };
  if (hasCondition(question, 'leader-disk'))
    return {
      yaml: ['slowDisk: { node: leader, write: <fsync> }', 'workload: { clients: 1 }', end],
      text: `This time is added to every sync of the first leader, while one client writes for ${WATCHED_SECONDS} s.`,
    };
  return { yaml: [end], text: `Each trial watches an idle cluster for ${WATCHED_SECONDS} s.` };
}

function planOperations(question: Question): Part {
  const isOfReads = question.measure === 'readLatency';
  const load = planLoad(question, isOfReads ? 'operations' : 'writes');
  const fields = [
    ...(load.yaml ?? []),
    ...(isOfReads ? ['readRatio: 0.5'] : []),
    ...(varies(question, 'bytes') ? ['valueBytes: <bytes>'] : []),
  ];
  return {
    // A new leader first has to find where its followers' logs end, which would delay the first write.
    yaml: [`{ after: 500ms, workload: { ${fields.join(', ')} } }`, '{ after: 2s, end: run }'],
    text: `${load.text} for 2 s${isOfReads ? ', half of them reads' : ''}.`,
  };
}

function planLoad(question: Question, noun: string): Part {
  if (varies(question, 'load'))
    return { yaml: ['perSecond: <load>'], text: `The clients send ${noun} at this rate` };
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
function listMeasures(question: Question): string[] {
  return {
    election: ['election', 'splitVotes'],
    failover: ['leaderless', 'election', 'splitVotes'],
    leaderChanges: ['leaderChanges', 'unavailable'],
    writeLatency: ['writeLatency', 'writeLatencyP99', ...(varies(question, 'load') ? ['throughput'] : [])],
    readLatency: ['readLatency', 'readLatencyP99'],
    throughput: ['throughput', 'writeLatency'],
  }[question.measure];
}
