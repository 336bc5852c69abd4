import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { ExchangeFolder, withTrace } from '../../unit/exchange/exchange-helpers.ts';
import { listFailures, ScenarioFolder } from '../harness/scenario-folder.ts';

const folder = new ScenarioFolder();
const exchange = new ExchangeFolder();
afterAll(() => [folder, exchange].forEach((one) => one.remove()));

const scenario = folder.write(
  'restart.yaml',
  `format: quorum-lab/scenario
version: 1
title: Restart
cluster: { nodes: 3, profile: workshop }
workload: { clients: 6, perSecond: 60, keys: 2, readRatio: 0.5 }
steps:
  - { wait: 20 operations acknowledged, within: 30s }
  - put: { key: x, value: text, node: leader }
  - { wait: everybody is caught up, within: 30s }
  - kill: all
  - restart: killed
  - { wait: 20 operations acknowledged, within: 30s }
  - end: run
expect: [{ acknowledgedWritesLost: 0 }, { noFinding: true }]`,
);

async function run(name: string, ...options: string[]) {
  const bin = [
    '--bin',
    process.execPath,
    path.join(import.meta.dirname, '../stages/raft-node.ts'),
    ...options,
  ];
  return (await folder.run(scenario, bin, name)).result;
}

async function listVerdicts(file: string) {
  const { rules, linearizability } = await checkTrace(file);
  const ofClients = linearizability.verdict === 'linearizable' ? 'holds' : 'violated';
  return [...rules.map(({ id, verdict }) => `${id} ${verdict}`), `linearizability ${ofClients}`];
}

it('shows by the final reads that a correct program loses no write', async () => {
  const result = await run('correct', 'reordered-sends', 'no-in-reply-to');
  expect(listFailures(result)).toEqual([]);
  expect(result).toMatchObject({ ok: true, operations: { lost: 0 } });
});

it('gives a program that saves nothing the same verdicts live, saved, exported and redacted', async () => {
  const result = await run('forgetful', 'saves-nothing');
  expect(result.operations.lost).toBeNull();
  expect(result.findings.find(({ rule }) => rule === 'linearizability')?.text).toMatch(/n\d answered “/);
  const trace = folder.trace('forgetful');
  const notices = { fromNs: 0, toNs: 1e15, limit: 100, filter: { kinds: ['notice' as const] } };
  const { events } = withTrace(trace, (opened) => opened.query('events', notices));
  const emptyNodes = events.flatMap(({ event }) => (event.about === 'kept-nothing' ? [event.source] : []));
  expect(emptyNodes.sort()).toEqual(['n1', 'n2', 'n3']);
  const imported = await exchange.imported(exchange.exportedFile(trace, 'ndjson', { redact: true }));
  for (const file of [trace, imported.out, await exchange.copied(trace, { redact: true })])
    expect(await listVerdicts(file)).toEqual(result.rules.map(({ id, verdict }) => `${id} ${verdict}`));
});
