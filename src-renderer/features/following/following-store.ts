import { defineStore } from 'pinia';
import { computed, onScopeDispose, ref, shallowRef, watch } from 'vue';
import type { EventDetail, EventId, OperationRow, ProtocolVocabulary } from '../../../src-main/api/index.ts';
import { viewportContains, getViewportDurationNs } from '../../../src-main/explain/drawing/viewport.ts';
import { useAnnouncer } from '../../stores/announcer.ts';
import { useCursorStore } from '../../stores/cursor.ts';
import { useTimestampFormatter } from '../../stores/run-clock.ts';
import { useRunStore } from '../../stores/run.ts';
import { useSelectionStore } from '../../stores/selection.ts';
import { useTimelineStore } from '../../stores/timeline.ts';
import { useViewStore } from '../../stores/view.ts';
import { capitalize, formatError } from '../../../src-main/explain/wording/format.ts';
import type { FollowTarget } from '../../../src-main/explain/following/follow-target.ts';
import { formatFollowTarget } from '../../../src-main/explain/following/follow-target.ts';
import type { FollowedItem, FollowedStep } from '../../../src-main/explain/following/followed-item.ts';
import {
  buildFollowedCausalChain,
  buildFollowedEntry,
  buildFollowedOperation,
} from '../../../src-main/explain/following/followed-item.ts';

/**
 * The maximum number of causes and effects to fetch. The causal chain of a leader's timer event can be very
 * long.
 */
const CHAIN_MAX = 200;
/** How often the followed item is refreshed in a live run. */
const LIVE_MS = 1_000;
/**
 * If the followed item spans less than this fraction of the timeline's width, it is too small to see and the
 * timeline zooms in.
 */
const DOT_SHARE = 0.03;

/**
 * Holds the item that the user is following: a message with its causes and effects, a log entry, or a client
 * operation. Moving the playback cursor or changing the selection does not affect it.
 */
export const useFollowedItemStore = defineStore('following', () => {
  const run = useRunStore();
  const when = useTimestampFormatter();
  const cursor = useCursorStore();
  const selection = useSelectionStore();
  const announcer = useAnnouncer();
  const timeline = useTimelineStore();
  const view = useViewStore();
  const target = shallowRef<FollowTarget | null>(null);
  const followed = shallowRef<FollowedItem | null>(null);
  const error = ref<string | null>(null);
  /** The kind of item that the Follow dialog is asking the user for, or null if the dialog is closed. */
  const asking = ref<'entry' | 'operation' | null>(null);
  let requestId = 0;
  let refreshesInFlight = 0;

  let keepsCursor = false;
  /** The time to which following moved the cursor from the live position, or null if it did not. */
  let leftLiveForNs: number | null = null;

  /**
   * Starts following an item. Resolves once it is shown or `error` is set.
   *
   * @param options.keepCursor Leaves the cursor where it is, for a link that has its own time.
   */
  async function follow(next: FollowTarget, { keepCursor = false } = {}): Promise<void> {
    keepsCursor = keepCursor;
    target.value = next;
    followed.value = null;
    error.value = null;
    await refresh();
  }

  /**
   * If the followed item is off screen or too small to see, zooms the timeline to the range from the item's
   * start to its first successful step. A causal chain can reach far back in time, so the timeline is not
   * zoomed if any step of the chain is already visible.
   */
  function reveal({ kind, moments }: FollowedItem): void {
    const [first, last] = [moments[0], moments.at(-1)];
    if (!first || !last) return;
    const done = moments.find(({ tone }) => tone === 'ok') ?? last;
    const keySteps = kind === 'message' ? moments : [first, done];
    const inSight = keySteps.some(({ atNs }) => viewportContains(timeline.view, atNs));
    const isDot =
      kind !== 'message' && done.atNs - first.atNs < getViewportDurationNs(timeline.view) * DOT_SHARE;
    // Nothing to do if the item is already visible, unless the timeline is tracking the live run and would
    // soon scroll it out of view.
    if (!inSight || isDot || (kind !== 'message' && timeline.follow === 'edge'))
      timeline.show(first.atNs, Math.max(done.atNs, first.atNs + 1_000));
    if (keepsCursor || view.name !== 'timeline') return;
    // The labels of the lanes and the logs describe the cursor's time, so the cursor comes along.
    if (!cursor.atEdge && cursor.atNs >= first.atNs && viewportContains(timeline.view, cursor.atNs)) return;
    const wasLive = cursor.atEdge || cursor.atNs === leftLiveForNs;
    cursor.pauseAt(done.atNs);
    leftLiveForNs = wasLive ? cursor.atNs : null;
  }

  /** Follows an operation, and shows it on the Timeline from its call to its reply. */
  async function showOperation({ id, invokedNs, completedNs }: OperationRow): Promise<void> {
    selection.clear();
    view.show('timeline');
    await follow({ kind: 'operation', id }, { keepCursor: true });
    if (!isFollowed({ kind: 'operation', id })) return;
    const endNs = completedNs ?? run.endNs;
    cursor.pauseAt(endNs);
    timeline.show(invokedNs, Math.max(endNs, invokedNs + 1_000));
  }

  /** A live write can be found before its commit is recorded. The cursor then moves on, unless the user has moved it. */
  function revealLateSuccess({ kind, moments }: FollowedItem): void {
    if (kind === 'message' || keepsCursor || cursor.atNs !== leftLiveForNs) return;
    const [first, done] = [moments[0], moments.find(({ tone }) => tone === 'ok')];
    if (!first || !done || done.atNs <= cursor.atNs) return;
    timeline.show(first.atNs, done.atNs);
    cursor.seek(done.atNs);
    leftLiveForNs = cursor.atNs;
  }

  /** Stops following. If following left the live position and the cursor has not moved since, returns there. */
  function stop(): void {
    if (run.live && cursor.atNs === leftLiveForNs) timeline.followLive();
    clear();
  }

  function clear(): void {
    leftLiveForNs = null;
    requestId++;
    target.value = null;
    followed.value = null;
    error.value = null;
  }

  /**
   * Fetches the followed item, and scrolls to it the first time it is found. In a live run, finding it may
   * take several calls, because the item may not have been recorded yet.
   */
  async function refresh(): Promise<void> {
    const wanted = target.value;
    if (!wanted) return;
    const number = ++requestId;
    refreshesInFlight++;
    try {
      const found = await ask(wanted);
      if (number !== requestId) return;
      const isFirst = followed.value === null;
      followed.value = found;
      if (found === null) fail(`${nameOf(wanted, run.words)} is not in this run.`);
      else if (isFirst) {
        error.value = null;
        reveal(found);
        announcer.announce(`Following: ${found.title}.`, 'screen-readers');
      } else revealLateSuccess(found);
    } catch (cause) {
      // Keep the previous result, because the next refresh may succeed.
      if (number === requestId && followed.value === null) fail(formatError(cause));
    } finally {
      refreshesInFlight--;
    }
  }

  function fail(sentence: string): void {
    followed.value = null;
    error.value = sentence;
    announcer.announce(sentence);
  }

  async function ask(wanted: FollowTarget): Promise<FollowedItem | null> {
    if (wanted.kind === 'entry') {
      const { index, term } = wanted;
      const story = await run.query('entryStory', { index, ...(term === null ? {} : { term }) });
      return story && buildFollowedEntry(wanted, story, run.words);
    }
    if (wanted.kind === 'operation') {
      const story = await run.query('operationStory', { id: wanted.id });
      return story && buildFollowedOperation(wanted, story, run.words);
    }
    const chain = await run.query('chain', { id: wanted.id, limit: CHAIN_MAX });
    return chain.causes.length === 0 ? null : buildFollowedCausalChain(wanted, wanted.id, chain, run.words);
  }

  /** True if this exact target is being followed. */
  function isFollowed(candidate: FollowTarget): boolean {
    const wanted = formatFollowTarget(candidate);
    return [target.value, followed.value?.target].some((one) => one && formatFollowTarget(one) === wanted);
  }

  /**
   * The index of the current step: the selected one, or else the last one at or before the cursor. It is -1
   * before the first step.
   */
  const position = computed(() => {
    const moments = followed.value?.moments ?? [];
    const item = selection.item;
    const chosen = moments.findIndex(
      (moment) => moment.atNs === cursor.atNs && (item?.id === moment.event || item?.id === moment.message),
    );
    return chosen >= 0 ? chosen : moments.findLastIndex(({ atNs }) => atNs <= cursor.atNs);
  });

  /** Moves to the next or previous step of the followed item. */
  function step(direction: 'next' | 'previous'): void {
    const moments = followed.value?.moments ?? [];
    const at = position.value;
    const isAtStep = moments[at]?.atNs === cursor.atNs;
    const next = direction === 'next' ? at + 1 : isAtStep ? at - 1 : at;
    const moment = moments[next];
    if (moment) goTo(moment);
    else announcer.announce(`There is no ${direction} step.`);
  }

  function goTo(moment: FollowedStep): void {
    cursor.pauseAt(moment.atNs);
    const isMessage =
      moment.message === moment.event || (followed.value?.kind === 'message' && moment.message);
    if (isMessage && moment.message) selection.select('message', moment.message);
    else selection.select('event', moment.event);
    announcer.announce(`${when.value(moment.atNs)}: ${moment.text}`);
  }

  /** Moves from the selected event or message to its cause or its first effect. */
  async function walk(towards: 'cause' | 'effect'): Promise<void> {
    const item = selection.item;
    if (item?.kind !== 'event' && item?.kind !== 'message') return;
    try {
      const { causes, effects } = await run.query('chain', { id: item.id, limit: CHAIN_MAX });
      const detail = towards === 'cause' ? causes.at(-2) : firstEffect(effects, item.id);
      if (!detail) {
        announcer.announce(towards === 'cause' ? 'No cause was recorded.' : 'No effect was recorded.');
        return;
      }
      cursor.pauseAt(detail.event.atNs);
      if (detail.event.kind === 'send') selection.select('message', detail.id);
      else selection.select('event', detail.id);
      announcer.announce(`${when.value(detail.event.atNs)}: ${detail.text}`);
    } catch (cause) {
      announcer.announceError(formatError(cause));
    }
  }

  watch(() => run.runId, clear, { flush: 'sync' });
  watch(
    () => (run.live && target.value ? Math.floor(run.endNs / (LIVE_MS * 1e6)) : null),
    (tick) => {
      // Skip this refresh if another is in flight. Otherwise, on a busy machine, each request would supersede
      // the previous one and no result would ever be shown.
      if (tick !== null && refreshesInFlight === 0) void refresh();
    },
  );
  onScopeDispose(() => requestId++);
  return {
    target,
    followed,
    error,
    asking,
    position,
    follow,
    showOperation,
    stop,
    isFollowed,
    step,
    goTo,
    walk,
  };
});

/** Returns an event's first effect, skipping message arrivals, which have no effects of their own. */
function firstEffect(effects: readonly EventDetail[], of: EventId): EventDetail | undefined {
  const others = effects.filter(({ id }) => id !== of);
  return others.find(({ event }) => event.kind !== 'arrive') ?? others[0];
}

function nameOf(target: FollowTarget, words: ProtocolVocabulary): string {
  if (target.kind === 'entry')
    return `${capitalize(words.entry)} ${target.index}${target.term === null ? '' : ` of ${words.named(target.term)}`}`;
  return target.kind === 'operation' ? `Operation ${target.id}` : 'The event';
}
