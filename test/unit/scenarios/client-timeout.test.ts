/** Tests the client timeout of a scenario (`patience`). */
import { expect, it } from 'vitest';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../src-main/scenarios/options.ts';
import { createInitialNodeIds } from '../../../src-main/scenarios/language/names.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

const TEXT = `format: quorum-lab/scenario
version: 1
title: Patience
cluster: { nodes: 3, profile: raft-paper }
PATIENCE
steps:
  - let: { $old: leader }
  - partition: { isolate: $old }
  - put: { key: x, value: 1, node: $old, only: true, outcome: unknown }
  - end: run
`;

async function waitedMs(patience: string): Promise<number> {
  const scenario = parseScenario('a.yaml', TEXT.replace('PATIENCE', patience));
  const options = resolveProfileOptions(readProfile('raft-paper'), {});
  const events: TraceEvent[] = [];
  const run = new VirtualTimeScenarioRun(
    { scenario, nodes: createInitialNodeIds(3), options, seed: 2 },
    (event) => events.push(event),
  );
  await run.perform();
  const [began, ended] = ['invoke', 'complete'].map(
    (kind) => events.find((event) => event.kind === kind)?.atNs,
  );
  return ((ended ?? NaN) - (began ?? NaN)) / 1e6;
}

it('uses the client timeout from the file', async () => {
  expect(await waitedMs('patience: 700ms')).toBeCloseTo(700, 0);
});

it('defaults to a multiple of the election timeout, and at least two seconds', async () => {
  expect(await waitedMs('')).toBeCloseTo(2000, 0);
});
