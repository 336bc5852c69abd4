import { spawnSync } from 'node:child_process';
import path from 'node:path';
import { expect, it } from 'vitest';
import { PreviewService } from '../../src-main/lab/documents/preview-service.ts';
import { ChildProcessReaper } from '../../src-main/processes/reaper.ts';
import { TWO_CRASHES } from '../support/two-crashes.ts';
import { writeTree } from '../support/write-tree.ts';

const CLI = path.resolve(import.meta.dirname, '../../src-main/cli/main.ts');
const ROUNDS = 7;
const file = path.join(writeTree({ 'two.yaml': TWO_CRASHES }), 'two.yaml');

async function measureMs(work: () => unknown): Promise<number> {
  const startMs = performance.now();
  await work();
  return performance.now() - startMs;
}

it('a preview takes no longer than run --engine simulation, even if its process must start', async () => {
  const reaper = new ChildProcessReaper();
  const rounds = [];
  for (let seed = 1; seed <= ROUNDS; seed++) {
    const service = new PreviewService(reaper, () => undefined);
    const run = () =>
      expect(
        spawnSync(process.execPath, [CLI, 'run', file, '--engine', 'simulation', '--seed', `${seed}`]).status,
      ).toBe(0);
    const preview = () =>
      new Promise((resolve, reject) => {
        service.preview(
          { kind: 'scenario', text: TWO_CRASHES, seed },
          (status) => status.preview && resolve(status),
          reject,
        );
      });
    rounds.push([await measureMs(run), await measureMs(preview), await measureMs(preview)]);
    await service.close();
  }
  reaper.close();
  const [run, first, later] = [0, 1, 2].map((column) =>
    Math.round(rounds.map((round) => round[column]).sort((a, b) => a - b)[(ROUNDS - 1) / 2]),
  );
  console.log(`medians: run ${run} ms, first preview ${first} ms, later preview ${later} ms`);
  expect(first / run).toBeLessThanOrEqual(1);
  expect(later / run).toBeLessThanOrEqual(1);
});
