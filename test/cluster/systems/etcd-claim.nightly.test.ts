import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { readClaimFile } from '../../../src-main/experiments/claims/claim-file.ts';
import { planRealSystems } from '../../../src-main/experiments/claims/real-system.ts';
import { runClaimExperiments } from '../../../src-main/experiments/claims/run-claims.ts';

const text = `format: quorum-lab/claim
version: 1
title: Crashes
says: A new leader is elected soon.
where: here
how: The leader is killed.
system: { id: etcd, trials: 2 }
experiments:
  crash:
    scenario:
      cluster: { nodes: 3, profile: etcd }
      steps: [{ wait: everybody is caught up }, { kill: leader }, { wait: leader elected }, { end: run }]
    trials: 4
    measures: [election]
figures:
  - { text: Election, measure: election, is: { atMost: 5000 } }
`;

it('measures a claim on a real etcd too, without judging those values', async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-etcd-claim-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const file = path.join(folder, 'crashes.yaml');
  writeFileSync(file, text);
  const claims = await planRealSystems([readClaimFile(file)], undefined);
  const [report] = await runClaimExperiments({ claims, folder, threads: 1 });
  expect(report).toMatchObject({ verdict: 'holds', measured: [{ trials: 4, met: true }] });
  expect(report?.realSystem).toMatchObject({
    version: expect.stringMatching(/^3\.\d+\.\d+$/) as string,
    measured: [{ trials: 2, engine: 'process', met: null, noise: { timerLateMsP50: null, syncMsP50: null } }],
    notes: [],
  });
  expect(report?.realSystem?.measured[0]?.value).toBeGreaterThan(500);
});
