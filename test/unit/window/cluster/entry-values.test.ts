/** Tests the values that entries show on the nodes and in the log grid. */
import { rmSync } from 'node:fs';
import { describe, expect, it, onTestFinished } from 'vitest';
import {
  FULL_COVERAGE,
  getVocabulary,
  hasShortLogs,
  RAFT_VOCABULARY,
} from '../../../../src-main/api/index.ts';
import type { NodeLogsSlice } from '../../../../src-main/api/index.ts';
import { cutValue, getShownValue } from '../../../../src-main/explain/wording/entry-values.ts';
import { getShortLogsParams } from '../../../../src-renderer/features/cluster/picture/short-logs.ts';
import { layoutLogTail, readLogTail } from '../../../../src-renderer/features/cluster/topology/log-tail.ts';
import { buildNodeModels } from '../../../../src-renderer/features/cluster/topology/node-model.ts';
import { countPageColumns } from '../../../../src-renderer/features/timeline/log-paging.ts';
import { buildLogMatrixRows } from '../../../../src-renderer/features/timeline/matrix-rows.ts';
import { withTrace } from '../../exchange/exchange-helpers.ts';
import { simulateBuiltInScenario } from '../../trace/duel-trace.ts';
import { node } from '../fake-lab.ts';

/** Returns the nodes and the grid just before the nodes shut down. */
async function showEnd(scenario: string) {
  const { folder, file } = await simulateBuiltInScenario(scenario);
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  return withTrace(file, (trace) => {
    const { durationNs, protocol, options } = trace.query('info', {});
    const stopped = trace.query('stateAt', { atNs: durationNs }).nodes;
    const atNs = Math.min(...stopped.map(({ statusSinceNs }) => statusSinceNs)) - 1;
    const words = getVocabulary(protocol);
    const logs = trace.query('logs', getShortLogsParams(atNs));
    const state = trace.query('stateAt', { atNs });
    return {
      models: buildNodeModels(state, atNs, { words, coverage: FULL_COVERAGE, options }, [], logs),
      rows: buildLogMatrixRows(logs, [1], words),
    };
  });
}

function sliceOf(cells: number[], labels: (string | null)[]): NodeLogsSlice {
  const own = { node: 'n1', commit: 1, applied: 1, durable: 1, compacted: 0, snapshot: null, cells, labels };
  return { firstIndex: 1, lastIndex: cells.length, nodes: [own], commands: [] };
}

describe('a node', () => {
  it('shows the value that it holds, even if one ballot has two', async () => {
    const { models, rows } = await showEnd('bugs/ballot-reused');
    expect(models.map(({ log }) => log?.cells[0]?.value)).toEqual(['x=2', 'x=1', 'x=2']);
    expect(rows.map(({ cells }) => cells[0]?.value)).toEqual(['x=2', 'x=1', 'x=2']);
    expect(rows[1]?.cells[0]?.title).toContain('n2, slot 1 of ballot 1.n1: x=1 (accepted');
    expect(rows.map(({ cells }) => cells[0]?.isOverruled)).toEqual([false, true, false]);
    expect(models[1]?.description).toContain('slot 1 of ballot 1.n1: x=1 (not known to be chosen)');
    expect(models.map(({ term }) => term)).toEqual(['ballot 1.n1', 'promised 1.n1', 'promised 1.n1']);
  });

  it('shows its promise beside its own ballot in basic Paxos', () => {
    const ownBallot = { ballot: 101, slot: 1, stage: 'outbid', by: 102, begunNs: 0, atNs: 0 } as const;
    const nodes = [node('n1', { role: 'proposer', term: 102, ownBallot })];
    const run = { words: getVocabulary('basic-paxos'), coverage: FULL_COVERAGE, options: {} };
    expect(buildNodeModels({ nodes, faults: [] }, 0, run)).toMatchObject([
      { term: 'promised 1.n2', note: '1.n1 preempted by 1.n2' },
    ]);
  });

  it('does not put an older value on the entry that replaced it', () => {
    const replaced = node('n1', { lastIndex: 1, log: [{ first: 1, last: 1, term: 2 }] });
    expect(readLogTail(replaced, sliceOf([1], ['lamp=red'])).cells).toMatchObject([
      { term: 1, value: 'lamp=red' },
    ]);
    expect(readLogTail(replaced, null).cells).toMatchObject([{ term: 2, value: null }]);
  });

  it.each([132, 138, 194])('fits its newest value into %i units', (width) => {
    const labels = ['no-op', 'lamp=red', `lamp=${'灯'.repeat(20)}`];
    const log = readLogTail(node('n1'), sliceOf([1, 1, 12], labels));
    const { cells, label, labelX } = layoutLogTail(log, width, true, RAFT_VOCABULARY);
    expect(cells.at(-1)).toMatchObject({ term: '12', value: expect.stringMatching(/^lamp=灯+…$/) });
    expect(label).toBe('#3');
    expect(labelX + 2 * 7.2).toBeLessThanOrEqual(width + 4);
  });

  it.each([
    [250, ['4.n1 colour=green', '5.n1 colour=red']],
    [210, ['4 colour=green', '5 colour=red']],
    [160, ['4 …', '5.n1 colour=red']],
  ])('shows in %i units that an earlier value is still there', (width, expected) => {
    const log = readLogTail(node('n1'), sliceOf([401, 501], ['colour=green', 'colour=red']));
    const { cells } = layoutLogTail(log, width, true, getVocabulary('paxos'));
    expect(cells.map(({ term, value }) => `${term} ${value}`)).toEqual(expected);
  });
});

describe('a value', () => {
  it('is not shown under load or in a long log', () => {
    const isShown = (clients: number, lastIndex: number) =>
      hasShortLogs({ clients, nodes: [node('n1', { lastIndex })] });
    expect([isShown(0, 100), isShown(0, 101), isShown(1, 1)]).toEqual([true, false, false]);
  });

  it('is not shown for a no-op or a redacted entry', () => {
    expect(['no-op', '#0123456789abcdef=#fedcba9876543210', 'a=#f00'].map(getShownValue)).toEqual([
      null,
      null,
      'a=#f00',
    ]);
  });

  it('keeps part of both sides when it is cut', () => {
    const values = ['lamp=red', 'lamp=ultramarine', 'temperature=20', 'temperature=freezing'];
    expect(values.map((value) => cutValue(value, 10))).toEqual([
      'lamp=red',
      'lamp=ultr…',
      'temper…=20',
      'temp…=fre…',
    ]);
  });
});

it('puts as many columns on a page of the grid as fit on every page', () => {
  expect(countPageColumns([], 36, 360)).toBe(10);
  expect(countPageColumns([36, 108, 108], 36, 360)).toBe(6);
  expect(countPageColumns([500], 36, 360)).toBe(1);
});
