/** Tests what the Cluster and Latency views show about writes and their faults. */
import { describe, expect, it } from 'vitest';
import { listAllLinks } from '../../../src-main/api/index.ts';
import { listStepDelaysNs } from '../../../src-main/explain/following/followed-item.ts';
import { summarizeOperations } from '../../../src-main/trace/model/queries/latency.ts';
import { listChartPoints, stepAlongLine } from '../../../src-renderer/components/charts/chart-points.ts';
import { layOutFaultBars } from '../../../src-renderer/components/charts/fault-bars.ts';
import { measureCurrentLoad } from '../../../src-renderer/features/cluster/current-load.ts';
import type { TopologyLayout } from '../../../src-renderer/features/cluster/topology/layout.ts';
import { layoutLinks } from '../../../src-renderer/features/cluster/topology/links.ts';
import { layoutSharedLabels } from '../../../src-renderer/features/cluster/topology/shared-labels.ts';
import { findRowTarget } from '../../../src-renderer/features/query/row-target.ts';
import fc from '../../support/fast-check.ts';

it('shows the latency of the last second, and none once nothing is acknowledged', () => {
  const buckets = [[2, 2, 2], [], [50], [60], [], [], [], []].map((ms, at) =>
    summarizeOperations(
      { fromNs: at * 250e6, toNs: (at + 1) * 250e6 },
      { invoked: 1, failed: 0, unknown: 0 },
      ms.map((one) => one * 1e6),
    ),
  );
  expect([1e9, 1.3e9, 2e9, 9e9].map((atNs) => measureCurrentLoad(buckets, atNs))).toEqual([
    { perSecond: 5, latency: { typicalMs: 2, slowestMs: 60 } },
    { perSecond: 2, latency: { typicalMs: 50, slowestMs: 60 } },
    { perSecond: 0, latency: null },
    null,
  ]);
  const busy = buckets.map((bucket) => ({ ...bucket, acknowledged: bucket.acknowledged * 10 }));
  expect([buckets, busy].map((all) => measureCurrentLoad(all, 1.5e9)?.perSecond)).toEqual([2, 0]);
});

describe('the links of nine nodes', () => {
  const nodes = Array.from({ length: 9 }, (_, at) => `n${at + 1}`);
  const layout = {
    centres: nodes.map((_, at) => ({ x: at * 100, y: at * at })),
    box: { width: 9, height: 9 },
  };
  const links = layoutLinks(nodes, layout as TopologyLayout, 16, new Map());
  const all = listAllLinks(nodes);
  const delay = (ms: number, targets: string[]) => ({
    type: 'delay' as const,
    targets,
    parameters: { delay: { kind: 'fixed', ms } },
  });

  it('have one label for each fault', () => {
    const reset = {
      type: 'reset' as const,
      targets: ['n1>n2', 'n2>n1', 'n3>n2'],
      parameters: { everyMs: 500 },
    };
    const faults = [delay(150, all), reset, delay(5, listAllLinks(nodes.slice(0, 3)))];
    expect(layoutSharedLabels(faults, links).map(({ text }) => text)).toEqual([
      'delay 150 ms on all links',
      'reset every 500 ms on 2 links of n2',
      'delay 5 ms on 3 links',
    ]);
  });

  it('have one label if each has its own delay', () => {
    expect(
      layoutSharedLabels(
        all.map((link, at) => delay(at, [link])),
        links,
      ),
    ).toMatchObject([{ text: 'delay on all links' }]);
  });
});

it('gives every fault a bar at its own time, and keeps the bars and labels of a row apart', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.tuple(fc.nat(900), fc.nat(300)), { maxLength: 30, size: 'max' }),
      fc.integer({ min: 1, max: 4 }),
      (spans, rows) => {
        const faults = spans.map(([left, width], at) => ({
          title: String(at),
          left,
          right: Math.min(left + width, 900),
        }));
        const bars = layOutFaultBars(faults, { width: 900, rows, measure: () => 200 });
        const misplaced = faults.filter(
          ({ title, left, right }) =>
            !bars.some(
              (bar) => bar.titles.includes(title) && bar.left <= left && bar.right >= right && bar.row < rows,
            ),
        );
        const covered = bars.filter((bar, at) =>
          bars
            .slice(0, at)
            .some(
              ({ row, right, label }) => row === bar.row && Math.max(right, label.right) > bar.label.left,
            ),
        );
        expect([...misplaced, ...covered]).toEqual([]);
      },
    ),
  );
});

it('steps across a gap in a line, and stops at its ends', () => {
  const points = listChartPoints([{ points: [1, NaN, 3].map((y, x) => ({ x, y })) }]);
  expect([-1, 1, 10].map((by) => stepAlongLine(points, { line: 0, x: 0.1 }, by)?.x)).toEqual([0, 2, 2]);
});

it('measures a step from the previous step on its own node', () => {
  const steps = [
    { node: 'n5', atNs: 1 },
    { node: 'n2', atNs: 190 },
    { node: 'n5', atNs: 193 },
  ];
  expect(listStepDelaysNs(steps)).toEqual([null, null, 192]);
});

it('finds the operation in a row of SQL', () => {
  expect(findRowTarget(['id', 'invoked_s'], ['c1/7', '2.000'])?.operation).toBe('c1/7');
});
