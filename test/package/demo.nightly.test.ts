/** Tests the folder that the Pages workflow publishes. */
import { execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';
import { expect, it, onTestFinished } from 'vitest';

const script = path.resolve(import.meta.dirname, '../../src-main/desktop/packaging/demo.ts');

it('writes an index that links to the replay page of every demo run', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-demo-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const site = path.join(folder, 'site');
  const env = { ...process.env, QUORUM_LAB_HOME: path.join(folder, 'data') };
  await promisify(execFile)(process.execPath, [script, site], { env });
  const index = readFileSync(path.join(site, 'index.html'), 'utf8');
  const links = [...index.matchAll(/<a href="([^"]+)"/g)].map((match) => match[1]!);
  expect(links.length).toBeGreaterThanOrEqual(3);
  expect(readdirSync(site).sort()).toEqual([...links, 'index.html'].sort());
  for (const link of links)
    expect(readFileSync(path.join(site, link), 'utf8')).toContain('id="replay-trace"');
});
