/** Generates the runs on which twins are compared. A run is named by its kind and its seed, such as `simulation:7`. */
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { resolveClusterSetup } from '../../src-main/scenarios/cluster-setup.ts';
import type { ScenarioResult } from '../../src-main/scenarios/evaluate-scenario.ts';
import { createRunHeader } from '../../src-main/scenarios/header.ts';
import { runScenario, type ScenarioRunOptions } from '../../src-main/scenarios/run-scenario.ts';
import { runSimulatedScenario } from '../../src-main/scenarios/run-simulated.ts';
import { loadBuiltInScenario, parseScenario } from '../../src-main/scenarios/scenario.ts';
import { findRunSystem } from '../../src-main/scenarios/system-setup.ts';
import type { LiveSnapshot } from '../../src-main/trace/model/state/live-snapshot.ts';
import type { TraceInfo } from '../../src-main/trace/model/queries/queries.ts';
import { openTrace, type TraceHandle } from '../../src-main/trace/reader/open.ts';
import { openDatabase, type SqliteDatabase } from '../../src-main/trace/sqlite.ts';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';
import { generateLogs } from './generate-logs.ts';
import {
  generateEtcdScenario,
  generateGroupScenario,
  generateScenario,
  pickBugScenario,
} from './generate-scenario.ts';
import { loadStoredRun } from './stored-runs.ts';

/** The lab's nodes in the simulation (with one Raft group or many) or on real processes, real etcd servers, or imported server logs. */
export const RUN_KINDS = ['simulation', 'groups', 'process', 'etcd', 'logs'] as const;
export type RunKind = (typeof RUN_KINDS)[number];

export interface RunId {
  readonly kind: RunKind;
  readonly seed: number;
  /** The name of a shipped scenario, which replaces the generated one. */
  readonly scenario?: string;
  /** Set to read the stored recording of a real run, instead of starting a cluster. */
  readonly isStored?: true;
}

export interface Recording {
  readonly traceFile: string;
  /** How the run was started. Its `folder` keeps the disks and logs of real members. Absent for imported logs. */
  readonly plan?: ScenarioRunOptions;
  /** What `quorum-lab run` prints. Absent for imported logs. */
  readonly result?: ScenarioResult;
  /** The last snapshot that the window was sent while the run was live. Absent unless the members were real. */
  readonly lastSnapshot?: LiveSnapshot;
}

export interface GeneratedRun extends RunId, Recording {
  readonly trace: TraceHandle;
  /** A read-only connection to the trace. */
  readonly database: SqliteDatabase;
  readonly info: TraceInfo;
  /** A temporary folder that exports and imports traces. It is deleted with the run. */
  readonly files: ExchangeFolder;
}

/** Generates a run, passes it to `use`, and deletes it unless `isKept` returns true for the result. */
export async function withGeneratedRun<T>(
  id: RunId,
  use: (run: GeneratedRun) => Promise<T>,
  isKept: (result: T) => boolean = () => false,
): Promise<T> {
  const files = new ExchangeFolder();
  let result: T | undefined;
  try {
    const recording = id.isStored
      ? loadStoredRun(id, files.path)
      : id.kind === 'logs'
        ? await importLogs(id.seed, files)
        : await record(id, files);
    const trace = openTrace(recording.traceFile);
    const database = openDatabase(recording.traceFile, { readonly: true });
    try {
      result = await use({ ...id, ...recording, trace, database, info: trace.query('info', {}), files });
      return result;
    } finally {
      database.close();
      trace.close();
    }
  } finally {
    if (result === undefined || !isKept(result)) files.remove();
  }
}

const OWN_GENERATORS: Partial<Record<RunKind, (seed: number) => string>> = {
  etcd: generateEtcdScenario,
  groups: generateGroupScenario,
};

async function record({ kind, seed, scenario: name }: RunId, files: ExchangeFolder): Promise<Recording> {
  const generate = OWN_GENERATORS[kind];
  const shipped = name
    ? { text: loadBuiltInScenario(name).text, protocol: undefined }
    : generate
      ? undefined
      : pickBugScenario(seed);
  const text = shipped?.text ?? (generate ?? generateScenario)(seed);
  const scenario = parseScenario(files.write('yaml', text), text);
  const { system, protocol, profile, options } = resolveClusterSetup(scenario, {
    protocol: shipped?.protocol,
  });
  const { title, bug, cluster } = scenario;
  const header = createRunHeader({
    title,
    protocol,
    profile,
    options,
    seed,
    bug,
    nodes: cluster.nodes,
    system: await findRunSystem(system),
    scenario: text,
  });
  const [folder, traceFile] = [path.join(files.path, 'run'), path.join(files.path, 'run.qlab')];
  const plan = { scenario, header, options, bug, folder, traceFile };
  let lastSnapshot: LiveSnapshot | undefined;
  const result =
    kind === 'simulation' || kind === 'groups'
      ? await runSimulatedScenario(plan)
      : await runScenario({ ...plan, onSnapshot: (snapshot) => (lastSnapshot = snapshot) });
  return { traceFile, plan, result, lastSnapshot };
}

async function importLogs(seed: number, files: ExchangeFolder): Promise<Recording> {
  const folder = path.join(files.path, 'logs');
  mkdirSync(folder);
  for (const [name, text] of generateLogs(seed)) writeFileSync(path.join(folder, `${name}.log`), text);
  return { traceFile: (await files.imported(folder, 'server-logs')).out };
}
