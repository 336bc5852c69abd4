/** Tests that a simulated fork with longer timeouts repeats every later fault of each shipped scenario with a workload. */
import { afterAll, expect, it } from 'vitest';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { forkSimulatedScenario } from '../../../src-main/scenarios/forking/fork-by-replay.ts';
import { readForkPoint } from '../../../src-main/scenarios/forking/read-fork-traces.ts';
import { flattenSteps } from '../../../src-main/scenarios/language/step.ts';
import { canSimulate } from '../../../src-main/scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../../src-main/scenarios/planning/plan-scenario-run.ts';
import { withSimulatedTrace } from '../../../src-main/scenarios/run-simulated.ts';
import {
  listBuiltInScenarios,
  listIncidentScenarios,
  listPlantedBugScenarios,
  listStages,
  listWhyScenarios,
} from '../../../src-main/scenarios/scenario.ts';
import { compareTraces, listFaults } from '../../support/compare-traces.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const TIMES = 4;
const folder = new ExchangeFolder();
const reaper = new ChildProcessReaper();
afterAll(() => {
  reaper.close();
  folder.remove();
});

const shipped = [
  ...listBuiltInScenarios(),
  ...listIncidentScenarios(),
  ...listPlantedBugScenarios(),
  ...listWhyScenarios(),
  ...listStages(),
].filter(({ scenario }) => {
  const hasWorkload = [scenario, ...flattenSteps(scenario.steps)].some(({ workload }) => workload?.clients);
  // The fork of a run with many groups runs on real processes.
  return hasWorkload && canSimulate(scenario) && scenario.cluster.groups === undefined;
});

// `fork-comparison.nightly.test.ts` covers both ways of repeating in the regular suites.
for (const { name, scenario, text } of shipped)
  it(`repeats every fault of ${name}, and Compare names the timeouts`, async () => {
    const plan = planScenarioRun(scenario, { text, seed: 1 });
    await withSimulatedTrace(plan, async ({ traceFile }) => {
      const faults = await listFaults(traceFile);
      const point = await readForkPoint(traceFile, (faults[0]?.fromNs ?? 1e9) - 1e3, reaper);
      const { min, max } = plan.options.electionTimeoutMs;
      // A lease depends on the shortest timeout, which therefore cannot change.
      const longer = { min: plan.options.reads === 'lease' ? min : TIMES * min, max: TIMES * max };
      const file = folder.file('qlab');
      const settings = { options: { electionTimeoutMs: longer } };
      const fork = await forkSimulatedScenario(
        point,
        { kind: 'scenario', scenario },
        settings,
        () => file,
        reaper,
      );
      expect(fork.notRepeated).toEqual([]);
      const shapeOf = ({ type, targets }: (typeof faults)[number]): string => `${type} ${targets.length}`;
      expect((await listFaults(file)).map(shapeOf)).toEqual(faults.map(shapeOf));
      expect(await compareTraces(traceFile, file)).toMatchObject({
        notRepeated: [],
        differences: [`B changes electionTimeoutMs from ${min}–${max} to ${longer.min}–${longer.max}.`],
      });
    });
  });
