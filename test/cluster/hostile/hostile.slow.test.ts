import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { sized } from '../../support/full-size.ts';
import { getTraceOpenLimits } from '../../../src-main/trace-tasks/reader-process.ts';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';
import type { QueryName } from '../../../src-main/trace/model/queries/queries.ts';
import { BAD_TRACES, badTraces, ENDLESS, OPEN_MS_MAX, type BadTrace } from './bad-traces.ts';
import { writeGoodTrace } from './good-trace.ts';

const AT_ONCE = 2;
/** A normal test run tries only every Nth bad trace. `npm run campaign -- kills` tries all of them. */
const ONE_OF = sized(4, 1);
/**
 * How late the watchdog may notice an exceeded deadline: one polling interval, plus the 10 ms resolution of
 * CPU time.
 */
const LOOKS_MS = 100;
const RSS_KIB_MAX = 256 * 1024;

let folder: string;
let lab: AppBackend;
let good: string;
let goodRun: string;
let goodState: unknown;
let peaks: PeakMemory;

beforeAll(async () => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-hostile-'));
  process.env['QUORUM_LAB_HOME'] = path.join(folder, 'home');
  good = await writeGoodTrace(folder);
  lab = createAppBackend({ kind: 'browser', log: () => undefined });
  peaks = new PeakMemory();
  goodRun = await lab.openFile(good);
  goodState = await ask(goodRun, 'stateAt', { atNs: 800e6 });
});

afterAll(async () => {
  peaks.stop();
  await lab.close();
  delete process.env['QUORUM_LAB_HOME'];
  rmSync(folder, { recursive: true, force: true });
});

function ask(runId: string, query: QueryName, params: object): Promise<unknown> {
  return lab.call('query', { runId, query, params });
}

/** The queries that the views send when they open. */
const QUESTIONS: readonly [QueryName, object][] = [
  ['info', {}],
  ['totals', {}],
  ['stateAt', { atNs: 800e6 }],
  ['lanes', { fromNs: 0, toNs: 2e9 }],
  ['messages', { fromNs: 0, toNs: 2e9, limit: 1_000, heartbeats: true }],
  ['events', { fromNs: 0, toNs: 2e9, limit: 500 }],
  ['events', { fromNs: 0, toNs: 2e9, limit: 100, filter: { text: 'leader' } }],
  ['elections', {}],
  ['faults', {}],
  ['operations', { fromNs: 0, toNs: 2e9, limit: 100 }],
  ['operationBuckets', { fromNs: 0, toNs: 2e9, buckets: 100 }],
  ['commits', { fromNs: 0, toNs: 2e9, buckets: 100 }],
  ['marks', { fromNs: 0, toNs: 2e9, buckets: 100 }],
  ['density', { fromNs: 0, toNs: 2e9, buckets: 500 }],
  ['logs', { atNs: 800e6, count: 50 }],
  ['step', { atNs: 800e6, direction: 'next', kind: 'event' }],
  ['step', { atNs: 800e6, direction: 'previous', kind: 'term' }],
  ['chain', { id: 'lab/1/1', limit: 100 }],
];

/** Tracks the peak memory use of each child process. */
class PeakMemory {
  readonly #peaks = new Map<string, number>();
  readonly #timer = setInterval(() => this.look(), 20);

  get highestKib(): number {
    return Math.max(0, ...this.#peaks.values());
  }

  look(): void {
    try {
      const children = readFileSync(`/proc/${process.pid}/task/${process.pid}/children`, 'latin1');
      for (const pid of children.split(' ').filter((text) => text !== '')) {
        const status = readFileSync(`/proc/${pid}/status`, 'latin1');
        const kib = Number(/^VmHWM:\s+(\d+) kB/m.exec(status)?.[1] ?? 0);
        this.#peaks.set(pid, Math.max(kib, this.#peaks.get(pid) ?? 0));
      }
    } catch {
      // A child has just exited, or the system has no `/proc`.
    }
  }

  stop(): void {
    clearInterval(this.#timer);
  }
}

/**
 * Lists what is wrong with an error message. A good message is a short sentence that names the file and
 * exposes no internals.
 */
function complaintsAbout(text: string, file: string): string[] {
  return [
    text.includes(path.basename(file)) ? '' : 'does not name the file',
    /undefined|\[object|\bat .*:\d+:\d+|NaN|Cannot read/.test(text) ? 'exposes internals' : '',
    text.includes('No damage was found') ? 'blames the lab' : '',
    text.endsWith('.') ? '' : 'is not a sentence',
    text.length > 600 ? 'is too long' : '',
  ].filter((complaint) => complaint !== '');
}

interface Outcome {
  what: string;
  how: 'refused' | 'shown' | 'shown in part';
  complaints: string[];
  /** The error message, if the file was rejected. */
  refusal?: string;
}

async function tryOne({ name: what }: BadTrace, file: string): Promise<Outcome> {
  const complaints: string[] = [];
  const check = (error: unknown, asked: string) => {
    const { message } = error as Error;
    for (const complaint of complaintsAbout(message, file))
      complaints.push(`${asked}: ${complaint}: ${message}`);
  };
  let runId: string;
  try {
    runId = await lab.openFile(file);
  } catch (error) {
    check(error, 'opening');
    return { what, how: 'refused', complaints, refusal: (error as Error).message };
  }
  let failed = 0;
  for (const [query, params] of QUESTIONS) {
    try {
      if (typeof (await ask(runId, query, params)) !== 'object')
        complaints.push(`${query} returned no result`);
    } catch (error) {
      failed++;
      check(error, query);
    }
  }
  peaks.look();
  await lab.call('deleteRun', { runId });
  return { what, how: failed === 0 ? 'shown' : 'shown in part', complaints };
}

describe('damaged and malicious traces', () => {
  it(
    'are shown as far as possible or rejected with a clear error, within CPU time and memory limits, without affecting other runs',
    { timeout: 600_000 },
    async () => {
      const list = badTraces(readFileSync(good));
      expect(list).toHaveLength(BAD_TRACES);
      // Create all files before opening any, because creating a file blocks this process.
      const tried = list.filter(({ name }, number) => number % ONE_OF === 0 || name === ENDLESS);
      const waiting = tried.map((bad, number) => {
        const at = path.join(folder, `bad-${number}`);
        mkdirSync(at);
        return { bad, at, file: bad.make(at) };
      });
      const outcomes: Outcome[] = [];
      const worker = async (): Promise<void> => {
        for (let next = waiting.shift(); next !== undefined; next = waiting.shift()) {
          outcomes.push(await tryOne(next.bad, next.file));
          rmSync(next.at, { recursive: true, force: true });
          expect(await ask(goodRun, 'stateAt', { atNs: 800e6 })).toEqual(goodState);
        }
      };
      await Promise.all(Array.from({ length: AT_ONCE }, worker));
      const count = (how: Outcome['how']) => outcomes.filter((outcome) => outcome.how === how).length;
      console.log(
        `${count('refused')} rejected, ${count('shown')} shown, ${count('shown in part')} shown in part; peak reader memory ` +
          `${Math.round(peaks.highestKib / 1024)} MiB`,
      );
      expect(outcomes.filter(({ complaints }) => complaints.length > 0)).toEqual([]);
      // The deadline is measured in CPU time, so that a busy machine does not cause a valid trace to be
      // rejected.
      expect(getTraceOpenLimits(Infinity).cpuMsMax + LOOKS_MS).toBeLessThan(OPEN_MS_MAX);
      expect(outcomes.find(({ what }) => what === ENDLESS)?.refusal).toContain(
        `used more than ${getTraceOpenLimits(0).cpuMsMax / 1_000} s of CPU time`,
      );
      // Malicious files must be rejected, but some truncated or slightly damaged files must still open.
      expect(count('refused')).toBeGreaterThan(0.4 * tried.length);
      expect(count('shown') + count('shown in part')).toBeGreaterThan(0.2 * tried.length);
      if (process.platform === 'linux') expect(peaks.highestKib).toBeLessThan(RSS_KIB_MAX);
    },
  );
});
