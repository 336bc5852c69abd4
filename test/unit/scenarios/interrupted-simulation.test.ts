import { expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';

/** A scenario that is far too long to simulate to its end. */
const TEXT = `format: quorum-lab/scenario
version: 1
title: Idle
cluster: { nodes: 3, profile: workshop }
steps:
  - { after: 20h, end: run }
`;

it('a simulated run can be interrupted while it is idle', async () => {
  const scenario = parseScenario('idle.yaml', TEXT);
  const ended = new AbortController();
  const plan = { scenario, nodes: ['n1', 'n2', 'n3'], seed: 1, signal: ended.signal };
  const run = new VirtualTimeScenarioRun(
    { ...plan, options: resolveClusterSetup(scenario).options },
    () => undefined,
  );
  // This timer fires only if the simulation yields to the event loop.
  setTimeout(() => ended.abort(), 10);
  const { performed, reason } = await run.perform();
  expect(performed.interrupted).toBe(true);
  expect(reason).toBe('stopped by the user');
  expect(run.cluster.nowNs).toBeLessThan(20 * 3_600e9);
});
