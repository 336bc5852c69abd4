/** Compares the opening lines of every shipped scenario with `test/golden/opening-lines.txt`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import {
  listBuiltInScenarios,
  listIncidentScenarios,
  listPlantedBugScenarios,
  listWhyScenarios,
} from '../../../src-main/scenarios/scenario.ts';
import { callCli } from '../../support/call-cli.ts';

const FILE = path.join(import.meta.dirname, '../../golden/opening-lines.txt');
const HEADING = `The opening lines of "quorum-lab run NAME --engine simulation --seed 1" for each shipped scenario.
To regenerate this file, run "npm run rewrite -- openings". Check each changed line against its trace.`;
const isRewritten = process.env['QUORUM_LAB_REWRITE'] === 'openings';

const names = [
  ...listBuiltInScenarios(),
  ...listPlantedBugScenarios(),
  ...listIncidentScenarios(),
  ...listWhyScenarios(),
]
  .filter(({ scenario }) => scenario.engines.includes('simulation'))
  .map(({ name }) => name);
const stored = readFileSync(FILE, 'utf8').trimEnd().split('\n\n').slice(1);
const sections: string[] = [];
const folder = mkdtempSync(path.join(tmpdir(), 'opening-lines-'));

afterAll(() => {
  rmSync(folder, { recursive: true, force: true });
  if (isRewritten && sections.length === names.length)
    writeFileSync(FILE, `${[HEADING, ...sections].join('\n\n')}\n`);
});

it.for(names)('%s opens with the stored lines', async (name) => {
  const trace = path.join(folder, `${names.indexOf(name)}.qlab`);
  const { stdout } = await callCli(
    'run',
    name,
    '--engine',
    'simulation',
    '--seed',
    '1',
    '--trace',
    trace,
    '-q',
  );
  const section = `## ${name}\n${stdout.split('\n\n')[0]}`;
  sections.push(section);
  expect(section).toBe(isRewritten ? section : stored[names.indexOf(name)]);
});

it('stores no lines of a scenario that is gone', () => {
  expect(isRewritten ? sections : stored).toHaveLength(names.length);
});
