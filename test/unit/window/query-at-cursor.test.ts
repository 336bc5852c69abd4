import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { effectScope } from 'vue';
import type { EffectScope } from 'vue';
import { useQueryAtCursor } from '../../../src-renderer/stores/trace-query.ts';
import { useCursorStore } from '../../../src-renderer/stores/cursor.ts';
import { useRunStore } from '../../../src-renderer/stores/run.ts';
import { openWindow, OTHER_RUN, RUN, settle, summary } from './fake-lab.ts';

const asked: { atNs: number; answer(): void }[] = [];
let scope: EffectScope;
let found: ReturnType<typeof useQueryAtCursor<'stateAt'>>;
beforeEach(async () => {
  const { lab } = openWindow();
  lab.setRuns(summary(), summary({ runId: OTHER_RUN }));
  useCursorStore();
  await useRunStore().open(RUN);
  await settle();
  lab.onQuery('stateAt', ({ atNs }: { atNs: number }) => {
    return new Promise((resolve) => {
      asked.push({ atNs, answer: () => resolve({ atNs }) });
    });
  });
  useCursorStore().seek(1_000);
  scope = effectScope();
  scope.run(() => (found = useQueryAtCursor('stateAt', () => ({ atNs: useCursorStore().atNs }), 400)));
  await vi.waitFor(() => expect(asked).toHaveLength(1));
});
afterEach(() => {
  scope.stop();
  asked.length = 0;
  vi.unstubAllGlobals();
  vi.restoreAllMocks();
});

it('shows a late result while the cursor keeps moving, then queries the latest cursor position', async () => {
  const cursor = useCursorStore();
  for (const atNs of [2_000, 3_000, 4_000]) {
    cursor.seek(atNs);
    await settle();
  }
  asked[0]?.answer();
  await vi.waitFor(() => expect(found.answer.value).toEqual({ atNs: 1_000 }));
  await vi.waitFor(() => expect(asked.map(({ atNs }) => atNs)).toEqual([1_000, 4_000]));
  asked[1]?.answer();
  await vi.waitFor(() => expect(found.answer.value).toEqual({ atNs: 4_000 }));
});

it('ignores a result for the previous run', async () => {
  await useRunStore().open(OTHER_RUN);
  asked[0]?.answer();
  await settle();
  expect(found.answer.value).toBeNull();
});
