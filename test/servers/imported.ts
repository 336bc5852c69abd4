/** Runs `quorum-lab trace import` on server logs and reports the result. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { createLeaderLossQuery } from '../../src-main/trace/wording/describe-leader-loss.ts';
import { describeLeaderLoss } from '../support/leader-loss.ts';
import { openTrace } from '../../src-main/trace/reader/open.ts';
import type { ReportedLeader } from './cluster.ts';

const LAB = path.resolve(import.meta.dirname, '../../src-main/cli/main.ts');
const LOOK_MS = 50;

export interface ImportResult {
  readonly leaders: readonly ReportedLeader[];
  /** The cause that the window shows for each lost leader, by that leader's term. */
  readonly causes: ReadonlyMap<number, string>;
  /** The type and target of each fault, such as `crash alpha`. */
  readonly faults: readonly string[];
  readonly notes: readonly string[];
  readonly tookMs: number;
  /** The sum of the peak memory use of the import's processes. */
  readonly peakMib: number;
  /** The number of progress lines printed. */
  readonly told: number;
}

/** Imports the logs. Rejects with the command's error output if the import fails. */
export async function importLogs(logs: readonly string[], out: string): Promise<ImportResult> {
  const startedMs = performance.now();
  const args = [LAB, 'trace', 'import', ...logs, '--out', out, '--force', '--json', '--verbose'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe'] });
  const said = { out: '', error: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => (said.out += text));
  child.stderr.setEncoding('utf8').on('data', (text: string) => (said.error += text));
  const peaks = new Map<number, number>();
  const timer = setInterval(() => notePeaks(child.pid, peaks), LOOK_MS);
  const code = await new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('close', resolve);
  });
  clearInterval(timer);
  if (code !== 0) throw new Error(said.error.trim());
  const { notes = [] } = JSON.parse(said.out) as { notes?: string[] };
  return {
    ...readRun(out),
    notes,
    tookMs: performance.now() - startedMs,
    peakMib: [...peaks.values()].reduce((sum, kib) => sum + kib, 0) / 1024,
    told: said.error.split('\n').filter((line) => / \d+%$/.test(line)).length,
  };
}

function readRun(file: string): Pick<ImportResult, 'leaders' | 'causes' | 'faults'> {
  const trace = openTrace(file);
  try {
    const { elections } = trace.query('elections', {});
    const { durationNs } = trace.query('info', {});
    const causes = new Map<number, string>();
    for (const [at, lost] of elections.entries()) {
      const next = elections[at + 1];
      if (next === undefined) break;
      const events = trace
        .query('events', createLeaderLossQuery(lost, durationNs))
        .events.map(({ event }) => event);
      causes.set(
        lost.term,
        describeLeaderLoss(next, lost.term, events, (ns) => `${(ns / 1e9).toFixed(1)} s`),
      );
    }
    return {
      leaders: elections.map(({ leader, term }) => ({ leader, term })),
      causes,
      faults: trace.query('faults', {}).faults.map(({ type, targets }) => `${type} ${targets.join()}`),
    };
  } finally {
    trace.close();
  }
}

/** Records the peak memory use of a process and its descendants. */
function notePeaks(pid: number | undefined, peaks: Map<number, number>): void {
  if (pid === undefined) return;
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    // A process that has exited no longer reports its memory.
    const kib = Number(/^VmHWM:\s+(\d+) kB/m.exec(status)?.[1] ?? 0);
    peaks.set(pid, Math.max(kib, peaks.get(pid) ?? 0));
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, 'latin1');
    for (const child of children.split(' ')) if (child !== '') notePeaks(Number(child), peaks);
  } catch {
    // The process has just exited.
  }
}
