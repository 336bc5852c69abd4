/** Tests that a user's program gets nothing of the lab's, and leaves no process behind. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { killLabWithPausedMember } from '../crashes/killed-lab.ts';
import { ScenarioFolder } from '../harness/scenario-folder.ts';
import { bin, PUT_AND_GET, runMisbehaving } from './misbehaving-program.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

it('does not outlive a killed lab, and neither do its children and grandchildren', async () => {
  await expect(killLabWithPausedMember(folder, bin('children'))).resolves.toBeGreaterThan(0);
});

it('gives each node a data folder that survives a kill, and none of the lab’s variables', async () => {
  const disks = path.join(folder.path, 'disks');
  const steps = `{ kill: n2 }, { restart: n2 }, { wipedDisk: n3 }, { restart: n3 }, ${PUT_AND_GET}`;
  const { events } = await runMisbehaving(folder, 'tell-environment', steps, ['--keep-disks', disks]);
  expect(events.filter(({ about }) => about === 'kept-nothing').map(({ text }) => text.slice(0, 2))).toEqual([
    'n3',
  ]);
  const data = path.join(disks, 'nodes/n2');
  const environment = JSON.parse(readFileSync(path.join(data, 'environment.json'), 'utf8'));
  expect(environment).toMatchObject({ cwd: data, QUORUM_LAB_DATA: data, HOME: process.env['HOME'] });
  expect(Object.keys(environment).filter((name) => /^(QUORUM_LAB|ELECTRON)_/.test(name))).toEqual([
    'QUORUM_LAB_DATA',
  ]);
});
