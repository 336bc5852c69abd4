/** Tests queries about the ballots in a trace of basic Paxos (leaderless). */
import { rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { formatScenarioResult } from '../../../../src-main/cli/run/format-scenario-result.ts';
import { BallotTracker } from '../../../../src-main/trace/model/protocols/ballots.ts';
import type { BallotOutcomeBucket, BallotRow } from '../../../../src-main/trace/model/protocols/ballots.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { openTrace, type TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import { duelTrace, type DuelTrace } from '../duel-trace.ts';
import {
  getPositionAt,
  type RowPosition,
  type TablePage,
} from '../../../../src-main/trace/model/queries/table-page.ts';

let duel: DuelTrace;
let trace: TraceHandle;
let endNs: number;
let all: BallotRow[];
beforeAll(async () => {
  duel = await duelTrace();
  trace = openTrace(duel.file);
  endNs = trace.query('info', {}).durationNs + 1;
  all = trace.query('ballots', { fromNs: 0, toNs: endNs, limit: 500 }).ballots;
});
afterAll(() => {
  trace.close();
  rmSync(duel.folder, { recursive: true });
});

const sum = (
  crowds: readonly Pick<BallotOutcomeBucket, 'chosen' | 'outbid'>[],
  of: 'chosen' | 'outbid',
): number => crowds.reduce((total, one) => total + one[of], 0);

describe('the ballots of duelling proposers', () => {
  it('record that each preempted ballot lost to a higher ballot of the other proposer', () => {
    const lost = all.filter(({ end }) => end === 'outbid');
    expect(lost.length).toBeGreaterThanOrEqual(5);
    for (const { ballot, by, proposer } of lost) {
      const winner = all.find((row) => row.ballot === by);
      expect(winner?.proposer).not.toBe(proposer);
      expect(winner?.ballot).toBeGreaterThan(ballot);
    }
  });

  it.each([false, true])('can be read page by page (backward: %s)', (isBackward) => {
    const read: unknown[] = [];
    for (let start: RowPosition | null = getPositionAt(isBackward ? endNs : 0); start !== null;) {
      const page: TablePage = trace.query('tablePage', { table: 'ballots', start, isBackward, limit: 2 });
      read.push(...page.items.map((item) => 'ballot' in item && item.ballot));
      start = page.next;
    }
    expect(isBackward ? read.reverse() : read).toEqual(all);
  });

  it('record the value chosen in each slot, its original proposer, and the reason', () => {
    const chosen = all.filter(({ end }) => end === 'chosen');
    expect(chosen.map(({ slot, proposer, value }) => [slot, proposer, value?.from, value?.command])).toEqual([
      [1, 'n1', 'n2', 'put colour green'],
      [2, 'n1', 'n1', 'put colour red'],
    ]);
    expect(chosen.map(({ value }) => value?.reason)).toEqual([
      expect.stringMatching(/^the value that n\d accepted in ballot \d+\.n\d$/),
      expect.stringMatching(/^its own value, because none of .* has accepted a value$/),
    ]);
  });

  it('are returned whole for a time range that overlaps only part of them', () => {
    const long = all.find(({ end }) => end === 'chosen');
    const middleNs = ((long?.begunNs ?? 0) + (long?.endedNs ?? 0)) / 2;
    const window = { fromNs: Math.floor(middleNs), toNs: Math.floor(middleNs) + 1_000, limit: 500 };
    const { ballots } = trace.query('ballots', window);
    expect(ballots).toContainEqual(long);
    // The result also includes a proposer that is backing off after being preempted.
    expect(ballots.map(({ end }) => end)).toContain('outbid');
  });

  it('are aggregated when they exceed the limit, and the counts match the totals of the run', () => {
    const few = trace.query('ballots', { fromNs: 0, toNs: endNs, limit: 2 });
    expect(few.ballots).toHaveLength(2);
    expect(few.total).toBe(all.length);
    const outbid = all.filter(({ end }) => end === 'outbid').length;
    // Test both code paths: the query counts narrow time buckets from individual events, and wide ones from
    // the recorder's aggregates.
    for (const window of [
      { fromNs: 0, toNs: endNs, buckets: 100 },
      { fromNs: 0, toNs: 1e9, buckets: 10 },
    ]) {
      const { ballots, crowds } = trace.query('ballots', { ...window, limit: 2 });
      expect(ballots).toEqual([]);
      expect([sum(crowds, 'chosen'), sum(crowds, 'outbid')]).toEqual([2, outbid]);
    }
    const { ballots: counts = [] } = trace.query('totals', {});
    expect([sum(counts, 'chosen'), sum(counts, 'outbid')]).toEqual([2, outbid]);
    expect(duel.result.ballots).toEqual(counts);
  });

  it('are the targets of stepping from one election to the next', () => {
    const ends = all
      .map(({ endedNs, ballot }) => ({ endedNs, ballot }))
      .sort((a, b) => (a.endedNs ?? 0) - (b.endedNs ?? 0));
    const met: number[] = [];
    for (let at = { atNs: 0, id: 'lab/1/0' }; ;) {
      const step = trace.query('step', { ...at, direction: 'next', kind: 'election' });
      if (step === null || !('id' in step)) break;
      met.push(step.ballot ?? 0);
      at = { atNs: step.atNs, id: step.id };
    }
    expect(met.toSorted()).toEqual(ends.map(({ ballot }) => ballot).toSorted());
  });

  it('collect promises and acceptances over time, and record their outcome', () => {
    const won = all.find(({ end }) => end === 'chosen');
    const { ballot = 0, begunNs = 0, endedNs } = won ?? {};
    const counted = (atNs: number) => {
      const answers = trace.query('ballot', { ballot, atNs });
      return [answers?.promises, answers?.acceptances].map(
        (phase) => phase?.answers.filter(({ stage }) => stage === 'counted').length,
      );
    };
    expect(counted(begunNs)).toEqual([0, 0]);
    expect(counted(won?.value?.proposedNs ?? 0)).toEqual([2, 0]);
    expect(counted(endedNs ?? 0)).toEqual([2, 2]);
    expect(trace.query('ballot', { ballot, atNs: endNs })?.course).toEqual(won);
    expect(trace.query('ballot', { ballot: 9_901, atNs: endNs })).toBeNull();
  });

  it('do not split the lanes: a node is a proposer for as long as it runs', () => {
    const { segments } = trace.query('lanes', { fromNs: 0, toNs: endNs });
    const running = segments.filter(({ status, role }) => status === 'running' && role === 'proposer');
    expect(running.map(({ node, term }) => [node, term])).toEqual([
      ['n1', 0],
      ['n2', 0],
      ['n3', 0],
    ]);
  });
});

it('the result of a basic Paxos run lists ballots instead of elections', () => {
  const told = formatScenarioResult(duel.scenario, duel.result, { details: true });
  expect(told).toMatch(/^proposer {2}ballots chosen {2}ballots preempted\nn1 +2 +\d+\nn2 +0 +\d+$/m);
  expect(told).not.toMatch(/leader|detection|campaign/);
});

it('the result of a run says that a leader without a quorum could not commit', () => {
  const leaderless = [{ atMs: 210, leader: 'n3', ms: null, endedBy: null, term: null }];
  expect(
    formatScenarioResult(duel.scenario, { ...duel.result, protocol: 'raft', leaderless }, { details: true }),
  ).toContain('n3 could not commit from 0.210 s until the end');
});

describe('a ballot whose proposer crashes', () => {
  const event = (atNs: number, payload: object): TraceEvent =>
    ({ source: 'n1', incarnation: 1, seq: atNs, step: 0, atNs, reason: '', ...payload }) as TraceEvent;
  const fold = (...events: readonly TraceEvent[]): BallotRow[] => {
    const folded = new BallotTracker(() => ({ from: 'n1', command: 'put x 1' }));
    for (const one of events) folded.feed(one);
    return folded.rows;
  };
  const begun = event(10, { kind: 'ballot', stage: 'begun', slot: 1, ballot: 101 });
  const died = event(30e6, { source: 'lab', kind: 'process-exited', node: 'n1', of: 1 });

  it('ends at the crash', () => {
    expect(fold(begun, died)).toMatchObject([{ end: 'died', endedNs: 30e6, by: null }]);
  });

  it('has its backoff cut short by the crash', () => {
    const outbid = event(10e6, {
      kind: 'ballot',
      stage: 'outbid',
      slot: 1,
      ballot: 101,
      by: 102,
      pauseMs: 500,
    });
    expect(fold(begun, outbid, died)).toMatchObject([{ end: 'outbid', by: 102, pauseMs: 20 }]);
  });
});
