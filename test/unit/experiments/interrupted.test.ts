/**
 * Tests scenarios that are stopped before they finish. An expectation that was not evaluated is never
 * reported as met.
 */
import { expect, it } from 'vitest';
import type { StepsOutcome } from '../../../src-main/scenarios/performing/run-steps.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';

async function run(steps: string, forMs?: number, atEnd = ''): Promise<StepsOutcome> {
  const text = `format: quorum-lab/scenario
version: 1
title: Ended
cluster: { nodes: 3, profile: raft-paper }
steps:
${steps}
  - end: run
${atEnd}`;
  const staged = new VirtualTimeScenarioRun(
    {
      scenario: parseScenario('ended.yaml', text),
      options: readProfile('raft-paper').options,
      nodes: ['n1', 'n2', 'n3'],
      seed: 3,
      ...(forMs === undefined ? {} : { forMs }),
    },
    () => undefined,
  );
  return (await staged.perform()).performed;
}

const met = ({ met: all }: StepsOutcome) => all.map((one) => [one.text, one.met, one.judged ?? true]);

it('an interrupted scenario lists the expectations that were not evaluated', async () => {
  const steps = `  - expect: [{ leader: any }]
  - repeat:
      times: 2
      steps:
        - { after: 20s, get: { key: a, value: 1 } }
        - expect: [{ leaderWithin: 2s }]
  - { stop: n1, refused: expected }`;
  const performed = await run(steps, 5_000, 'expect: [{ logsIdentical: true }, { noFinding: true }]\n');
  expect(performed).toMatchObject({ failure: null, interrupted: true });
  expect(met(performed)).toEqual([
    ['there is a leader', true, true],
    ['the read of a gets the expected reply', false, false],
    ['there is a leader within 2,000 ms', false, false],
    ['stop: n1 is rejected', false, false],
    ['all running nodes have identical logs', false, false],
  ]);
  expect(performed.met.map(({ step }) => step)).toEqual([1, 2, 2, 3, undefined]);
});

it('an expectation over a period that is cut short is not met, even if it held until then', async () => {
  const performed = await run('  - expect: [{ noLeaderChange: 60s }]', 5_000);
  expect(performed.interrupted).toBe(true);
  expect(met(performed)).toEqual([['the leader does not change for 60,000 ms', false, false]]);
});

it('a scenario without expectations is also marked as interrupted', async () => {
  expect(await run('  - { after: 20s, kill: leader }', 5_000)).toMatchObject({ interrupted: true, met: [] });
});

it('a scenario that finishes in time is not interrupted, and neither is a soak that reaches its duration', async () => {
  expect(await run('  - expect: [{ leader: any }]', 60_000)).toMatchObject({ interrupted: false });
  const soak = `  - repeat:
      soak: true
      steps:
        - { after: 1s, expect: [{ leader: any }] }`;
  const performed = await run(soak, 5_000);
  expect(performed.interrupted).toBe(false);
  expect(performed.met.length).toBeGreaterThan(2);
  expect(performed.met.every((one) => one.met)).toBe(true);
});
