/** Makes the small and the large inputs on which the commands and the views are timed. */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { root } from '../cluster/harness/run-cli.ts';
import { generateLogs } from '../twins/generate-logs.ts';
import { getBuiltCli } from './timed-run.ts';

export const SIZES = ['small', 'large'] as const;
export type Size = (typeof SIZES)[number];

export interface EverydayInputs {
  readonly size: Size;
  readonly scenario: string;
  /** The simulation of `scenario`, with one note. */
  readonly trace: string;
  readonly events: number;
  /** The operations of `trace` in EDN. */
  readonly history: string;
  /** A folder with the logs of three etcd servers. */
  readonly logs: string;
  /** A scenario with many Raft groups. */
  readonly groups: string;
}

const SHAPES = {
  small: { faultsFor: '4s', perSecond: 20, failovers: 2, linesBetween: 5, ranges: 10 },
  large: { faultsFor: '60s', perSecond: 300, failovers: 200, linesBetween: 50, ranges: 1_000 },
};
/** Gives a cluster of three servers. */
const LOGS_SEED = 7;

/** Runs the built command, with its data folder inside `folder`. Throws unless it exits with 0. */
export function runBuiltLab(folder: string, ...args: string[]): void {
  const env = { ...process.env, QUORUM_LAB_HOME: path.join(folder, 'home') };
  execFileSync(process.execPath, [getBuiltCli(root), ...args], { env, stdio: 'pipe' });
}

export function createEverydayInputs(parent: string, size: Size): EverydayInputs {
  const folder = path.join(parent, size);
  const [scenario, trace, history, logs] = ['faults.yaml', 'run.qlab', 'history.edn', 'logs'].map((name) =>
    path.join(folder, name),
  );
  const { faultsFor, perSecond, failovers, linesBetween, ranges } = SHAPES[size];
  const groups = path.join(folder, 'ranges.yaml');
  mkdirSync(logs, { recursive: true });
  writeFileSync(
    scenario,
    `format: quorum-lab/scenario
version: 1
title: Random faults
cluster: { nodes: 5, profile: raft-paper }
workload: { clients: 16, perSecond: ${perSecond}, readRatio: 0.3 }
steps:
  - { after: 1s, kill: leader }
  - { after: 1s, restart: killed }
  - nemesis: { for: ${faultsFor} }
  - heal: all
  - { after: 2s, end: run }
expect: [{ acknowledgedWritesLost: 0 }]
`,
  );
  writeFileSync(
    groups,
    `format: quorum-lab/scenario
version: 1
title: Many ranges
cluster: { nodes: 9, groups: ${ranges}, replicas: 3, profile: cockroachdb }
workload: { clients: 16, perSecond: ${perSecond} }
steps: [{ after: 2s, kill: n1 }, { after: 12s, end: run }]
`,
  );
  runBuiltLab(parent, 'run', scenario, '--engine', 'simulation', '--seed', '3', '--trace', trace);
  runBuiltLab(parent, 'trace', 'export', trace, '--format', 'jepsen', '--out', history);
  for (const [name, text] of generateLogs(LOGS_SEED, failovers))
    writeFileSync(path.join(logs, `${name}.log`), addRoutineLines(text, linesBetween));
  const database = openDatabase(trace);
  database.exec(
    `INSERT INTO bookmark (id, at_ns, title, note, created_at) VALUES ('b1', 1e9, 'Start', '', '2026-01-01T00:00:00.000Z')`,
  );
  const events = database.prepare('SELECT events FROM run').pluck().get() as number;
  database.close();
  return { size, scenario, trace, events, history, logs, groups };
}

/** Most lines of a real log say nothing about Raft. */
function addRoutineLines(text: string, count: number): string {
  return text.replaceAll(/^.+\n/gm, (line) => {
    const { ts } = JSON.parse(line);
    const routine = {
      level: 'info',
      ts,
      caller: 'mvcc/index.go:214',
      msg: 'compact tree index',
      revision: 9,
    };
    return line + `${JSON.stringify(routine)}\n`.repeat(count);
  });
}

export function formatSeconds(ms: number | undefined): string {
  if (ms === undefined) return '';
  return ms < 50 ? '< 0.1' : (ms / 1_000).toFixed(ms < 9_950 ? 1 : 0);
}
