import { computed, shallowReactive, shallowRef, watch } from 'vue';
import type { MessageRow } from '../../../src-main/api/index.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useLoader } from '../../stores/loader.ts';
import { useRunStore } from '../../stores/run.ts';
import { readTimerValues } from '../timers/timers.ts';
import {
  getMessagesInFlightAtTime,
  getAnimatedMessagesAtTime,
  planMessageAnimations,
} from './topology/message-animation.ts';
import type { MessageAnimation, MessageInFlight } from './topology/message-animation.ts';

/** Messages are loaded in chunks, each of which covers this many milliseconds of playback. */
const CHUNK_MS = 2_000;
const ROWS_MAX = 400;
/** Heartbeats that follow each other faster than this on screen are not drawn, because they would blur. */
const HEARTBEAT_INTERVAL_MS_MIN = 250;

export interface MessageChunk {
  rows: MessageRow[];
  plan: MessageAnimation[];
}

export function getChunkWidthNs(rate: number): number {
  return Math.max(1, Math.round(CHUNK_MS * 1e6 * rate));
}

/** Loads the messages that are visible during chunk number `at`, at the playback speed `rate`. */
export async function loadMessageChunk(
  run: ReturnType<typeof useRunStore>,
  rate: number,
  at: number,
): Promise<MessageChunk> {
  const widthNs = getChunkWidthNs(rate);
  const { rows } = await run.query('messages', {
    fromNs: Math.max(0, (at - 1) * widthNs),
    toNs: (at + 1) * widthNs + 1,
    limit: ROWS_MAX,
    heartbeats: readTimerValues(run.info?.options ?? {}).heartbeat / rate >= HEARTBEAT_INTERVAL_MS_MIN,
  });
  return { rows, plan: planMessageAnimations(rows, rate) };
}

/**
 * Provides the messages in flight around the cursor when the view is not following a live run. They are
 * loaded in chunks of two seconds of playback, and the next chunk is prefetched. Only one query runs at a
 * time, and chunks that the cursor has already passed are skipped.
 */
export function useMessagesInFlight(): {
  flights: () => MessageInFlight[];
  changed: Readonly<{ value: number }>;
} {
  const run = useRunStore();
  const cursor = useCursorStore();
  const chunks = shallowReactive(new Map<string, MessageChunk>());
  const changed = shallowRef(0);

  const wanted = computed(() => {
    if (cursor.atEdge || !run.info) return null;
    const widthNs = getChunkWidthNs(cursor.rate);
    const at = Math.floor(cursor.atNs / widthNs);
    const share = cursor.atNs / widthNs - at;
    const nearEnd = cursor.direction > 0 ? share > 0.5 : share < 0.5;
    return { widthNs, at, next: nearEnd ? at + cursor.direction : null };
  });

  function keyOf(widthNs: number, at: number): string {
    return `${run.runId}/${widthNs}/${at}`;
  }

  /** Returns the first chunk that is needed but not loaded, if any. */
  function findMissing(): { key: string; at: number } | undefined {
    const want = wanted.value;
    return [want?.at, want?.next]
      .flatMap((at) =>
        want && typeof at === 'number' && at >= 0 ? { key: keyOf(want.widthNs, at), at } : [],
      )
      .find(({ key }) => !chunks.has(key));
  }

  // Clear the cache when another run is opened, or when the view starts or stops following a live run. Chunks
  // that were loaded from the end of a growing trace may be incomplete.
  watch([() => run.runId, () => cursor.atEdge], () => chunks.clear(), { flush: 'sync' });
  useLoader(
    () => findMissing() ?? null,
    async ({ key, at }) => ({ key, chunk: await loadMessageChunk(run, cursor.rate, at) }),
    {
      showsOutdated: true,
      onAnswer: ({ key, chunk }) => {
        chunks.set(key, chunk);
        for (const old of [...chunks.keys()].slice(0, -4)) chunks.delete(old);
        changed.value++;
      },
    },
  );

  function flights(): MessageInFlight[] {
    const want = wanted.value;
    const chunk = want && chunks.get(keyOf(want.widthNs, want.at));
    if (!chunk) return [];
    return cursor.playing
      ? getAnimatedMessagesAtTime(chunk.plan, cursor.atNs)
      : getMessagesInFlightAtTime(chunk.rows, cursor.atNs);
  }

  return { flights, changed };
}
