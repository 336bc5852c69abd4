/** Writes the store of a Jepsen test of etcd 3.3, whose timestamps have no time zone, and diagnoses it. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import type { ExchangeFolder } from '../exchange/exchange-helpers.ts';

export const NODES = ['elm', 'fir', 'oak'] as const;
type Node = (typeof NODES)[number];
/** Times are seconds on the history's clock. */
export type Line = readonly [second: number, node: Node, message: string];
export type Fault = readonly [from: number, to: number, result: string];

export interface JepsenTest {
  readonly lines: readonly Line[];
  readonly faults: readonly Fault[];
  readonly seconds?: number;
  /** The offsets from UTC in minutes, of the control node and of each server. */
  readonly controlZone?: number;
  readonly serverZones?: readonly number[];
  /** True if the name of the folder gives the start of the test, and with it the zone of the control node. */
  readonly isDated?: boolean;
}

/** The history's clock starts ten seconds before midnight UTC. */
export const ORIGIN_MS = Date.UTC(2026, 11, 31, 23, 59, 50);
const IDS: Readonly<Record<Node, string>> = { elm: 'e1', fir: 'f2', oak: 'a3' };

export function elect(second: number, winner: Node, term: number, voters: readonly Node[]): Line[] {
  const follow = (node: Node): string =>
    `raft: raft.node: ${IDS[node]} elected leader ${IDS[winner]} at term ${term}`;
  return [
    ...campaign(second, winner, term),
    [second + 0.01, winner, `raft: ${IDS[winner]} became leader at term ${term}`],
    [second + 0.01, winner, follow(winner)],
    ...voters.flatMap((node): Line[] => [
      [second + 0.005, node, `raft: ${IDS[node]} became follower at term ${term}`],
      [second + 0.02, node, follow(node)],
    ]),
  ];
}

export function campaign(second: number, node: Node, term: number): Line[] {
  return [
    [second, node, `raft: ${IDS[node]} is starting a new election at term ${term - 1}`],
    [second, node, `raft: ${IDS[node]} became candidate at term ${term}`],
  ];
}

/** The servers start during the setup, and elect elm. */
export const SETUP: readonly Line[] = [
  ...NODES.flatMap((node): Line[] => [
    [-8, node, 'etcdmain: etcd Version: 3.3.27'],
    [-7.9, node, `etcdserver: name = ${node}`],
    [-7.8, node, `etcdserver: starting member ${IDS[node]} in cluster c0ffee`],
    [-7.7, node, `raft: ${IDS[node]} became follower at term 1`],
  ]),
  ...elect(-6, 'elm', 2, ['fir', 'oak']),
];

/** Returns the senders that each node blocks while one is isolated. */
export function formatGrudge(isolated: Node, formatNode = (node: Node): string => `"${node}"`): string {
  const others = NODES.filter((node) => node !== isolated).map(formatNode);
  const own = formatNode(isolated);
  return `{${own} #{${others.join(' ')}}, ${others.map((node) => `${node} #{${own}}`).join(', ')}}`;
}

export const isolate = (node: Node): string => `[:isolated ${formatGrudge(node)}]`;

function formatLocalTime(second: number, zone: number): string {
  return new Date(ORIGIN_MS + Math.round(second * 1e3) + zone * 60e3)
    .toISOString()
    .replace('T', ' ')
    .slice(0, -1);
}

/** Returns the text of each file, by its path. */
export function writeStore(test: JepsenTest): Record<string, string> {
  const { lines, faults, seconds = 40, controlZone = 0, serverZones = [] } = test;
  const ops = [
    ...[0.5, seconds].flatMap((at) => [
      [at, '0 :invoke :write 1'] as const,
      [at + 0.1, '0 :ok :write 1'] as const,
    ]),
    ...faults.flatMap(([from, to, result]) => [
      [from, ':nemesis :info :start nil'] as const,
      [from + 0.01, `:nemesis :info :start ${result}`] as const,
      [to, ':nemesis :info :stop nil'] as const,
      [to + 0.01, ':nemesis :info :stop :done'] as const,
    ]),
  ].sort(([a], [b]) => a - b);
  const toEdn = ([second, op]: (typeof ops)[number]): string =>
    op.replace(
      /^(\S+) (\S+) (\S+) (.*)/,
      `{:process $1, :type $2, :f $3, :value $4, :time ${Math.round(second * 1e9)}}\n`,
    );
  const say = (second: number, message: string): string =>
    `${formatLocalTime(second, controlZone).replace('.', ',')}{GMT}\tINFO\t[jepsen test runner] jepsen.core: ${message}\n`;
  const writeLog = (node: Node, zone: number): string =>
    lines
      .filter(([, writer]) => writer === node)
      .toSorted(([a], [b]) => a - b)
      .map(([second, , message]) => `${formatLocalTime(second, zone)}000 I | ${message}\n`)
      .join('');
  const folder = test.isDated ? '20261231T235930.000Z' : 'latest';
  return {
    [`${folder}/history.edn`]: ops.map(toEdn).join(''),
    [`${folder}/jepsen.log`]: say(-20, 'Running test') + say(0, 'Relative time begins now'),
    ...Object.fromEntries(
      NODES.map((node, at) => [`${folder}/${node}/etcd.log`, writeLog(node, serverZones[at] ?? 0)]),
    ),
  };
}

export async function diagnoseStore(
  folder: ExchangeFolder,
  files: Readonly<Record<string, string | Buffer>>,
) {
  const root = folder.file('store');
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), text);
  }
  const { out, notes = [] } = await folder.imported(root);
  const trace = openTrace(out);
  try {
    const summary = await loadSummary(async (name, params) => trace.query(name, params), null);
    return { ...summary, notes, info: trace.query('info', {}) };
  } finally {
    trace.close();
  }
}
