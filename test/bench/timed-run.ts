/** Times `quorum-lab run` from outside, so that it works for the build of any checkout. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect } from 'vitest';
import { interpolateMedian } from '../../src-main/runtime/quantile.ts';
import { createScratchFolder } from '../../src-main/runtime/scratch.ts';
import { RUN_FOLDERS } from '../../src-main/trace/run-files.ts';
import { SpoolReader } from '../../src-main/trace/spool/reader.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import { spoolFileName } from '../../src-main/trace/trace-messages.ts';

export interface TimedRun {
  /** From the step `end: run` to the last byte of standard output. */
  waitMs: number;
  events: number;
  /** From the first acknowledged write to the last. */
  writesPerSecond: number;
}

export const BUSY_LEADER_CRASH: string = path.join(import.meta.dirname, 'busy-leader-crash.yaml');

export const getBuiltCli = (checkout: string): string => path.resolve(checkout, 'out/main/cli.js');

/** Writes a scenario with the cluster and the load of `bench throughput --clients 64`, and returns its file. */
export function writeLoadScenario(folder: string, seconds: number): string {
  const file = path.join(folder, 'load.yaml');
  writeFileSync(
    file,
    `format: quorum-lab/scenario
version: 1
title: Full speed
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 64, keys: 1000, valueBytes: 128 }
steps: [{ after: ${seconds}s, end: run }]
expect: [{ acknowledgedWritesLost: 0 }]
`,
  );
  return file;
}

export async function timeRun(checkout: string, scenario: string): Promise<TimedRun> {
  const { folder, remove } = createScratchFolder('bench');
  try {
    const child = spawn(process.execPath, [getBuiltCli(checkout), 'run', scenario], {
      env: { ...process.env, QUORUM_LAB_HOME: folder, QUORUM_LAB_CHILDREN: undefined },
    });
    let originNs: bigint | undefined;
    let printedNs = 0n;
    let output = '';
    child.stderr.on('data', (text) => {
      output += text;
      originNs ??= readOriginNs(folder);
    });
    child.stdout.on('data', (text) => {
      output += text;
      printedNs = process.hrtime.bigint();
    });
    expect(await once(child, 'close'), output).toEqual([0, null]);
    const trace = openDatabase(findRunFile(folder, 'run.qlab')!, { readonly: true });
    const read = (sql: string): number => trace.prepare(sql).pluck().get() as number;
    const endNs = read(
      `SELECT at_ns FROM event WHERE kind = 'operator' AND body ->> '$.command.kind' = 'end'`,
    );
    const events = read('SELECT events FROM run');
    const writesPerSecond = read(
      `SELECT count(*) * 1e9 / (max(completed_ns) - min(completed_ns)) FROM operation WHERE outcome = 'ok'`,
    );
    trace.close();
    return { waitMs: (Number(printedNs - originNs!) - endNs) / 1e6, events, writesPerSecond };
  } finally {
    remove();
  }
}

function findRunFile(home: string, ...names: string[]): string | undefined {
  const [file] = globSync(['runs', '*', ...names].join('/'), { cwd: home });
  return file && path.join(home, file);
}

/** Returns the start of the run on the machine's monotonic clock. Only the spools record it. */
function readOriginNs(folder: string): bigint | undefined {
  const file = findRunFile(folder, RUN_FOLDERS.spool, spoolFileName('lab', 1));
  if (file === undefined) return undefined;
  const spool = new SpoolReader(file);
  spool.read();
  spool.close();
  return spool.header?.originNs;
}

/** Formats the median and the range. */
export function describeRatios(ratios: readonly number[]): string {
  return `${interpolateMedian(ratios)!.toFixed(2)} (${Math.min(...ratios).toFixed(2)} to ${Math.max(...ratios).toFixed(2)})`;
}
