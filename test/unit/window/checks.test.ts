import { beforeEach, describe, expect, it } from 'vitest';
import type { FindingRow } from '../../../src-main/api/index.ts';
import { useChecksStore } from '../../../src-renderer/features/checks/checks-store.ts';
import { layoutViolationDiagram } from '../../../src-main/explain/findings/violation-diagram-layout.ts';
import { buildRuleStatusRows } from '../../../src-main/explain/findings/check-rows.ts';
import { useSteppingStore } from '../../../src-renderer/features/playback/stepping-store.ts';
import { useCursorStore } from '../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { useSelectionStore } from '../../../src-renderer/stores/selection.ts';
import { rule, staleRead, traceCheck } from './check-fixtures.ts';
import type { FakeLab } from './fake-lab.ts';
import { openWindow, RUN, settle, snapshotAt, summary } from './fake-lab.ts';
import { listFacts } from '../../support/facts.ts';

const recorded = (of: string, atNs: number): FindingRow => ({
  rule: of,
  atNs,
  event: 'n1/1/9',
  text: `${of} was violated`,
  events: ['n1/1/4', 'n1/1/9'],
});

describe('the list of rules', () => {
  it('puts violated rules first, then unknown ones, each group in documentation order', () => {
    const rules = [
      rule('election-safety'),
      rule('log-matching', { verdict: 'unknown', reason: 'event 4 of n1 is missing' }),
      rule('monotonic', { verdict: 'violated', violations: 3 }),
    ];
    const rows = buildRuleStatusRows(traceCheck(staleRead(), rules), null);
    expect(rows.map(({ id }) => id)).toEqual([
      'monotonic',
      'linearizability',
      'log-matching',
      'election-safety',
    ]);
    expect(rows[2]?.reason).toBe('event 4 of n1 is missing');
  });

  it('shows how stale the results were next to the stale reads rule', () => {
    const staleness = { answers: 3, medianMs: 0, worstMs: 1_204.5, medianEntries: 0, worstEntries: 17 };
    const check = { ...traceCheck(null, [rule('monotonic'), rule('stale-reads')]), staleness };
    expect(buildRuleStatusRows(check, null).map(({ measured }) => measured && listFacts(measured))).toEqual([
      undefined,
      ['3', '0 ms', '0', '1.20 s', '17'],
      undefined,
    ]);
  });

  it('shows the current verdicts of a live run instead of those of an earlier check', () => {
    const live = {
      rules: [{ id: 'election-safety', verdict: 'violated', checked: 9, violations: 1 } as const],
      findings: 1,
      behindMs: 40,
      stopsAtFinding: false,
      frozenAt: null,
    };
    expect(buildRuleStatusRows(traceCheck(), live)).toEqual([{ ...live.rules[0], reason: null }]);
  });
});

describe('the diagram of a linearizability violation', () => {
  const layout = layoutViolationDiagram(staleRead(), 800);

  it('has one lane per client, with a bar from each call to its return', () => {
    expect(layout.lanes.map(({ name }) => name)).toEqual(['c1', 'c2']);
    expect(layout.bars.map(({ role, text }) => [role, text])).toEqual([
      ['origin', 'write on'],
      ['step', 'write off'],
      ['failing', 'read on'],
    ]);
    const read = layout.bars[2];
    expect((read?.x ?? 0) + (read?.width ?? 0)).toBe(layout.failsX);
    expect(layout.failsX).toBeLessThan(layout.widthPx);
  });

  it('numbers the operations in the order in which they took effect', () => {
    const long = (id: string, from: number, to: number | null) => ({
      id,
      process: id,
      text: `write ${id}`,
      invoked: from,
      completed: to,
    });
    const drawn = layoutViolationDiagram(
      staleRead({
        contradiction: [long('a', 1, 6), long('b', 2, 7), long('c', 3, null), long('d', 4, 8)],
        lastOrder: ['c', 'b', 'a'].map((id) => ({ id, leaves: id })),
        stuckAt: 'd',
        failsAt: 8,
        origin: null,
      }),
      700,
    );
    expect(drawn.order.map(({ number }) => number)).toEqual([1, 2, 3]);
    const places = drawn.order.map(({ x }) => x);
    expect(places).toEqual(places.toSorted((a, b) => a - b));
    for (const [at, id] of ['c', 'b', 'a'].entries()) {
      const bar = drawn.bars.find(({ operation }) => operation.id === id);
      expect(drawn.order[at]?.x).toBeGreaterThan(bar?.x ?? Infinity);
      expect(drawn.order[at]?.x).toBeLessThan((bar?.x ?? 0) + (bar?.width ?? 0));
    }
    expect(drawn.bars.map(({ open }) => open)).toEqual([false, false, true, false]);
  });

  it('keeps labels apart, and always labels the time at which no valid order remains', () => {
    const many = Array.from({ length: 9 }, (_, at) => ({
      id: `c${at}/1`,
      process: `c${at}`,
      text: 'write a rather long value that does not fit in a small bar',
      invoked: at * 1e6,
      completed: at * 1e6 + 5e5,
    }));
    const { ticks, failsX, bars } = layoutViolationDiagram(
      staleRead({ contradiction: many, stuckAt: 'c8/1', failsAt: 85e5, origin: null, lastOrder: [] }),
      600,
    );
    const labelled = ticks.filter(({ text }) => text !== null);
    expect(labelled.at(-1)?.x).toBe(failsX);
    for (const [at, { x }] of labelled.slice(1).entries())
      expect(x - (labelled[at]?.x ?? 0)).toBeGreaterThan(70);
    for (const { text, width } of bars) expect(text.length * 6).toBeLessThanOrEqual(width);
  });
});

describe('the checks of the open run', () => {
  let lab: FakeLab;
  beforeEach(async () => {
    ({ lab } = openWindow());
    lab.setRuns(summary());
    await useRunStore().open(RUN);
  });

  it('report their progress, and keep the result after the subscription ends', () => {
    const checks = useChecksStore();
    checks.begin();
    lab.tellCheck({ phase: 'rules', share: 0.4, check: null });
    expect(checks.progress).toEqual({ phase: 'rules', share: 0.4 });
    lab.tellCheck({ phase: 'orders', share: 1, check: traceCheck(staleRead()) });
    expect([checks.progress, checks.violations, lab.isChecking]).toEqual([null, 1, false]);
  });

  it('stop when the user leaves the view, and report why they failed', () => {
    const checks = useChecksStore();
    checks.begin();
    expect(lab.isChecking).toBe(true);
    checks.stop();
    expect(lab.isChecking).toBe(false);
    checks.begin();
    lab.tellCheck('It took too much memory.');
    expect([checks.error, checks.progress]).toEqual(['It took too much memory.', null]);
  });

  it('let callers await the complete result', async () => {
    const checks = useChecksStore();
    const whole = checks.whole();
    lab.tellCheck({ phase: 'orders', share: 1, check: traceCheck() });
    expect((await whole).events).toBe(120);
    expect(await checks.whole()).toBe(await whole);
  });

  it('let the user step to their findings, even if the trace has recorded none', async () => {
    const checks = useChecksStore();
    const stepping = useSteppingStore();
    checks.begin();
    lab.tellCheck({ phase: 'orders', share: 1, check: traceCheck(staleRead({ failsAt: 5e9 })) });
    await stepping.step('finding', 'next');
    expect(useCursorStore().atNs).toBe(5e9);
    expect(useSelectionStore().item).toEqual({ kind: 'operation', id: 'c2/7' });
  });

  it('give a lower bound until they are done, if a rule has more violations than the trace keeps', async () => {
    lab.onQuery('findings', () => ({
      findings: Array.from({ length: 16 }, (_, at) => recorded('monotonic', at)),
    }));
    const checks = useChecksStore();
    await settle();
    expect(checks.count).toEqual({ violations: 16, isLowerBound: true });
    checks.begin();
    const rules = [rule('monotonic', { verdict: 'violated', violations: 100 })];
    lab.tellCheck({ phase: 'orders', share: 1, check: traceCheck(staleRead(), rules) });
    expect(checks.count).toEqual({ violations: 101 });
  });

  it('are repeated if the run has since found a difference between the disks', async () => {
    const checks = useChecksStore();
    checks.begin();
    lab.tellCheck({ phase: 'orders', share: 1, check: traceCheck() });
    await settle();
    expect(lab.isChecking).toBe(false);
    lab.onQuery('findings', () => ({
      findings: [{ ...recorded('state-machine-safety', 9e9), event: null, events: [] }],
    }));
    lab.setRuns(summary({ findings: 1 }));
    await settle();
    expect(lab.isChecking).toBe(true);
  });

  it('load the findings of a live run only when their number changes', async () => {
    useChecksStore();
    lab.setRuns(summary({ status: 'live' }));
    await settle();
    let loads = 0;
    lab.onQuery('findings', () => {
      loads++;
      return { findings: [] };
    });
    for (const findings of [0, 0, 0, 1, 1]) {
      lab.push(
        snapshotAt(2e9, {
          checks: { rules: [], findings, behindMs: 0, stopsAtFinding: false, frozenAt: null },
        }),
      );
      await settle();
    }
    expect(loads).toBe(2);
  });

  it('take the verdicts of a live run from its snapshots and the findings from its trace', async () => {
    const checks = useChecksStore();
    lab.setRuns(summary({ status: 'live' }));
    await settle();
    lab.onQuery('findings', () => ({ findings: [recorded('monotonic', 1e9)] }));
    const rules = [{ id: 'monotonic', verdict: 'violated', checked: 3, violations: 1 } as const];
    lab.push(
      snapshotAt(2e9, {
        checks: { rules: [...rules], findings: 1, behindMs: 20, stopsAtFinding: false, frozenAt: null },
      }),
    );
    await settle();
    expect(checks.rules.map(({ verdict }) => verdict)).toEqual(['violated']);
    expect(checks.findings.map(({ text }) => text)).toEqual(['monotonic was violated']);
  });
});
