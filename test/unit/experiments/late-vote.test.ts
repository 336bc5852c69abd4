import { afterAll, expect, it } from 'vitest';
import { readMeasuresFromTrace } from '../../../src-main/experiments/measures/from-trace.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it('does not count a late vote for the killed leader among the messages of the next election', async () => {
  const scenario = parseScenario(
    'late-vote.yaml',
    `format: quorum-lab/scenario
version: 1
title: Killed before the last vote is sent
cluster: { nodes: 3, profile: etcd }
steps: [{ kill: leader }, { wait: leader elected }, { after: 100ms, end: run }]`,
  );
  const { options } = resolveClusterSetup(scenario);
  const header = createRunHeader({ title: '', ...scenario.cluster, protocol: 'raft', options, seed: 1 });
  const traceFile = folder.file('qlab');
  await recordSimulatedScenario({ scenario, header, options, folder: folder.file('run'), traceFile });
  const database = openDatabase(traceFile, { readonly: true });
  const late = 'SELECT count(*) FROM message, fault WHERE rank = 0 AND term = 1 AND sent_ns > from_ns';
  expect(database.prepare(late).pluck().get()).toBe(1);
  // Expect six messages: two requests and one reply for the pre-vote, and the same for the vote.
  expect(readMeasuresFromTrace(database, ['messagesPerElection', 'messagesPerLeaderChange'])).toMatchObject({
    messagesPerElection: 6,
    messagesPerLeaderChange: 6,
  });
  database.close();
  expect(withTrace(traceFile, (trace) => trace.query('costs', {})).changeMessages).toBe(6);
});
