/** Tests the option `advanceOnRestart` on a simulated cluster whose election timeout is always ten ticks. */
import { expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';

/** Returns the number of ticks from the last start of n1 until its election timer fires. */
async function countTicks(steps: string, options = '') {
  const scenario = parseScenario(
    'restart.yaml',
    `format: quorum-lab/scenario
version: 1
title: Restart
cluster: { nodes: 3, profile: etcd, options: { electionTimeoutMs: { min: 1000, max: 1000 }, ${options} } }
steps: [{ after: 1s, kill: all }, { partition: { isolate: n1 } }, { restart: n1 }, ${steps}, { after: 2s, end: run }]`,
  );
  let startedNs = 0;
  let firedNs: number | undefined;
  const plan = { scenario, ...resolveClusterSetup(scenario), nodes: ['n1', 'n2', 'n3'], seed: 1 };
  await new VirtualTimeScenarioRun(plan, ({ kind, source, atNs }) => {
    if (source !== 'n1') return;
    if (kind === 'node-started') [startedNs, firedNs] = [atNs, undefined];
    if (kind === 'timer-fired') firedNs ??= atNs;
  }).perform();
  return Math.ceil((firedNs! - startedNs) / 1e8);
}

const BOTH = '{ restart: n2 }, { restart: n3 }';

it.each([
  ['two peers are up', BOTH, '', 2],
  ['the second peer starts later', '{ restart: n2 }, { after: 520ms, restart: n3 }', '', 6],
  ['only one peer is up', '{ restart: n2 }', '', 10],
  ['the option is off', BOTH, 'advanceOnRestart: false', 10],
  ['reads use a lease', BOTH, 'reads: lease', 10],
])('has the right first timeout if %s', async (_, steps, options, ticks) => {
  expect(await countTicks(steps, options)).toBe(ticks);
});
