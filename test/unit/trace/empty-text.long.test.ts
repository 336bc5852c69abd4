import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../../..');

let folder: string;
let trace: string;
beforeAll(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'empty-text-'));
  trace = path.join(folder, 'trace.qlab');
  copyFileSync(path.join(root, 'test/golden/traces/v3.qlab'), trace);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function events(...flags: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  const cli = path.join(root, 'src-main/cli/main.ts');
  const env = { ...process.env, QUORUM_LAB_HOME: folder };
  return new Promise((resolve) => {
    execFile(process.execPath, [cli, 'trace', 'events', trace, ...flags], { env }, (error, stdout, stderr) =>
      resolve({ code: typeof error?.code === 'number' ? error.code : error ? -1 : 0, stdout, stderr }),
    );
  });
}

it('an empty --text matches every event, but an empty --to is rejected', async () => {
  const found = await events('--text', '', '--limit', '3');
  expect(found).toMatchObject({ code: 0 });
  expect(found.stdout.trimEnd().split('\n')).toHaveLength(3);
  expect(await events('--to', '')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('--to is empty') as string,
  });
});
