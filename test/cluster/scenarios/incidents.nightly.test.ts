/**
 * Runs every incident of the gallery and its fix: in the simulation, or on real processes if it needs real disks.
 * `npm run campaign -- incidents` uses more seeds and real systems.
 */
import path from 'node:path';
import { afterAll, describe, expect, it, onTestFinished } from 'vitest';
import { parse, stringify } from 'yaml';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { listIncidentEntries } from '../../../src-main/scenarios/catalogue/gallery-entries.precomputed.ts';
import { isWholeRunExpectation } from '../../../src-main/scenarios/language/expectation.ts';
import { loadBuiltInScenario, readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { itInCampaign } from '../../support/full-size.ts';
import { listIncidentProblems, readIncidentTour, simulateScenario } from '../harness/incident-runs.ts';
import { runCliWith } from '../harness/run-cli.ts';
import { RUN_MS_MAX, SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
afterAll(() => folder.remove());

let runs = 0;

async function runText(text: string, seed: number): Promise<ScenarioResult> {
  const name = `run-${++runs}`;
  const source = readScenarioText(name, text);
  if (source.scenario.engines.includes('simulation'))
    return simulateScenario(source, seed, path.join(folder.path, name));
  return (await folder.run(folder.write(`${name}.yaml`, text), [], name)).result;
}

/** Evaluates further final expectations on the same run, and returns their results apart from the scenario's own. */
async function runWithAddedExpectations(text: string, more: object[]) {
  const written = parse(text);
  const combined = stringify({ ...written, expect: [...written.expect, ...more] });
  const result = await runText(combined, 1);
  expect(result).toMatchObject({ failure: null, interrupted: false, trace: { complete: true, gaps: 0 } });
  // The results end with the final expectations: first those that need a running cluster, and then the others.
  const all = readScenarioText('combined', combined).scenario.expect;
  const order = [...all.filter((one) => !isWholeRunExpectation(one)), ...all.filter(isWholeRunExpectation)];
  const added = all
    .slice(written.expect.length)
    .map((one) => result.expectations.at(order.indexOf(one) - order.length));
  const expectations = result.expectations.filter((one) => !added.includes(one));
  return { own: { ...result, expectations, ok: expectations.every(({ met }) => met) }, added };
}

const pairs = listIncidentEntries().flatMap(({ name, fixedName }) => [
  { name, other: fixedName },
  { name: fixedName, other: name },
]);

describe.each(pairs)('$name', { timeout: SCENARIO_MS_MAX }, ({ name, other }) => {
  const { text } = loadBuiltInScenario(name);

  it('meets its expectations and reaches all its notes, and a fix does not pass as the failure', async () => {
    const isFix = name.endsWith('-fixed');
    const { own, added } = await runWithAddedExpectations(
      text,
      isFix ? parse(loadBuiltInScenario(other).text).expect : [],
    );
    expect(await listIncidentProblems(name, own)).toEqual([]);
    expect(added.some(({ met }) => !met)).toBe(isFix);
  });

  // The test above checks one direction of this, without a second run.
  itInCampaign('does not meet the expectations of its counterpart', async () => {
    const { expect: swapped } = parse(loadBuiltInScenario(other).text) as { expect: unknown };
    const { ok, failure, expectations } = await runText(stringify({ ...parse(text), expect: swapped }), 2);
    expect({ ok, failure }).toEqual({ ok: false, failure: null });
    // The steps are the scenario's own, so their expectations must hold with this seed too.
    expect(expectations.filter(({ met, step }) => !met && step !== undefined)).toEqual([]);
  });
});

it(
  'prints the story, and gives the notes the times and nodes of the run',
  async () => {
    const name = 'incidents/etcd-slow-disk';
    const flags = ['--engine', 'simulation', '--seed', '3', '--trace', folder.trace()];
    const { code, stdout, stderr } = await runCliWith({ timeout: RUN_MS_MAX }, 'run', name, ...flags);
    expect(code).toBe(0);
    expect(stdout.replaceAll('\n', ' ')).toContain(
      'The leader sends no heartbeats while it waits for its disk.',
    );
    expect(stderr).toContain(`run ${name}-fixed`);

    const trace = openTrace(folder.trace());
    onTestFinished(() => trace.close());
    const [first, second] = trace.query('elections', {}).elections;
    const [stall] = trace.query('faults', {}).faults;
    const [stalled, elected] = (await readIncidentTour(name, folder.trace())).steps;
    expect(stalled?.title).toBe(`The disk of ${first?.leader} stalls`);
    expect(stalled?.highlight).toEqual([{ node: first?.leader }, { part: 'timer' }]);
    expect(stalled!.atNs / 1e9).toBeCloseTo(stall!.fromNs / 1e9, 1);
    expect(elected?.text).toContain(`${second?.leader} is the leader of a higher term`);
    expect(elected!.atNs).toBeGreaterThanOrEqual(second!.electedNs);
    expect(elected!.atNs / 1e9).toBeCloseTo(second!.electedNs / 1e9, 1);
    expect(elected?.play?.fromNs).toBe(stalled?.atNs);
    expect(trace.query('info', {}).scenario).toBe(loadBuiltInScenario(name).text);
    await expect(readIncidentTour('incidents/nats-lazy-fsync', folder.trace())).rejects.toThrow('first note');
  },
  SCENARIO_MS_MAX,
);
