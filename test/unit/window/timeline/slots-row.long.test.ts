import { afterAll, expect, it } from 'vitest';
import {
  loadTimelineData,
  loadWholeRunAnnotations,
} from '../../../../src-main/explain/timeline/load-timeline.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { simulate } from '../../report/report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

it.each([
  ['is open while no value has been chosen', [], [{ slot: 1, chosen: null }]],
  ['is not open once other nodes have chosen a value', [{ put: { key: 'x', value: 'a', node: 'n1' } }], []],
])('the slot of an isolated proposer %s', async (_, steps, contests) => {
  const trace = openTrace(
    await simulate(folder, {
      cluster: { nodes: 3, protocol: 'basic-paxos' },
      steps: [
        { partition: { isolate: 'n3' } },
        ...steps,
        { put: { key: 'x', value: 'b', node: 'n3', only: true, patience: '100ms' } },
        { after: '5s', end: 'run' },
      ],
    }),
  );
  try {
    const ask = async (query, params) => trace.query(query, params);
    const data = await loadTimelineData(ask, await loadWholeRunAnnotations(ask), {
      view: { fromNs: 3e9, toNs: 3.5e9 },
      plotPx: 1_000,
      nodes: ['n1', 'n2', 'n3'],
      edgeNs: 5e9,
      heartbeats: false,
      isLed: false,
    });
    expect(data.ballots).toMatchObject([{ proposer: 'n3', slot: 1 }]);
    expect(data.contests).toMatchObject(contests);
  } finally {
    trace.close();
  }
});
