import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { resolveProfileOptions } from '../../../src-main/scenarios/options.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import type { TextFormat } from '../../../src-main/formats/model/exchange-formats.ts';
import { ExchangeFolder } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const START = `format: quorum-lab/scenario
version: 1
title: There and back
cluster: { nodes: 5, profile: raft-paper, options: { preVote: true, snapshotEveryEntries: 40, snapshotKeepEntries: 10 } }
workload: { clients: 3, pause: 2ms to 12ms, keys: 5, readRatio: 0.3 }
steps:
`;

/** Scenario steps for runs whose verdicts must survive export and import. */
const COURSES: Readonly<Record<string, string>> = {
  'a leader that crashes and restarts': `  - after: 100ms
    kill: leader
  - when: leader elected
    after: 100ms
    restart: killed
  - after: 100ms
    end: run`,
  'a partition that leaves an old leader with entries to truncate': `  - after: 50ms
    let: { $old: leader }
  - partition: { groups: [[$old], [rest]] }
    as: cut
  - put: { key: split, value: minority, node: $old, awaited: false }
  # Heal soon, because a node that needs a snapshot truncates nothing.
  - when: leader elected
    after: 10ms
    heal: cut
  - when: $old truncates
    after: 100ms
    end: run`,
  'members that join, vote and leave': `  - after: 50ms
    add: [{ node: n6, as: learner }, { node: n7, as: learner }]
  - promote: [n6, n7]
  - transfer: n6
  - remove: [n1, n2]
  - after: 100ms
    end: run`,
};

async function recorded(course: string): Promise<string> {
  const text = START + course;
  const scenario = parseScenario('there-and-back.yaml', text);
  const { nodes, profile, options: overrides } = scenario.cluster;
  const options = resolveProfileOptions(readProfile(profile), overrides);
  const header = createRunHeader({ title: scenario.title, profile, options, nodes, seed: 5, scenario: text });
  const traceFile = folder.file('qlab');
  await recordSimulatedScenario({ scenario, header, options, folder: folder.file('run'), traceFile });
  return traceFile;
}

async function verdictsOf(file: string): Promise<Record<string, string>> {
  const { rules, linearizability } = await checkTrace(file);
  const verdicts = rules.map(({ id, verdict }) => [id, verdict] as const);
  return { ...Object.fromEntries(verdicts), linearizability: linearizability.verdict };
}

describe.each(Object.entries(COURSES))('the trace of %s', (_what, course) => {
  let original = '';
  let verdicts: Record<string, string> = {};
  beforeAll(async () => {
    original = await recorded(course);
    verdicts = await verdictsOf(original);
  });
  const back = async (format: TextFormat): Promise<string> =>
    (await folder.imported(folder.exportedFile(original, format))).out;

  it('has no violations before the export', () => {
    expect(new Set(Object.values(verdicts))).toEqual(new Set(['holds', 'linearizable']));
  });

  it('keeps every verdict that needs no clients through etcd-ndjson', async () => {
    const out = await back('etcd-ndjson');
    const found = await verdictsOf(out);
    // Some verdicts become `unknown`. The etcd format has no client operations, and it records too little of
    // the nodes' logs to prove that a rule was never exercised.
    const idle = (await checkTrace(out)).rules.filter(({ checked }) => checked === 0);
    const unknown = [...idle.map(({ id }) => id), 'linearizability'];
    expect(found).toEqual({ ...verdicts, ...Object.fromEntries(unknown.map((id) => [id, 'unknown'])) });
    expect(found).toMatchObject({
      'election-safety': 'holds',
      'log-matching': 'holds',
      'committed-is-durable': 'holds',
      'exactly-once': 'unknown',
    });
  });
});
