/** Tests that the causes which Summary gives for the logs of real servers reach the Timeline and the Cluster view. */
import path from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { getVocabulary, type TraceQueryFunction } from '../../../../src-main/api/index.ts';
import { createPalette } from '../../../../src-main/explain/drawing/palette.ts';
import { loadIncidents } from '../../../../src-main/explain/summary/load-incidents.ts';
import {
  formatLogCause,
  listCausesWithoutNode,
  selectCausesAt,
} from '../../../../src-main/explain/timeline/faults/log-causes.ts';
import {
  loadTimelineImageRun,
  renderTimelineImage,
} from '../../../../src-main/explain/timeline/timeline-image.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import { buildNodeModels } from '../../../../src-renderer/features/cluster/topology/node-model.ts';
import { buildTooltipText } from '../../../../src-renderer/features/timeline/tooltip.ts';
import { KEPT_RUNS, readRuns } from '../../../servers/causes/stored-runs.ts';
import { ExchangeFolder } from '../../exchange/exchange-helpers.ts';
import { importLogs } from '../../server-logs/short-logs.ts';
import { colour } from '../plain-colours.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

/** Returns what the views show. `labels` has those of the Cluster view at the start of each incident. */
async function show(name: string) {
  const { out } = await importLogs(folder, { ...readRuns(path.join(KEPT_RUNS, name))[0]?.logs });
  const trace = openTrace(out);
  try {
    const ask: TraceQueryFunction = async (query, params) => trace.query(query, params);
    const { run, incidents } = await loadIncidents(ask);
    const { info } = run;
    const drawn = await loadTimelineImageRun(ask, info, incidents);
    const words = getVocabulary(info.protocol, info.coverage);
    const palette = createPalette(
      { colour, term: () => '#305070', curve: () => '#305070', rem: 16 },
      words,
      info.coverage,
    );
    const { svg } = await renderTimelineImage(ask, palette, { fromNs: 0, toNs: info.durationNs }, drawn);
    const labels = incidents.map(({ atNs }) => {
      const state = trace.query('stateAt', { atNs });
      const models = buildNodeModels(state, atNs, { ...info, words }, selectCausesAt(drawn.causes, atNs));
      return models.flatMap(({ node, causes }) => causes.map((cause) => `${node.id}: ${cause}`));
    });
    return { causes: drawn.causes, svg, labels };
  } finally {
    trace.close();
  }
}

it('draws a slow disk for as long as its two syncs took, with its certainty and evidence', async () => {
  const { causes, svg, labels } = await show('etcd-3.4-json-slow-disk-leader');
  const [cause] = causes;
  if (!cause) throw new Error('there is no cause');
  expect(causes).toHaveLength(1);
  expect((cause.toNs - cause.fromNs) / 1e9).toBeCloseTo(8.01, 2);
  expect(svg).toContain('>Slow disk on alpha (inferred, likely)<');
  expect(svg).toContain('>slow sync, 4.01 s<');
  expect(labels).toEqual([['alpha: Slow disk (inferred, likely)']]);
  expect(buildTooltipText({ kind: 'cause', cause }, [])?.lines).toContain(
    'alpha: One write to its disk took 4.01 s.',
  );
  expect([cause.fromNs - 1, cause.toNs + 1].flatMap((atNs) => selectCausesAt(causes, atNs))).toEqual([]);
  expect(listCausesWithoutNode([cause, { ...cause, node: null, title: 'Network fault' }])).toEqual([
    'Network fault (inferred, likely)',
  ]);
});

it.for([
  ['consul-1.7-text-full-disk', 'Full disk on alpha (logged)', 'alpha: Full disk (logged)'],
  ['nomad-1.11-text-out-of-memory', 'Out of memory on beta (logged)', 'beta: Out of memory (logged)'],
] as const)('names the cause beside the crash in %s', async ([name, title, label]) => {
  const { svg, labels } = await show(name);
  expect(svg).toContain(`>${title}<`);
  expect(svg).toMatch(/>crash (alpha|beta)/);
  expect(labels).toEqual([[label]]);
});

it.for(['nomad-1.11-json-kill-leader', 'etcd-3.5-json-pause-leader'])(
  'adds no cause that the trace already has as a fault in %s',
  async (name) => {
    const { causes, svg } = await show(name);
    expect(causes).toEqual([]);
    expect(svg).toMatch(/>(crash|stall) alpha/);
  },
);

it('draws a cause of two incidents once, and shows it in the Cluster view during both', async () => {
  const { causes, svg, labels } = await show('etcd-3.4-text-partition-leader');
  expect(causes.map(formatLogCause)).toEqual([
    'Network fault at beta (inferred, likely)',
    'Disruptive election by beta (inferred, likely)',
  ]);
  expect(svg.match(/>Network fault at beta/g)).toHaveLength(1);
  expect(labels).toEqual([
    ['beta: Network fault (inferred, likely)'],
    ['beta: Network fault (inferred, likely)', 'beta: Disruptive election (inferred, likely)'],
  ]);
});
