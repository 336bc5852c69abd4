/** Checks which scenarios can start without SIGSTOP, as on Windows. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
} from '../../../../src-main/scenarios/cluster-setup.ts';
import { listStages, parseScenario } from '../../../../src-main/scenarios/scenario.ts';
import { describeOmittedPauses } from '../../../../src-main/scenarios/language/stage-pauses.ts';

beforeEach(() => void vi.stubEnv('QUORUM_LAB_NO_SIGSTOP', '1'));
afterEach(() => void vi.unstubAllEnvs());

function check(step: string, system: string): void {
  const file = 'mine.yaml';
  const text = `format: quorum-lab/scenario
version: 1
title: Mine
cluster: { nodes: 3, profile: raft-paper }
steps:
  - ${step}
  - end: run
`;
  const scenario = parseScenario(file, text);
  assertPlatformSupportsScenario(scenario, { file, text }, resolveClusterSetup(scenario, { system }).system);
}

it.each([
  'pause: leader',
  'fault: { type: pause, node: n1 }',
  'repeat: { times: 2, steps: [{ pause: n1, for: 1s }] }',
  'parallel: [[{ kill: n1 }], [{ pause: n2 }]]',
  'nemesis: { for: 5s, weights: { pause: 1, kill: 1 } }',
])("accepts only the lab's own nodes for %s", (step) => {
  expect(() => check(step, 'lab')).not.toThrow();
  for (const system of ['etcd', 'consul', 'program'])
    expect(() => check(step, system)).toThrow(/^mine\.yaml:6:\d+: "Mine" cannot run: .* no SIGSTOP/);
});

it.each([
  '{ pause: n1, refused: allowed }',
  'nemesis: { for: 5s }',
  'nemesis: { for: 5s, weights: { pause: 0, kill: 1 } }',
])('accepts etcd for %s', (step) => {
  expect(() => check(step, 'etcd')).not.toThrow();
});

it('accepts every stage, and has a notice for those that lose their pauses', () => {
  const weakened = listStages().filter(({ scenario }) => {
    const { system } = resolveClusterSetup(scenario, { system: 'program' });
    assertPlatformSupportsScenario(scenario, undefined, system);
    expect(describeOmittedPauses(scenario, {})).toBeUndefined();
    return describeOmittedPauses(scenario, system.abilities) !== undefined;
  });
  expect(weakened.map(({ name }) => name)).toEqual(['remembers', 'storm']);
});
