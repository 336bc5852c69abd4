import { afterAll, expect, it } from 'vitest';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { sized } from '../../support/full-size.ts';
import { expectCausalOrder } from '../trace/queries/causal-order.ts';
import { ExchangeFolder } from './exchange-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const TEXT = `format: quorum-lab/scenario
version: 1
title: Each step follows at once
cluster: { nodes: 3, profile: raft-paper }
steps:
  - kill: leader
  - when: leader elected
    restart: killed
  - put: { key: a, value: b }
  - stop: leader
  - when: leader elected
    end: run
`;

it.each(Array.from({ length: sized(3, 50) }, (_, at) => at + 1))(
  'seed %i: no effect sorts before its cause in a trace, in its export, or after an import',
  async (seed) => {
    const scenario = parseScenario('at-once.yaml', TEXT);
    const { options } = resolveClusterSetup(scenario);
    const header = createRunHeader({ title: '', ...scenario.cluster, protocol: 'raft', options, seed });
    const traceFile = folder.file('qlab');
    await recordSimulatedScenario({ scenario, header, options, folder: folder.file('run'), traceFile });
    const ids = expectCausalOrder(traceFile);

    const lines = folder.exported(traceFile, 'ndjson').trimEnd().split('\n');
    expect(lines.flatMap((line) => (JSON.parse(line) as { id?: string }).id ?? [])).toEqual(ids);
    for (const format of ['ndjson', 'etcd-ndjson'] as const)
      expectCausalOrder((await folder.imported(folder.exportedFile(traceFile, format))).out);
  },
);
