/** Tests the hint for a scenario that fails because its profile turns on `advanceOnRestart`. */
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { afterAll, expect, it } from 'vitest';
import { previewScenario } from '../../../src-main/lab/documents/preview-scenario.ts';
import { callCli } from '../../support/call-cli.ts';
import { ExchangeFolder } from '../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it.each([
  ['names the option if it causes the failure', '', '', 1, true],
  ['passes once the hint is followed', 'advanceOnRestart: false', '', 0, false],
  ['gives no hint if the scenario sets the option', 'advanceOnRestart: true', '', 1, false],
  ['gives no hint if it also fails without the option', '', '{ leaderChanges: { atLeast: 9 } }', 1, false],
])('%s', async (_, option, expectation, code, hasHint) => {
  const file = folder.file('restart.yaml');
  writeFileSync(
    file,
    `format: quorum-lab/scenario
version: 1
title: Choose the leader after a restart
cluster:
  nodes: 3
  profile: etcd
  awaitLeader: false
  options: { electionTimeoutMs: { min: 10000, max: 11000 }, ${option} }
steps:
  - { after: 1s, campaign: n1 }
  - wait: n1 is leader
  - { after: 1s, kill: all }
  - { after: 1s, restart: n1 }
  - restart: n2
  - restart: n3
  - expect: [{ noLeader: 3s }]
  - campaign: n2
  - wait: n2 is leader
  - end: run
expect: [${expectation}]`,
  );
  const ran = await callCli(
    'run',
    file,
    '--engine=simulation',
    '--seed=1',
    '--trace',
    folder.file('run.qlab'),
  );
  expect([ran.code, ran.stdout.includes('add "advanceOnRestart: false"')]).toEqual([code, hasHint]);
  const { optionHint } = await previewScenario(
    readFileSync(file, 'utf8'),
    1,
    mkdtempSync(folder.file('preview-')),
  );
  expect(optionHint !== undefined).toBe(hasHint);
});
