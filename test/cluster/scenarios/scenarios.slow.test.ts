/**
 * Runs bundled scenarios on real processes. The unit tests run all of them in the simulation, so the suite
 * runs only those that the simulation does not support, and a sample of the others.
 */
import { afterAll, beforeAll, describe, it } from 'vitest';
import { listBuiltInScenarios } from '../../../src-main/scenarios/scenario.ts';
import { isFullSize } from '../../support/full-size.ts';
import { SCENARIO_MS_MAX, ScenarioFolder } from '../harness/scenario-folder.ts';
import { HEAVY } from './heavy-scenarios.ts';

let folder: ScenarioFolder;
beforeAll(() => (folder = new ScenarioFolder()));
afterAll(() => folder.remove());

/** Other test files run these scenarios. */
const ELSEWHERE = ['leader-crash', 'membership', ...HEAVY];
/**
 * The scenarios in the regular suite. Together they cover held messages, partitions and restarts.
 * `examples-in-docs.nightly.test.ts` covers the nemesis (random fault injection).
 */
const SAMPLE = ['figure-8', 'partition-and-heal'];

const names = listBuiltInScenarios()
  .filter(({ scenario }) => scenario.engines.includes('process'))
  // The tests of each system run the scenarios that name it.
  .filter(({ name, scenario }) => !ELSEWHERE.includes(name) && scenario.cluster.system === undefined)
  .filter(
    ({ name, scenario }) => isFullSize || SAMPLE.includes(name) || !scenario.engines.includes('simulation'),
  )
  .map(({ name }) => name);

describe('bundled scenarios on real processes', () => {
  it.concurrent.each(names)('%s meets its expectations', (name) => folder.expectMet(name), SCENARIO_MS_MAX);
});
