/** Writes the experiment that compares changed rules with the standard ones. */
import {
  CHANGEABLE_RULES,
  type ChangeableRuleName,
  type ChangedRules,
} from '../../consensus/changed-rules/catalog.ts';
import type { ProtocolId } from '../../consensus/protocols.ts';
import { formatList } from '../../text/words.ts';
import { formatParameterValue } from '../model/grid-point-names.ts';
import type { QuestionFile } from './write-question-file.ts';

/** Lines of YAML, and the sentences that describe them. */
type Part = Readonly<Partial<Record<'description' | 'cluster' | 'steps', readonly string[]>>>;

interface Comparison {
  readonly noun: string;
  readonly parts: readonly Part[];
  readonly settings: readonly string[];
}

/** The election rules that compare logs or ballots. They need writes to matter, and can refuse every leader. */
const LOG_RULES: readonly ChangeableRuleName[] = ['vote', 'promise', 'adopt'];
const ELECTION_RULES: readonly ChangeableRuleName[] = [
  ...LOG_RULES,
  'votesNeeded',
  'promisesNeeded',
  'timeout',
];

/** Uneven delays would break the ties of a timeout without randomness, and so hide its flaw. */
const EVEN_NETWORK: Part = {
  description: ['A round trip between nodes takes 50 to 54 ms.'],
  steps: ['delay: { on: all, by: { uniform: { min: 25ms, max: 27ms } } }'],
};
/** A timeout that prevents every election gives a lower bound only if there was a leader to replace. */
const LATE_TIMEOUT: Part = {
  description: ['The timeout rule takes effect after the first election.'],
  steps: ['options: { rules: { timeout: <rule.timeout> } }'],
};
const CRASH: Part = {
  description: ['The first leader is killed, and the trial waits up to 3 s for the next one.'],
  steps: ['{ after: 500ms to 575ms, kill: n1 }', '{ wait: leader elected, within: 3s }', 'end: run'],
};
/** This trial does not wait for a leader, so that it also measures the clients' wait if there never was one. */
const CRASH_UNDER_LOAD: Part = {
  description: [
    'The clients send 20 writes per second.',
    'The first leader is killed after n4 and n5 have missed its last writes, and the trial ends 2 s later.',
  ],
  steps: [
    'workload: { perSecond: 20 }',
    '{ after: 500ms, partition: { links: [n1>n4, n1>n5] } }',
    '{ after: 100ms, kill: n1 }',
    '{ after: 2s, end: run }',
  ],
};

/**
 * Compares the time of an election if one of the rules is about elections, and otherwise the write latency.
 *
 * @param rules At least one rule. The file is validated when it is stored, like any other.
 */
export function writeRulesExperiment(
  protocol: ProtocolId,
  rules: ChangedRules,
): Pick<QuestionFile, 'file' | 'text' | 'figure'> {
  const names = Object.keys(rules) as ChangeableRuleName[];
  const isOfElections = protocol !== 'basic-paxos' && names.some((name) => ELECTION_RULES.includes(name));
  const { noun, parts, settings } = isOfElections ? planElections(names) : planWrites(protocol);
  const subject = `${formatList(names)} ${names.length > 1 ? 'rules' : 'rule'}`;
  const initial = names.filter((name) => name !== 'timeout').map((name) => `${name}: <rule.${name}>`);
  const listLines = (field: keyof Part, prefix: string): string[] =>
    parts.flatMap((part) => part[field] ?? []).map((line) => prefix + line);
  // A JSON string is also a YAML string.
  const listRules = (read: (name: ChangeableRuleName) => string | undefined): string[] =>
    names.map((name) => `      ${name}: ${JSON.stringify(read(name))}`);
  const lines = [
    'format: quorum-lab/experiment',
    'version: 1',
    `title: ${noun} of ${formatParameterValue('protocol', protocol)} with ${names.length > 1 ? 'changed rules' : `a changed ${subject}`}`,
    'description: >-',
    ...listLines('description', '  '),
    '',
    'scenario:',
    '  cluster:',
    '    nodes: 5',
    `    protocol: ${protocol}`,
    '    profile: raft-paper',
    '    awaitLeader: false',
    ...(initial.length > 0 ? [`    options: { rules: { ${initial.join(', ')} } }`] : []),
    ...listLines('cluster', '    '),
    '  steps:',
    ...listLines('steps', '    - '),
    '',
    'grid:',
    '  rule:',
    '    standard:',
    ...listRules((name) => CHANGEABLE_RULES[name].standard),
    '    changed:',
    ...listRules((name) => rules[name]),
    'traces: none',
    ...settings,
  ];
  return {
    file: `changed ${subject}.yaml`,
    text: `${lines.join('\n')}\n`,
    figure: isOfElections ? { chart: 'cdf' } : { chart: 'parameter', x: 'rule' },
  };
}

function planElections(names: readonly ChangeableRuleName[]): Comparison {
  const hasTimeout = names.includes('timeout');
  const hasWrites = names.some((name) => LOG_RULES.includes(name));
  const parts = [
    {
      description: [
        'The cluster has five nodes, election timeouts of 150 to 300 ms and a heartbeat every 75 ms.',
      ],
    },
    hasTimeout ? EVEN_NETWORK : placeOnLine(25),
    { steps: ['campaign: n1', 'wait: 300ms'] },
    hasTimeout ? LATE_TIMEOUT : {},
    hasWrites ? CRASH_UNDER_LOAD : CRASH,
  ];
  const measures = ['election', 'splitVotes', 'leaderChanges', ...(hasWrites ? ['downtime'] : [])];
  return {
    noun: 'Election time',
    parts,
    settings: ['trials: 100', 'quantiles: [50, 90]', `measures: [${measures.join(', ')}]`],
  };
}

function planWrites(protocol: ProtocolId): Comparison {
  return {
    noun: 'Write latency',
    parts: [
      { description: ['The cluster has five nodes.'] },
      placeOnLine(10),
      { steps: protocol === 'basic-paxos' ? [] : ['campaign: n1'] },
      {
        description: ['One client next to n1 sends it one write after another for 2 s.'],
        steps: ['{ after: 500ms, workload: { clients: 1 } }', '{ after: 2s, end: run }'],
      },
    ],
    settings: ['trials: 10', 'quantiles: [50]', 'measures: [writeLatency, writeLatencyP99, throughput]'],
  };
}

/** Puts the nodes at different distances, so that each size of a quorum takes another time. */
function placeOnLine(stepMs: number): Part {
  const zones = ['a', 'b', 'c', 'd', 'e'];
  const roundTrips = zones.slice(0, -1).map((zone, at) => {
    const others = zones.slice(at + 1).map((other, gap) => `${other}: ${(gap + 1) * stepMs}ms`);
    return `    ${zone}: { ${others.join(', ')} }`;
  });
  return {
    description: [
      `The nodes lie on a line from n1 to n5, with a round trip of ${stepMs} ms between neighbours.`,
    ],
    cluster: [
      'zones:',
      '  nodes: { a: 1, b: 1, c: 1, d: 1, e: 1 }',
      '  clients: a',
      '  roundTrips:',
      ...roundTrips,
    ],
  };
}
