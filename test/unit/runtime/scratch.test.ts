import { spawn, spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  registerFilesForCleanup,
  createScratchFolder,
  removeAbandonedScratchFiles,
} from '../../../src-main/runtime/scratch.ts';

let folder: string;
let temporary: string;
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'scratch-'));
  temporary = path.join(folder, 'temporary');
  mkdirSync(temporary);
  vi.stubEnv('TMPDIR', temporary);
  vi.stubEnv('TEMP', temporary);
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(folder, { recursive: true });
});

const source = new URL('../../../src-main/runtime/scratch.ts', import.meta.url).href;
/** A script that creates scratch folders in two places and starts writing a file, as a running lab does. */
const script = `
  import { mkdirSync, writeFileSync } from 'node:fs';
  import { registerFilesForCleanup, createScratchFolder } from ${JSON.stringify(source)};
  writeFileSync(createScratchFolder('what-if').folder + '/spool', 'much');
  writeFileSync(createScratchFolder('disks', process.argv[1]).folder + '/log', 'much');
  registerFilesForCleanup(process.argv[1] + '/.out.part');
  writeFileSync(process.argv[1] + '/.out.part', 'half');
  writeFileSync(process.argv[1] + '/.out.part-journal', 'half');
  for (const run of ['half', 'whole']) {
    const folder = process.argv[1] + '/run-' + run;
    registerFilesForCleanup(folder, folder + '/run.qlab');
    mkdirSync(folder);
    writeFileSync(folder + (run === 'whole' ? '/run.qlab' : '/spool'), 'much');
  }
  console.log('made');
  setInterval(() => undefined, 1_000);
`;
const args = (): string[] => ['--input-type=module', '-e', script, folder];

it('the next start removes the scratch files of a killed process, wherever they are, and nothing else', async () => {
  const kept = ['quorum-lab-notes', 'quorum-lab-run-1', 'quorum-lab-claim-x-y', 'others'];
  for (const name of kept) mkdirSync(path.join(temporary, name));
  writeFileSync(path.join(folder, '.out'), 'of a person');
  const killed = spawn(process.execPath, args(), { stdio: ['ignore', 'pipe', 'inherit'] });
  await new Promise((resolve) => killed.stdout.once('data', resolve));

  removeAbandonedScratchFiles();
  const whileItLived = readdirSync(temporary).length;
  killed.kill('SIGKILL');
  await new Promise((resolve) => killed.once('exit', resolve));
  removeAbandonedScratchFiles();

  expect(whileItLived).toBe(kept.length + 5);
  expect(readdirSync(temporary).sort()).toEqual(kept.sort());
  expect(readdirSync(folder).sort()).toEqual(['.out', 'run-whole', 'temporary']);
});

it('the scratch files of a running process stay until it removes them', () => {
  const made = [createScratchFolder('run'), createScratchFolder('disks', folder)];
  const claim = registerFilesForCleanup(path.join(folder, 'x.part'));
  writeFileSync(path.join(folder, 'x.part'), 'half');
  removeAbandonedScratchFiles();
  expect(made.map((one) => existsSync(one.folder))).toEqual([true, true]);
  expect(existsSync(path.join(folder, 'x.part'))).toBe(true);
  for (const one of made) one.remove();
  claim.release();
  expect(readdirSync(temporary)).toEqual([]);
});

it.runIf(process.getuid?.() === 0)(
  'a claim folder owned by another user cannot cause our files to be deleted',
  () => {
    const { pid } = spawnSync(process.execPath, ['-e', '']);
    const foreign = path.join(temporary, `quorum-lab-claim-${pid}-abcdef`);
    mkdirSync(foreign);
    writeFileSync(path.join(folder, 'ours'), 'of a person');
    writeFileSync(path.join(foreign, 'claim.json'), JSON.stringify([path.join(folder, 'ours')]));
    spawnSync('chown', ['65534', foreign]);
    removeAbandonedScratchFiles();
    expect(existsSync(path.join(folder, 'ours'))).toBe(true);
  },
);
