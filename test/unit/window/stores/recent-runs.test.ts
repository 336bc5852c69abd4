import { describe, expect, it } from 'vitest';
import type { RunSummary } from '../../../../src-main/api/index.ts';
import { createUnreadableRunSummary } from '../../../../src-main/api/run-summary.ts';
import { useHomeStore } from '../../../../src-renderer/features/home/home-store.ts';
import {
  describeResult,
  formatLastUse,
  selectRecentRuns,
} from '../../../../src-renderer/features/runs/recent-runs.ts';
import { useViewStore } from '../../../../src-renderer/stores/view.ts';
import { openWindow } from '../fake-lab.ts';

const day = (number: number): string => `2026-03-0${number}T10:00:00.000Z`;

function saved(runId: string, changes: Partial<RunSummary> = {}): RunSummary {
  const empty = createUnreadableRunSummary(runId, '');
  return { ...empty, status: 'complete', error: null, startedAt: day(5), ...changes };
}

describe('the recent runs', () => {
  it('are the live run and those opened last, however old their logs are', () => {
    const runs = [
      saved('never opened'),
      saved('opened before', { openedAt: day(6) }),
      saved('unreadable', { status: 'refused', openedAt: day(9) }),
      saved('old logs', { startedAt: day(1), openedAt: day(7) }),
      saved('live', { status: 'live', startedAt: day(2) }),
    ];
    expect(selectRecentRuns(runs).map(({ runId }) => runId)).toEqual(['live', 'old logs', 'opened before']);
  });

  it('are dated by their last opening', () => {
    const run = saved('old logs', { startedAt: day(1), openedAt: day(7) });
    expect(formatLastUse(run, new Date(Date.parse(day(7)) + 600_000))).toBe('10 minutes ago');
  });

  it('list a solved exercise as solved, whatever happened to its cluster', () => {
    expect(describeResult(saved('a', { isSolved: true, headline: 'No leader', findings: 1 }))).toBe('Solved');
  });

  it('have no result unless it is known, and no count of the findings that were kept', () => {
    expect(describeResult(saved('a', { findings: 0, elections: 3 }))).toBe('');
    expect(describeResult(saved('a', { findings: 20 }))).toBe('A rule was violated');
    expect(describeResult(saved('a', { headline: 'etcd lost its leader' }))).toBe('etcd lost its leader');
    const verification = { state: 'damaged', text: 'a page is missing' } as const;
    expect(describeResult(saved('a', { headline: 'etcd lost its leader', verification }))).toMatch(/damaged/);
  });
});

it('Home returns from a list to its start page when it is chosen again', () => {
  openWindow();
  const home = useHomeStore();
  home.show('runs');
  expect(home.page).toBe('runs');
  useViewStore().show('home');
  expect(home.page).toBe('start');
});
