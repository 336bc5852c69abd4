import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeSimulatedTrace } from '../../../../src-main/simulation/write-trace.ts';
import {
  EventSequenceDigest,
  getEventComparisonKey,
} from '../../../../src-main/trace/model/queries/run-outline.ts';
import type { RunComparisonScope } from '../../../../src-main/trace/model/queries/run-outline.ts';
import {
  describeEventSourceDivergence,
  findDivergence,
} from '../../../../src-main/trace/model/queries/divergence.ts';
import type { RunOutlineQuery, ComparedRun } from '../../../../src-main/trace/model/queries/divergence.ts';
import { formatEventId } from '../../../../src-main/trace/model/events.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';
import { openTrace } from '../../../../src-main/trace/reader/open.ts';
import type { TraceHandle } from '../../../../src-main/trace/reader/open.ts';
import fc from '../../../support/fast-check.ts';
import {
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  writer,
  type Plan,
} from '../../simulation/plain-schedule.ts';
import { sampleHeader } from '../sample-run.ts';

/**
 * Creates a fake trace in which each source's events are given as a list of comparison keys. The events are
 * one nanosecond apart.
 */
function listed(courses: Record<string, readonly string[]>): ComparedRun & { asked: number } {
  const run = {
    alignNs: 0,
    fromNs: 0,
    asked: 0,
    ask: ((params) => {
      run.asked++;
      const keys = courses[params.source] ?? [];
      const from = params.after === undefined ? 0 : Number(params.after.split('/')[2]);
      const part = keys.slice(from, from + params.limit);
      const digest = new EventSequenceDigest();
      for (const key of part) digest.add(key);
      const idOf = (at: number): string => `${params.source}/1/${from + at + 1}`;
      return Promise.resolve({
        count: part.length,
        digest: digest.text,
        last: part.length > 0 ? idOf(part.length - 1) : null,
        more: from + part.length < keys.length,
        steps: params.steps
          ? part.map((key, at) => ({ id: idOf(at), atNs: from + at, key, text: `does ${key}` }))
          : [],
      });
    }) satisfies RunOutlineQuery,
  };
  return run;
}

function partAt(a: readonly string[], b: readonly string[]): number | null {
  for (let at = 0; at < Math.max(a.length, b.length); at++) if (a[at] !== b[at]) return at;
  return null;
}

describe('the divergence of two runs', () => {
  const search = { sources: ['n1', 'n2'], scope: 'everything' as const };
  const course = fc.array(fc.constantFrom('a', 'b', 'ab', ''), { maxLength: 400 });

  it('is the first step that differs within its source, for runs of any length', async () => {
    await fc.assert(
      fc.property(course, course, course, async (shared, restA, restB) => {
        const [a, b] = [
          [...shared, ...restA],
          [...shared, ...restB],
        ];
        const found = await findDivergence(listed({ n1: a }), listed({ n1: b }), search);
        const at = partAt(a, b);
        expect(found?.first.same ?? null).toBe(at);
        if (at === null) return;
        expect(found?.first.a?.key).toBe(a[at]);
        expect(found?.first.b?.key).toBe(b[at]);
      }),
      { numRuns: 200 },
    );
  });

  it('is found among 100,000 steps with a few dozen queries', async () => {
    const long = Array.from({ length: 100_000 }, (_, at) => `append ${at}`);
    const changed = long.with(77_777, 'append otherwise');
    const [a, b] = [listed({ n1: long }), listed({ n1: changed })];
    const found = await findDivergence(a, b, search);
    expect(found?.first).toMatchObject({ source: 'n1', same: 77_777 });
    expect(a.asked).toBeLessThan(40);
    expect(await findDivergence(listed({ n1: long }), listed({ n1: [...long] }), search)).toBeNull();
  });

  it('is at the source that differs first after the alignment time, and the other sources are reported too', async () => {
    const a = listed({ n1: ['x', 'x', 'x', 'y'], n2: ['x', 'y'] });
    const b = listed({ n1: ['x', 'x', 'x', 'z'], n2: ['x'] });
    const found = await findDivergence(a, b, search);
    expect(found?.partings.map(({ source }) => source)).toEqual(['n2', 'n1']);
    expect(found?.first).toMatchObject({ a: { key: 'y' }, b: null });
    expect(found && describeEventSourceDivergence(found.first, { a: 'A', b: 'B' })).toBe(
      'A: does y. B: n2 has no further events.',
    );
  });

  it('is not searched for once the search is cancelled', async () => {
    const a = listed({ n1: ['x'] });
    const found = await findDivergence(a, listed({ n1: ['y'] }), { ...search, isCancelled: () => true });
    expect(found).toBeNull();
    expect(a.asked).toBe(0);
  });
});

describe('two traces of one schedule', () => {
  const plan = (changes: Plan = {}): Plan => ({
    clients: [writer('c1', 40, 30)],
    actions: [createFaultAction(900 * MS, { type: 'kill', node: '@0' }, 400 * MS)],
    untilMs: 2_500,
    ...changes,
  });
  const changed = plan({ options: { maxEntriesPerMessage: 1 } });
  const slower = plan({ options: { preVote: false } });
  let folder: string;
  const open: TraceHandle[] = [];

  async function traced(name: string, of: Plan): Promise<TraceHandle> {
    const file = path.join(folder, `${name}.qlab`);
    await writeSimulatedTrace(plainSchedule(of), file, sampleHeader());
    const trace = openTrace(file);
    open.push(trace);
    return trace;
  }
  const compared = (trace: TraceHandle, alignNs = 0, fromNs = 0): ComparedRun => ({
    alignNs,
    fromNs,
    ask: (params) => Promise.resolve(trace.query('outline', params)),
  });
  const sources = ['n1', 'n2', 'n3', 'lab'];

  beforeAll(() => {
    folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-divergence-'));
  });
  afterAll(() => {
    for (const trace of open) trace.close();
    rmSync(folder, { recursive: true, force: true });
  });

  /** Finds the divergence by brute force: source by source, event by event. */
  function expected(
    a: Plan,
    b: Plan,
    scope: RunComparisonScope,
  ): { a?: TraceEvent; b?: TraceEvent } | undefined {
    const pairs: { a?: TraceEvent; b?: TraceEvent; atNs: number }[] = [];
    const courseOf = (events: readonly TraceEvent[], source: string): TraceEvent[] =>
      events.filter((event) => event.source === source && getEventComparisonKey(event, scope) !== undefined);
    const [one, other] = [runWithTrace(plainSchedule(a)).trace, runWithTrace(plainSchedule(b)).trace];
    for (const source of sources) {
      const [x, y] = [courseOf(one, source), courseOf(other, source)];
      const key = (event: TraceEvent | undefined): string | undefined =>
        event && getEventComparisonKey(event, scope);
      for (let at = 0; at < Math.max(x.length, y.length); at++) {
        if (key(x[at]) === key(y[at])) continue;
        const [left, right] = [x[at], y[at]];
        pairs.push({
          ...(left ? { a: left } : {}),
          ...(right ? { b: right } : {}),
          atNs: Math.min(left?.atNs ?? Infinity, right?.atNs ?? Infinity),
        });
        break;
      }
    }
    return pairs.sort((p, q) => p.atNs - q.atNs)[0];
  }

  it('diverge at the expected event when one option is changed', async () => {
    const first = await traced('plain', plan());
    for (const [name, other] of Object.entries({ changed, slower })) {
      const second = await traced(name, other);
      for (const scope of ['everything', 'elections'] as const) {
        const found = await findDivergence(compared(first), compared(second), { sources, scope });
        const wanted = expected(plan(), other, scope);
        expect(found?.first.a?.id).toBe(wanted?.a && formatEventId(wanted.a));
        expect(found?.first.b?.id).toBe(wanted?.b && formatEventId(wanted.b));
      }
    }
  });

  it('differ only at the end when one run is longer', async () => {
    const whole = await traced('whole', plan());
    const half = await traced('half', plan({ untilMs: 1_500 }));
    const found = await findDivergence(compared(whole), compared(half), { sources, scope: 'everything' });
    for (const { a, b } of found?.partings ?? []) {
      expect(a?.atNs).toBeGreaterThan(1_400 * MS);
      expect(b).toBeNull();
    }
    expect(found?.partings.length).toBeGreaterThan(0);
  });

  it('do not diverge when identical, whether compared from the start or from a later time', async () => {
    const [one, same] = [await traced('one', plan()), await traced('same', plan())];
    for (const fromNs of [0, 900 * MS]) {
      for (const [a, b] of [
        [one, one],
        [one, same],
      ] as const) {
        const found = await findDivergence(compared(a, fromNs, fromNs), compared(b, fromNs, fromNs), {
          sources,
          scope: 'everything',
        });
        expect(found).toBeNull();
      }
    }
    // Make sure that there were events to compare, so that the test does not pass trivially.
    const all = one.query('outline', {
      source: 'n2',
      scope: 'everything',
      fromNs: 0,
      limit: 65_536,
      steps: false,
    });
    expect(all.count).toBeGreaterThan(50);
  });
});
