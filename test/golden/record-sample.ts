/** Records the runs in `resources/samples` on real processes, and packs them for shipping. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import {
  compressSampleTrace,
  getSamplesFolder,
  listPackedSamples,
} from '../../src-main/lab/content/sample.ts';
import { openDatabase, type SqliteDatabase } from '../../src-main/trace/sqlite.ts';
import { forgetThisMachine } from './forget-machine.ts';

const root = path.resolve(import.meta.dirname, '../..');
const PACKED_BYTES_MAX = 400_000;

interface Recording<T> {
  readonly runId: string;
  /** The result of `prepare`. */
  readonly story: T;
  /** Replaces the shipped recording of the same name. */
  ship(): void;
}

/**
 * Runs the scenario `resources/samples/<name>.yaml`.
 *
 * @param prepare Reads or changes the trace before it is packed. It throws to reject the recording.
 */
export function recordSample<T>(name: string, prepare: (database: SqliteDatabase) => T): Recording<T> {
  const scenario = path.join(getSamplesFolder(), `${name}.yaml`);
  return packSample(name, (trace) => ['run', scenario, '--trace', trace], prepare);
}

/** Like {@link recordSample}, but `argumentsFor` returns the command line that writes the trace. */
export function packSample<T>(
  name: string,
  argumentsFor: (trace: string) => string[],
  prepare: (database: SqliteDatabase) => T,
): Recording<T> {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-sample-'));
  try {
    const trace = path.join(folder, 'sample.qlab');
    record(argumentsFor(trace), path.join(folder, 'home'));
    const database = openDatabase(trace);
    const story = prepare(database);
    const runId = database.prepare('SELECT run_id FROM run').pluck().get() as string;
    forgetThisMachine(database);
    database.close();
    const packed = compressSampleTrace(readFileSync(trace));
    if (packed.length > PACKED_BYTES_MAX) throw new Error(`The sample is too large: ${packed.length} bytes.`);
    return { runId, story, ship: () => ship(name, runId, packed) };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

function ship(name: string, runId: string, packed: Buffer): void {
  for (const old of listPackedSamples()) if (old.name === name) rmSync(old.file);
  const file = `${name}.${runId}.qlab.br`;
  writeFileSync(path.join(getSamplesFolder(), file), packed);
  console.log(`resources/samples/${file}  ${(packed.length / 1000).toFixed(0)} KB`);
}

function record(args: readonly string[], home: string): void {
  const command = ['src-main/cli/main.ts', ...args];
  const { status } = spawnSync(process.execPath, command, {
    cwd: root,
    env: { ...process.env, QUORUM_LAB_HOME: home },
    stdio: 'inherit',
  });
  if (status !== 0)
    throw new Error('The command failed, or the run did not meet its scenario’s expectations.');
}
