/** Runs the scenarios of every question in the simulation. `npm run campaign -- why` uses more seeds and real processes. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { findWhyEntry } from '../../../src-main/scenarios/incidents/why-entry.ts';
import { listWhyEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { callCli } from '../../support/call-cli.ts';
import { TEST_SEED } from '../../support/seed.ts';
import { SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';
import { checkQuestion } from '../harness/why-runs.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());
const check = (entry, engine = 'simulation') =>
  checkQuestion(entry, engine, TEST_SEED, path.join(folder.path, `${path.basename(entry.name)}-${engine}`));
const twoPhases = findWhyEntry('why/two-phases')!.entry;

it.for(listWhyEntries())('$name shows its answer', { timeout: SCENARIO_MS_MAX }, async (entry) => {
  expect((await check(entry)).problems).toEqual([]);
});

it('finds the same end on real processes', { timeout: SCENARIO_MS_MAX }, async () => {
  const { runs, problems } = await check(twoPhases, 'process');
  expect(problems).toEqual([]);
  const values = runs.map(({ end }) =>
    end?.nodes.map(({ cells }) =>
      cells
        .map((cell) => cell?.value ?? '')
        .join(' ')
        .trim(),
    ),
  );
  expect(values).toEqual([
    ['x=red', 'y=blue', 'y=blue'],
    ['x=red', 'x=red y=blue', 'x=red y=blue'],
  ]);
});

it('prints the answer and the table of the run', { timeout: SCENARIO_MS_MAX }, async () => {
  const run = async (name) => {
    const trace = folder.trace(path.basename(name));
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
    expect(stdout.replaceAll('\n', ' ')).toContain(twoPhases.answer);
    return stdout.slice(stdout.indexOf('Source:'));
  };
  expect(await run('why/two-phases')).toBe(`Source: Paxos Made Simple, §2.2.

    Without Prepare  Slot 1
n1  promised 1.n1    [1.n1 x=red]
n2  promised 1.n3     1.n3 y=blue
n3  promised 1.n3    [1.n3 y=blue]
In brackets: the node knows that it is chosen.

Call               Reply         Result
x=red at n1        acknowledged  lost
y=blue at n3       acknowledged  chosen
local get x at n3  no value
`);
  expect(await run('why/two-phases-fixed')).toMatch(
    /With Prepare +Slot 1 +Slot 2\n.*\[1\.n3 x=red\] +\[2\.n3 y=blue\]\n.*local get x at n3 +red\n$/s,
  );
});
