/** Writes the YAML of a reproduction. */
import type { NodeId } from '../../consensus/replica.ts';
import type { ReproducedSettings } from '../../formats/model/reproduction.ts';
import { replaceUnprintable } from '../../text/replace-unprintable.ts';
import type { PlannedFault } from './cause-faults.ts';
import type { Notes } from './cluster-settings.ts';
import type { OtherOptions } from './other-options.ts';

/** A fault on a node of the scenario, in whole milliseconds from the start of the first fault. */
export interface TimedFault {
  readonly type: PlannedFault['type'];
  readonly node: NodeId;
  readonly atMs: number;
  readonly forMs: number;
  readonly writeMs: number;
  /** True for a fault that never ends. */
  readonly isLasting: boolean;
}

interface ScenarioOutline extends Omit<Notes, 'caveats'> {
  readonly title: string;
  readonly size: number;
  readonly profile: string;
  readonly settings: ReproducedSettings;
  readonly otherOptions: OtherOptions;
  readonly leader: NodeId;
  readonly faults: readonly TimedFault[];
}

export const WORKLOAD = { clients: 4, perSecond: 20 } as const;
const TITLE_LENGTH_MAX = 100;

export function formatScenario(outline: ScenarioOutline): string {
  const { title, size, profile, settings, leader, faults, model, assumptions } = outline;
  const { electionTimeoutMs, heartbeatMs, preVote } = settings;
  const actions = faults.flatMap(listActions).sort(([a], [b]) => a - b);
  // A transfer is no fault, so it would not start the measured time.
  if (actions[0]?.[1].startsWith('transfer')) actions.unshift([actions[0][0], 'measure: start']);
  // Long enough for every timer to expire twice, and for the last slow write to end.
  const quietMs = Math.max(2 * electionTimeoutMs.max, 2_000);
  // A real fault is not aligned with the leader's heartbeats and quorum checks.
  const spreadMs = Math.round(electionTimeoutMs.max / 2);
  const lastMs = quietMs + Math.max(...faults.map(({ writeMs }) => writeMs));
  return [
    'format: quorum-lab/scenario',
    'version: 1',
    `title: ${JSON.stringify(toOneLine([...title].slice(0, TITLE_LENGTH_MAX).join('')))}`,
    'description: |-',
    '  A model of an incident in server logs:',
    ...model.map((one) => `  - ${toOneLine(one)}`),
    '  It assumes:',
    ...assumptions.map((one) => `  - ${toOneLine(one)}`),
    '',
    'cluster:',
    `  nodes: ${size}`,
    `  profile: ${profile}`,
    '  awaitLeader: false',
    '  options:',
    `    electionTimeoutMs: { min: ${electionTimeoutMs.min}, max: ${electionTimeoutMs.max} }`,
    `    heartbeatMs: ${heartbeatMs}`,
    `    preVote: ${preVote}`,
    ...Object.entries(outline.otherOptions).map(([name, value]) => `    ${name}: ${value}`),
    '',
    `workload: { clients: ${WORKLOAD.clients}, perSecond: ${WORKLOAD.perSecond} }`,
    '',
    'steps:',
    `  # ${leader} becomes the first leader.`,
    `  - { campaign: ${leader}, if: no leader, system: lab }`,
    '  - { wait: a leader }',
    `  - { transfer: ${leader} }`,
    '  # The incident. No step waits for an election, because another setting may prevent it.',
    ...actions.map(([atMs, action], at) => {
      if (at === 0) return `  - { after: ${quietMs - spreadMs}ms to ${quietMs + spreadMs}ms, ${action} }`;
      const afterMs = atMs - (actions[at - 1]?.[0] ?? 0);
      return `  - { ${afterMs > 0 ? `after: ${afterMs}ms, ` : ''}${action} }`;
    }),
    `  - { after: ${lastMs}ms, wait: a leader, within: 30m }`,
    '  - { end: run }',
    '',
    'expect:',
    '  - acknowledgedWritesLost: 0',
    '',
  ].join('\n');
}

/** Returns the steps that start and end a fault, each with its time. */
function listActions(
  { type, node, atMs, forMs, writeMs, isLasting }: TimedFault,
  at: number,
): [number, string][] {
  const during = (start: string, end: string): [number, string][] => [
    [atMs, start],
    [atMs + forMs, isLasting ? `say: The fault of ${node} continues` : end],
  ];
  const name = `fault-${at + 1}`;
  switch (type) {
    case 'transfer':
      return [[atMs, `transfer: ${node}`]];
    case 'kill':
    case 'stop':
      return during(`${type}: ${node}`, `restart: ${node}`);
    case 'pause':
      return during(`pause: ${node}`, `resume: ${node}`);
    case 'isolate':
      return during(`partition: { isolate: ${node} }, as: ${name}`, `heal: ${name}`);
    case 'slow-disk':
      return during(`slowDisk: { node: ${node}, write: ${writeMs}ms }, as: ${name}`, `heal: ${name}`);
  }
}

/** A server's name must not end a line of the description, or contain a character that YAML forbids. */
function toOneLine(text: string): string {
  return replaceUnprintable(text).replaceAll(/[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\ufeff\ufffe\uffff]/gu, '\ufffd');
}
