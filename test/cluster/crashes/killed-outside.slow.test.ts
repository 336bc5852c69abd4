/** Tests a node that is killed from outside the lab during a scenario. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { formatScenarioResult } from '../../../src-main/cli/run/format-scenario-result.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { runScenario } from '../../../src-main/scenarios/run-scenario.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';

const TEXT = `format: quorum-lab/scenario
version: 1
title: Quiet
cluster: { nodes: 3, profile: raft-paper }
steps:
  - { after: 1s, end: run }
`;

it('the result names the node and says that the run did not request the kill', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'killed-outside-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const scenario = parseScenario('quiet.yaml', TEXT);
  const { protocol, options } = resolveClusterSetup(scenario);
  const { title, cluster } = scenario;
  const header = createRunHeader({ ...cluster, title, protocol, options, seed: 1, scenario: TEXT });
  const traceFile = path.join(folder, 'run.qlab');
  const onStarted = ({ nodes }: { nodes: readonly { id: string; pid: number | undefined }[] }): void => {
    process.kill(nodes.find(({ id }) => id === 'n2')?.pid ?? NaN, 'SIGKILL');
  };
  const result = await runScenario({ scenario, header, options, folder, traceFile, onStarted });
  expect(result.downUnasked).toEqual([
    { node: 'n2', how: 'kill', atMs: expect.any(Number) as number, error: null },
  ]);
  expect(formatScenarioResult(scenario, result)).toMatch(
    /^n2 was killed at \d+\.\d{3} s: the scenario did not request this\.$/m,
  );
});
