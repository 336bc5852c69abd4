/** Stores and loads the recordings of real runs that the twins read in the slow suite. */
import { globSync, mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { brotliDecompressSync } from 'node:zlib';
import { compressSampleTrace } from '../../src-main/lab/content/sample.ts';
import { parseScenario } from '../../src-main/scenarios/scenario.ts';
import { migrateTraceFile } from '../../src-main/trace/migrate/migrate-file.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { forgetThisMachine, requireNothingOfThisMachine } from '../golden/forget-machine.ts';
import type { GeneratedRun, Recording, RunId } from './generate-run.ts';

export const STORED_RUNS: readonly RunId[] = [
  { kind: 'process', seed: 6 },
  { kind: 'etcd', seed: 2 },
];

const TRACE = 'run.qlab';
/** The header, which contains the scenario, with the options, the result and the last live snapshot. */
const FACTS = 'run.json';

const getStoredFolder = ({ kind, seed }: RunId): string =>
  path.join(import.meta.dirname, 'stored', `${kind}-${seed}`);

/**
 * Replaces the stored recording of a real run, and returns its folder. Paths become relative to the run's folder.
 *
 * @throws if a file would name this machine
 */
export async function storeRun(run: GeneratedRun): Promise<string> {
  const { files, result, lastSnapshot } = run;
  const { header, options, folder } = run.plan!;
  const traceFile = files.file('qlab');
  await run.database.backup(traceFile);
  const database = openDatabase(traceFile);
  const machine = forgetThisMachine(database);
  database.close();

  const contents = new Map([[TRACE, readFileSync(traceFile)]]);
  const addText = (name: string, text: string): void => {
    const relative = text.replaceAll(files.path, '.');
    requireNothingOfThisMachine(name, relative);
    contents.set(name, Buffer.from(relative));
  };
  addText(FACTS, JSON.stringify({ header: { ...header, machine }, options, result, lastSnapshot }));
  for (const log of globSync('nodes/*.log', { cwd: folder }))
    addText(path.basename(log), readFileSync(path.join(folder, log), 'utf8'));

  const stored = getStoredFolder(run);
  rmSync(stored, { recursive: true, force: true });
  mkdirSync(stored, { recursive: true });
  for (const [name, bytes] of contents)
    writeFileSync(path.join(stored, `${name}.br`), compressSampleTrace(bytes));
  return stored;
}

/** Unpacks a stored recording into a temporary folder, and migrates its trace there if the format has changed. */
export function loadStoredRun(id: RunId, folder: string): Recording {
  const stored = getStoredFolder(id);
  for (const name of readdirSync(stored).filter((file) => file.endsWith('.br')))
    writeFileSync(
      path.join(folder, path.basename(name, '.br')),
      brotliDecompressSync(readFileSync(path.join(stored, name))),
    );
  const traceFile = path.join(folder, TRACE);
  migrateTraceFile(traceFile);
  const { header, options, result, lastSnapshot } = JSON.parse(
    readFileSync(path.join(folder, FACTS), 'utf8'),
  );
  const scenario = parseScenario(FACTS, header.scenario);
  return { traceFile, plan: { scenario, header, options, folder, traceFile }, result, lastSnapshot };
}
