import { execFile, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { crc32 } from 'node:zlib';
import Database from 'better-sqlite3';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { auditDiskFolders } from '../../../src-main/checks/disks/audit.ts';
import { createAppBackend, type AppBackend } from '../../../src-main/lab/lab.ts';
import { createSeededRandom } from '../../../src-main/node/random.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import type { TraceInfo } from '../../../src-main/trace/model/queries/queries.ts';
import { measureSpoolBytes } from '../../../src-main/trace/spool/reader.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { cli } from '../harness/run-cli.ts';

/** The number of repetitions. `npm run campaign -- kills` sets it to 100. */
const ROUNDS = Number(process.env['QUORUM_LAB_ROUNDS'] ?? 1);
const ROUND_MS_MAX = 60_000;
/** The kill happens at a random time within this interval, while the run is under load. */
const MOMENT_MS_MAX = 1_500;
const random = createSeededRandom(TEST_SEED);

let home: string;
let lab: AppBackend;
beforeAll(() => {
  home = mkdtempSync(path.join(tmpdir(), 'quorum-lab-killed-'));
  process.env['QUORUM_LAB_HOME'] = home;
  lab = createAppBackend({ kind: 'browser', log: () => undefined });
});
afterAll(async () => {
  await lab.close();
  delete process.env['QUORUM_LAB_HOME'];
  rmSync(home, { recursive: true, force: true });
});

interface Doomed {
  pids: number[];
  recorder: number;
  folder: string;
  traceFile: string;
}

describe('a lab that is killed together with its recorder', () => {
  it(
    'leaves a trace that is marked as truncated and contains every event from its spools',
    async () => {
      for (let round = 0; round < ROUNDS; round++) {
        const killed = spawn(process.execPath, [path.join(import.meta.dirname, 'doomed-recording.ts')], {
          stdio: ['ignore', 'pipe', 'inherit'],
          env: { ...process.env, QUORUM_LAB_HOME: home },
        });
        const doomed = await firstLine(killed.stdout);
        onTestFinished(() => rmSync(doomed.folder, { recursive: true, force: true }));
        await wait(random() * MOMENT_MS_MAX);
        killed.kill('SIGKILL');
        process.kill(doomed.recorder, 'SIGKILL');
        while ([...doomed.pids, doomed.recorder].some(isAlive)) await wait(20);
        const spooled = readSpools(path.join(doomed.folder, 'spool'));
        expect(spooled.size).toBeGreaterThan(100);

        const runId = await lab.openFile(doomed.traceFile);
        const info = (await lab.call('query', { runId, query: 'info', params: {} })) as TraceInfo;
        expect(info).toMatchObject({ status: 'truncated', gaps: 0 });
        expect(info.statusReason).toMatch(/^the recorder exited without closing the trace/);
        expect(missingIn(doomed.traceFile, spooled)).toEqual([]);
        expect(existsSync(path.join(doomed.folder, 'spool'))).toBe(false);
        expect(readdirSync(path.join(home, 'recordings'))).toEqual([]);
        await lab.call('deleteRun', { runId });
      }
      console.log(
        `Killed the lab and its recorder ${ROUNDS} times: every trace opened, was marked as truncated and had all events`,
      );
    },
    ROUNDS * ROUND_MS_MAX,
  );
});

const BUSY_SCENARIO = `
format: quorum-lab/scenario
version: 1
title: Busy
cluster: { nodes: 3, profile: etcd }
workload: { clients: 16, valueBytes: 512 }
steps: [{ after: 10m, end: run }]
`;

/** Runs a command in the test's data folder, and returns its JSON output. */
async function runJsonCommand(...args: string[]): Promise<unknown> {
  return JSON.parse((await promisify(execFile)(process.execPath, [cli, ...args, '--json'])).stdout);
}

describe('a command-line run whose trace is behind', () => {
  it(
    'catches up for a query, and is recovered whole after the lab is killed',
    async () => {
      const scenario = path.join(home, 'busy.yaml');
      writeFileSync(scenario, BUSY_SCENARIO);
      for (let round = 0; round < ROUNDS; round++) {
        const folder = path.join(home, `behind-${round}`);
        const [traceFile, spools] = [path.join(folder, 'run.qlab'), path.join(folder, 'spool')];
        const killed = spawn(process.execPath, [cli, 'run', scenario, '--keep-disks', folder], {
          stdio: 'ignore',
          // Any growth counts as busy, so that the trace falls behind however slow the machine is.
          env: { ...process.env, QUORUM_LAB_BUSY_BYTES_PER_SECOND: '0' },
        });
        const exited = once(killed, 'exit');
        const waitUntil = async (holds: () => boolean): Promise<void> => {
          while (!holds()) {
            expect(killed.exitCode ?? killed.signalCode, 'the run ended before it was killed').toBeNull();
            await wait(20);
          }
        };
        try {
          await waitUntil(() => existsSync(`${traceFile}-behind`) && measureSpoolBytes(spools) > 300e3);
          if (round === 0) {
            const before = readSpools(spools);
            await runJsonCommand('trace', 'query', traceFile, 'SELECT count(*) FROM operation');
            expect(missingIn(traceFile, before)).toEqual([]);
          }
          await wait(random() * MOMENT_MS_MAX);
          // Every other round kills the lab while it writes the backlog, or shortly before.
          if (round % 2 === 1) {
            await waitUntil(() => measureSpoolBytes(spools) >= 20e6);
            killed.kill('SIGINT');
            await wait(random() * 300);
          }
        } finally {
          killed.kill('SIGKILL');
          await exited;
        }
        const pids = [...readSpools(spools).values()].flatMap((payload) =>
          payload.kind === 'process-spawned' ? [payload.pid] : [],
        );
        while (pids.some(isAlive)) await wait(20);
        const spooled = readSpools(spools);
        const behind = missingIn(traceFile, spooled).length;

        expect(await runJsonCommand('check', traceFile)).toMatchObject({ violations: 0 });
        expect(await runJsonCommand('trace', 'info', traceFile)).toMatchObject({ gaps: 0 });
        expect(missingIn(traceFile, spooled)).toEqual([]);
        const acknowledged = [...spooled.values()].filter(
          (one) => one.kind === 'complete' && one.outcome === 'ok',
        );
        const disks = ['n1', 'n2', 'n3'].map((node) => path.join(folder, 'nodes', node));
        expect(auditDiskFolders(traceFile, disks)).toMatchObject({
          acknowledgedWrites: acknowledged.length,
          lost: [],
        });
        expect(readdirSync(folder).filter((name) => /^spool|-behind|-wanted/.test(name))).toEqual([]);
        console.log(
          `Recovered ${behind} of ${spooled.size} events, with ${acknowledged.length} acknowledged writes`,
        );
        rmSync(folder, { recursive: true });
      }
    },
    ROUNDS * ROUND_MS_MAX,
  );
});

function firstLine(stream: NodeJS.ReadableStream): Promise<Doomed> {
  return new Promise((resolve, reject) => {
    let text = '';
    stream.setEncoding('utf8');
    stream.on('data', (chunk: string) => {
      text += chunk;
      if (text.includes('\n')) resolve(JSON.parse(text) as Doomed);
    });
    stream.on('end', () => reject(new Error('The lab exited before it was killed')));
  });
}

/**
 * Returns the payloads of all completely written events in the spools (per-process event files), by event id.
 * It deliberately does not use the recorder's code, which is under test.
 */
function readSpools(folder: string): Map<string, EventPayload> {
  const events = new Map<string, EventPayload>();
  for (const name of readdirSync(folder)) {
    const bytes = readFileSync(path.join(folder, name));
    const owner = name.replace(/-(\d+)\.spool$/, '/$1');
    for (let at = 0, first = true; at + 8 <= bytes.length; first = false) {
      const end = at + 8 + bytes.readUInt32LE(at);
      const body = bytes.subarray(at + 8, end);
      if (end > bytes.length || crc32(body) !== bytes.readUInt32LE(at + 4)) break;
      at = end;
      if (first) continue;
      const [from = '', array = ''] = body.toString('utf8').split('\n');
      const [, ...payloads] = (JSON.parse(array) as (EventPayload | '')[]).filter((item) => item !== '');
      for (const [offset, payload] of payloads.entries())
        events.set(`${owner}/${Number(from) + offset}`, payload);
    }
  }
  return events;
}

function missingIn(traceFile: string, spooled: ReadonlyMap<string, EventPayload>): string[] {
  const trace = new Database(traceFile, { readonly: true });
  try {
    const rows = trace
      .prepare("SELECT source || '/' || incarnation || '/' || seq AS id, body FROM event")
      .all() as { id: string; body: string }[];
    const recorded = new Map(rows.map(({ id, body }) => [id, body]));
    return [...spooled].flatMap(([id, payload]) => {
      const body = recorded.get(id);
      if (body === undefined) return [id];
      return JSON.stringify(JSON.parse(body)) === JSON.stringify(payload) ? [] : [`${id} differs`];
    });
  } finally {
    trace.close();
  }
}

/** A zombie counts as dead: it has exited and is only waiting to be reaped. */
function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    if (process.platform !== 'linux') return true;
    return !/^\d+ \(.*\) [ZX]/s.test(readFileSync(`/proc/${pid}/stat`, 'utf8'));
  } catch {
    return false;
  }
}
