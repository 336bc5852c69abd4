/** Every shipped scenario once on real processes. */
import { afterAll, beforeAll, describe, it } from 'vitest';
import { shippedScenarios } from '../../src-main/scenarios/scenario.ts';
import { SCENARIO_MS_MAX, ScenarioFolder } from './a-scenario.ts';
import { HEAVY } from './heavy-scenarios.ts';

let folder: ScenarioFolder;
beforeAll(() => (folder = new ScenarioFolder()));
afterAll(() => folder.remove());

/** Other files run them: two look closer, and the heavy ones need a machine for themselves. */
const elsewhere = ['leader-crash', 'membership', ...HEAVY];

describe('shipped scenarios on real processes', () => {
  it.concurrent.each(
    shippedScenarios()
      .map(({ name }) => name)
      .filter((name) => !elsewhere.includes(name)),
  )('%s is as it says', (name) => folder.expectMet(name), SCENARIO_MS_MAX);
});
