import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { runWorkerPool } from '../../../src-main/runtime/worker-pool.ts';

const WORKER = `
const { parentPort, workerData } = process.getBuiltinModule('node:worker_threads');
parentPort.on('message', (task) => {
  if (task === 'throw') throw new Error('bad task');
  if (task === 'exit') process.exit(0);
  if (task !== 'hang') parentPort.postMessage(task * workerData);
});`;

let folder: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'worker-pool-'));
  writeFileSync(path.join(folder, 'worker.ts'), WORKER);
  vi.stubEnv('QUORUM_LAB_CHILDREN', undefined);
});
afterAll(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

function run(
  tasks: (number | string)[],
  onResult: (result: number, task: number | string) => void,
  signal?: AbortSignal,
) {
  const entry = { folder, bundled: 'unused' };
  return runWorkerPool({ name: 'test', entry, workerData: 10, threads: 2, tasks, onResult, signal });
}

describe('runWorkerPool', () => {
  it('reports each result with its task', async () => {
    const results: Record<string, number> = {};
    await run([1, 2, 3], (result, task) => (results[task] = result));
    expect(results).toEqual({ 1: 10, 2: 20, 3: 30 });
  });

  it('abandons running and waiting tasks when aborted', async () => {
    const stop = new AbortController();
    const results: number[] = [];
    await run(
      ['hang', 1, 2],
      (result) => {
        results.push(result);
        stop.abort();
      },
      stop.signal,
    );
    expect(results).toEqual([10]);
  });

  it.each([
    ['throw', 'bad task'],
    ['exit', 'A test worker thread exited unexpectedly.'],
  ])('stops the other threads and rejects if a thread fails (%s)', async (task, message) => {
    await expect(run(['hang', task], () => undefined)).rejects.toThrow(message);
  });
});
