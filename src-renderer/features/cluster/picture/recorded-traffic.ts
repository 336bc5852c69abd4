import { computed, shallowReactive, shallowRef, watch } from 'vue';
import { hasImportedHistory, MessageSampler } from '../../../../src-main/api/index.ts';
import type { OperationRow } from '../../../../src-main/api/index.ts';
import { useCursorStore } from '../../../stores/cursor.ts';
import { useLoader } from '../../../stores/loader.ts';
import { useRunStore } from '../../../stores/run.ts';
import { isSlowMotion } from '../topology/message-animation.ts';
import { getAnimatedTraffic, getStillTraffic, NO_TRAFFIC, planTraffic } from '../topology/traffic.ts';
import type { TrafficFrame, TrafficPlan } from '../topology/traffic.ts';

type Run = ReturnType<typeof useRunStore>;

/** Traffic is loaded in chunks, each of which covers this many milliseconds of playback. */
const CHUNK_MS = 2_000;
const MESSAGES_MAX = 400;
const OPERATIONS_MAX = 100;
/** Above this playback speed, heartbeats and operations are not drawn, because they would outlast their leader. */
const ROUTINE_RATE_MAX = 2;
/** While the user drags the cursor, the messages are loaded less often than the nodes. */
const STILL_INTERVAL_MS = 150;
/** A paused cursor shows an answer for this long after it reached the client. */
const ANSWER_SHOWN_NS = 20e6;

export function getChunkWidthNs(rate: number): number {
  return Math.max(1, Math.round(CHUNK_MS * 1e6 * rate));
}

/** An imported history does not record which node each request went to. */
export function canDrawClient({ hasClients, coverage }: Run): boolean {
  return hasClients && !hasImportedHistory(coverage);
}

async function loadOperations(run: Run, fromNs: number, toNs: number): Promise<OperationRow[]> {
  if (!canDrawClient(run)) return [];
  return (await run.query('operations', { fromNs, toNs, limit: OPERATIONS_MAX })).operations;
}

/**
 * Picks the operations to draw in a chunk: those from the console, and one of the workload. It is always one of the
 * same client if possible, because different clients may use different nodes.
 */
function pickOperations(rows: readonly OperationRow[], fromNs: number): OperationRow[] {
  const fresh = rows.filter(({ invokedNs }) => invokedNs >= fromNs);
  const [first] = (fresh.length > 0 ? fresh : rows).toSorted((a, b) => a.client.localeCompare(b.client));
  return rows.filter((row) => row === first || row.client === 'console');
}

/** Plans the animations that are visible during chunk number `at`, at the playback speed `rate`. */
export async function loadTrafficChunk(run: Run, rate: number, at: number): Promise<TrafficPlan> {
  const widthNs = getChunkWidthNs(rate);
  const hasRoutine = rate <= ROUTINE_RATE_MAX;
  const { rows } = await run.query('messages', {
    fromNs: Math.max(0, (at - 1) * widthNs),
    toNs: (at + 1) * widthNs + 1,
    limit: MESSAGES_MAX,
    heartbeats: hasRoutine,
  });
  const sampler = new MessageSampler(widthNs / 2);
  const messages = isSlowMotion(rate)
    ? rows
    : rows.toSorted((a, b) => a.sentNs - b.sentNs).filter((row) => sampler.picks(row));
  const operations = new Map<string, OperationRow>();
  for (const chunk of [at - 1, at].filter((one) => hasRoutine && one >= 0)) {
    const found = await loadOperations(run, chunk * widthNs, (chunk + 1) * widthNs);
    for (const row of pickOperations(found, chunk * widthNs)) operations.set(row.id, row);
  }
  return planTraffic({ messages, operations: [...operations.values()] }, rate);
}

/** Loads what is really in flight at `atNs`. */
export async function loadStillTraffic(run: Run, atNs: number): Promise<TrafficFrame> {
  const range = { fromNs: atNs, toNs: atNs + 1 };
  const { rows } = await run.query('messages', { ...range, limit: MESSAGES_MAX, heartbeats: true });
  const open = await loadOperations(run, atNs, atNs + 1);
  const operations = open.some(({ client }) => client !== 'console')
    ? open
    : await loadOperations(run, Math.max(0, atNs - ANSWER_SHOWN_NS), atNs + 1);
  return getStillTraffic({ messages: rows, operations }, atNs);
}

/**
 * Provides the traffic around the cursor when the view is not following a live run. During playback, it is loaded
 * in chunks, and the next chunk is prefetched. Chunks that the cursor has already passed are skipped.
 */
export function useRecordedTraffic(): { getFrame: () => TrafficFrame; changed: Readonly<{ value: number }> } {
  const run = useRunStore();
  const cursor = useCursorStore();
  const chunks = shallowReactive(new Map<string, TrafficPlan>());
  const changed = shallowRef(0);

  const wanted = computed(() => {
    if (cursor.atEdge || !cursor.playing || !run.info) return null;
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
    async ({ key, at }) => ({ key, chunk: await loadTrafficChunk(run, cursor.rate, at) }),
    {
      showsOutdated: true,
      onAnswer: ({ key, chunk }) => {
        chunks.set(key, chunk);
        for (const old of [...chunks.keys()].slice(0, -4)) chunks.delete(old);
        changed.value++;
      },
    },
  );
  const still = useLoader(
    () => (cursor.atEdge || cursor.playing || !run.info ? null : Math.floor(cursor.atNs)),
    async (atNs) => ({ atNs, frame: await loadStillTraffic(run, atNs) }),
    { minIntervalMs: () => STILL_INTERVAL_MS, onAnswer: () => changed.value++ },
  );

  function getFrame(): TrafficFrame {
    const want = wanted.value;
    const chunk = want && chunks.get(keyOf(want.widthNs, want.at));
    if (chunk) return getAnimatedTraffic(chunk, cursor.atNs);
    const answer = still.answer.value;
    return answer?.atNs === Math.floor(cursor.atNs) ? answer.frame : NO_TRAFFIC;
  }

  return { getFrame, changed };
}
