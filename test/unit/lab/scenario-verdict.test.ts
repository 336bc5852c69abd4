/** Tests the verdict of a scenario, which is stored next to the trace so that the UI can show it. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  saveScenarioVerdict,
  readScenarioVerdict,
  toScenarioVerdict,
} from '../../../src-main/lab/runs/scenario-verdict.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';

const PLAIN = { ok: false, interrupted: false, failure: null, findings: [] };

let folder: string;
beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'verdict-'))));
afterEach(() => rmSync(folder, { recursive: true }));

it('names the first unmet expectation and its time', async () => {
  const text = `format: quorum-lab/scenario
version: 1
title: Unmet
cluster: { nodes: 3, profile: raft-paper }
steps:
  - { after: 2s, expect: [{ leader: any }] }
  - { after: 1s, get: { key: lamp, value: on } }
  - { after: 5s, expect: [{ noLeader: 100ms }] }
  - end: run
`;
  const { options } = readProfile('raft-paper');
  const scenario = parseScenario('unmet.yaml', text);
  const run = new VirtualTimeScenarioRun(
    { scenario, options, nodes: ['n1', 'n2', 'n3'], seed: 3 },
    () => undefined,
  );
  const { met, overMs } = (await run.perform()).performed;
  expect(met.map((one) => one.met)).toEqual([true, false, false]);

  const { firstUnmet } = toScenarioVerdict({ ...PLAIN, expectations: [...met] });
  expect(firstUnmet?.text).toBe(met[1]?.text);
  expect(firstUnmet?.atNs).toBeGreaterThan(3e9);
  expect(firstUnmet?.atNs).toBeLessThan(6e9);
  expect(overMs).toBeGreaterThan(8_000);
});

it('is read back as it was saved, including files from earlier versions', () => {
  const expectations = [{ text: 'no finding', met: false, measured: '1', atMs: 1_500 }];
  saveScenarioVerdict(folder, { ...PLAIN, expectations } as unknown as ScenarioResult);
  expect(readScenarioVerdict(folder)).toEqual({
    ok: false,
    text: 'Not as expected: no finding (1).',
    firstUnmet: { text: 'no finding', atNs: 1.5e9 },
  });
  const earlier = { ok: true, text: 'All 5 expectations were met.' };
  writeFileSync(path.join(folder, 'verdict.json'), JSON.stringify(earlier));
  expect(readScenarioVerdict(folder)).toEqual(earlier);
});

it('does not present a run with a planted bug as a success, and records what the bug was', () => {
  const met = { ...PLAIN, ok: true, expectations: [{ text: 'a finding', met: true, measured: '1' }] };
  expect(toScenarioVerdict(met).text).toBe('The expectation was met: a finding.');
  const findings = [{ rule: 'committed-is-durable', text: 'n1 committed too early' }];
  saveScenarioVerdict(folder, { ...met, findings } as unknown as ScenarioResult, 'ack-before-durable');
  expect(readScenarioVerdict(folder)).toEqual({
    ok: true,
    text: 'A rule was violated, as the scenario expects.',
    planted: 'A follower acknowledges entries before they are on its disk.',
  });
});
