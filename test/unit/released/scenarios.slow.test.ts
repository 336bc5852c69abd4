/** Checks that the built-in scenarios of the last release still resolve, and accept what they accepted. */
import { describe, expect, it } from 'vitest';
import { loadBuiltInScenario } from '../../../src-main/scenarios/scenario.ts';
import { findRefusals } from '../../released/scenario-flags.ts';
import { readScenarioList } from '../../released/stored-releases.ts';

const { probes, groups, stages } = readScenarioList();

describe('a released scenario', () => {
  it.each(groups.flatMap(({ names, refused }) => names.map((name) => ({ name, refused }))))(
    'accepts the same flags and What if: $name',
    async ({ name, refused }) => {
      const accepted = probes.filter((probe) => !refused.includes(probe));
      expect(Object.fromEntries(await findRefusals(name, accepted))).toEqual({});
    },
  );

  it.each(stages)('is still a stage: %s', (name) => {
    expect(loadBuiltInScenario(name).scenario.stage).toBeDefined();
  });
});
