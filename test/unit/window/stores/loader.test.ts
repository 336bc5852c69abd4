import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { effectScope, reactive } from 'vue';
import type { EffectScope } from 'vue';
import { FULL_COVERAGE } from '../../../../src-main/api/index.ts';
import { useExercisesStore } from '../../../../src-renderer/features/exercises/exercises-store.ts';
import { useLatencyData } from '../../../../src-renderer/features/latency/latency-data.ts';
import { useLoader, type LoaderOptions } from '../../../../src-renderer/stores/loader.ts';
import { useRunStore } from '../../../../src-renderer/stores/run.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary, type FakeFrames, type FakeLab } from '../fake-lab.ts';

let lab: FakeLab;
let frames: FakeFrames;
let scope: EffectScope;
beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  ({ lab, frames } = openWindow());
  scope = effectScope();
});
afterEach(() => {
  scope.stop();
  vi.useRealTimers();
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

async function pass(ms: number): Promise<void> {
  await settle();
  frames.pass(ms);
  await vi.advanceTimersByTimeAsync(ms);
  await settle();
}

describe('a loader', () => {
  function createLoader(options: LoaderOptions<string> = {}) {
    const state = reactive({ source: 'A', key: 1 as number | null, version: 0 });
    const loads: PromiseWithResolvers<string>[] = [];
    const asked: string[] = [];
    const load = (key: number): Promise<string> => {
      asked.push(`${state.source}${key}`);
      loads.push(Promise.withResolvers());
      return loads.at(-1)!.promise;
    };
    const all = { source: () => state.source, again: () => state.version, ...options };
    const loader = scope.run(() => useLoader(() => state.key, load, all))!;
    const change = (changes: Partial<typeof state>): Promise<void> => {
      Object.assign(state, changes);
      return settle();
    };
    const end = (at: number, result: string | Error): Promise<void> => {
      if (typeof result === 'string') loads[at]!.resolve(result);
      else loads[at]!.reject(result);
      return settle();
    };
    return { ...loader, asked, change, end };
  }

  it('keeps its answer after an error, and loads the parameters that were waiting', async () => {
    const { answer, error, asked, change, end } = createLoader({ showsOutdated: true });
    await end(0, 'first');
    await change({ key: 2 });
    await change({ key: 3 });
    await end(1, new Error('unreadable'));
    expect([answer.value, error.value, asked]).toEqual(['first', 'unreadable', ['A1', 'A2', 'A3']]);
    await end(2, 'third');
    expect([answer.value, error.value]).toEqual(['third', null]);
  });

  it('forgets the answer and the error of another source, even with the same parameters', async () => {
    const { answer, error, asked, change, end } = createLoader({ showsOutdated: true });
    await end(0, 'of A');
    await change({ version: 1 });
    await end(1, new Error('unreadable'));
    await change({ version: 2 });
    await change({ source: 'B' });
    await end(2, 'late');
    expect([answer.value, error.value, asked]).toEqual([null, null, ['A1', 'A1', 'A1', 'B1']]);
  });

  it('shows an answer although a repeat became due during the load', async () => {
    const { answer, asked, change, end } = createLoader();
    await change({ version: 1 });
    await end(0, 'first');
    expect([answer.value, asked]).toEqual(['first', ['A1', 'A1']]);
  });

  it('waits for the minimum interval, but not for another source', async () => {
    const { asked, change, end } = createLoader({ minIntervalMs: () => 100 });
    await end(0, 'first');
    await change({ key: 2 });
    await pass(99);
    await change({ key: 3 });
    expect(asked).toEqual(['A1']);
    await pass(1);
    await change({ source: 'B' });
    expect(asked).toEqual(['A1', 'A3', 'B3']);
  });

  it('stops polling when nothing is wanted, and when its scope is disposed', async () => {
    const { asked, change, end } = createLoader({ pollMs: () => 100 });
    await end(0, 'first');
    await change({ key: null });
    await pass(100);
    await change({ key: 1 });
    await end(1, 'second');
    scope.stop();
    await pass(100);
    expect(asked).toEqual(['A1', 'A1']);
  });
});

it('loads the Latency view for a run that was opened while the previous one was loading', async () => {
  lab.setRuns(summary(), summary({ runId: OTHER_RUN, durationNs: 3e9 }));
  const slow = Promise.withResolvers<unknown>();
  lab.onQuery('operationBuckets', () => slow.promise);
  lab.onQuery('operationKinds', () => ({ hasReads: false, hasWrites: true, isPartial: false }));
  lab.onQuery('events', () => ({ events: [], total: 0 }));
  lab.onQuery('info', () => ({ coverage: FULL_COVERAGE, durationNs: 3e9, nodes: [] }));
  await useRunStore().open(RUN);
  const { data, error } = scope.run(useLatencyData)!;
  await pass(0);
  await useRunStore().open(OTHER_RUN);
  await pass(0);
  slow.resolve({ buckets: [] });
  await pass(1_000);
  expect([error.value, data.value?.endNs]).toEqual([null, 3e9]);
});

it('keeps a live exercise attempt after a failed poll, and polls again', async () => {
  const answerWith = (sinceMs: number) => () => ({
    attempt: {
      sinceMs,
      tools: [],
      hints: [],
      graded: { questions: [], objectives: [], bonus: [], solved: false, beganNs: 0, played: null },
    },
  });
  lab.setRuns(summary({ status: 'live' }));
  lab.on('exerciseAttempt', answerWith(1));
  await useRunStore().open(RUN);
  const exercises = useExercisesStore();
  onTestFinished(() => exercises.$dispose());
  await settle();
  lab.on('exerciseAttempt', () => Promise.reject(new Error('The reader was restarted.')));
  await pass(500);
  expect(exercises.attempt?.sinceMs).toBe(1);
  lab.on('exerciseAttempt', answerWith(2));
  await pass(500);
  expect(exercises.attempt?.sinceMs).toBe(2);
});
