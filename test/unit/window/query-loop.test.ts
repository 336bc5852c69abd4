import { expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import { useQueryLoop } from '../../../src-renderer/stores/query-loop.ts';

function createLoop() {
  const state = { key: 1 as number | null };
  const queries: { key: number; resolve(): void; reject(cause: Error): void }[] = [];
  const onError = vi.fn();
  const scope = effectScope();
  const load = scope.run(() =>
    useQueryLoop(
      () => state.key,
      (key) => new Promise((resolve, reject) => queries.push({ key, resolve, reject })),
      onError,
    ),
  )!;
  return { state, queries, onError, scope, load, keys: () => queries.map(({ key }) => key) };
}

it('keeps one query in flight, then skips to the newest key', async () => {
  const { state, queries, load, keys } = createLoop();
  const finished = load();
  for (const key of [2, 3]) {
    state.key = key;
    expect(load()).toBe(finished);
  }
  expect(keys()).toEqual([1]);
  queries[0]!.resolve();
  await vi.waitFor(() => expect(keys()).toEqual([1, 3]));
  queries[1]!.resolve();
  await finished;
  expect(keys()).toEqual([1, 3]);
});

it('accepts a call immediately after one that had nothing to load', () => {
  const { state, load, keys } = createLoop();
  state.key = null;
  void load();
  state.key = 2;
  void load();
  expect(keys()).toEqual([2]);
});

it('reports an error and stops until the next call', async () => {
  const { state, queries, onError, load, keys } = createLoop();
  const finished = load();
  state.key = 2;
  queries[0]!.reject(new Error('unreadable'));
  await finished;
  expect(onError.mock.calls).toEqual([[new Error('unreadable')]]);
  expect(keys()).toEqual([1]);
  void load();
  expect(keys()).toEqual([1, 2]);
});

it('loads nothing after its scope is disposed', async () => {
  const { state, queries, scope, load, keys } = createLoop();
  const finished = load();
  state.key = 2;
  scope.stop();
  queries[0]!.resolve();
  await finished;
  await load();
  expect(keys()).toEqual([1]);
});
