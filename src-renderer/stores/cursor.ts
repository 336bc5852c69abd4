import { defineStore } from 'pinia';
import { computed, ref, shallowRef, watch } from 'vue';
import type { Nanoseconds } from '../../src-main/api/index.ts';
import type { ReplayPart } from '../../src-main/explain/elections/plan-replay.ts';
import { advanceCursor } from './playback.ts';
import type { PlaybackDirection } from './playback.ts';
import { useRunStore } from './run.ts';

/**
 * The minimum time between cursor moves during playback. The interval is longer in a live run, so that
 * drawing does not take CPU time from the cluster.
 */
const LIVE_FRAME_MS_MIN = 30;
const FRAME_MS_MIN = 10;

/** A time range of the run that is played back at a speed of its own, such as an election in slow motion. */
interface TimeRangeReplay {
  /**
   * The replay ends when the cursor leaves the range from `sinceNs` to `untilNs`. Playback starts at
   * `fromNs`.
   */
  readonly sinceNs: Nanoseconds;
  readonly untilNs: Nanoseconds;
  readonly fromNs: Nanoseconds;
  readonly rate: number;
  /** In time order. Forward playback skips the time between them, and uses their speeds. */
  readonly parts?: readonly ReplayPart[];
  /** Set if the timeline already shows the whole range, and must not scroll ahead of the cursor. */
  readonly keepsView?: boolean;
}

/**
 * The playback cursor: the time in the run that all views show. It either follows a live run, is paused, or
 * plays at `rate` in `direction`. Animation frames are requested only during playback.
 */
export const useCursorStore = defineStore('cursor', () => {
  const run = useRunStore();
  const chosenNs = ref<Nanoseconds>(0);
  const atEdge = ref(false);
  const rate = ref(1);
  const playing = ref(false);
  const direction = ref<PlaybackDirection>(1);
  const atNs = computed(() => (atEdge.value ? run.endNs : Math.min(chosenNs.value, run.endNs)));
  /**
   * How far the cursor is behind the live position, in nanoseconds. It is 0 while following live and in saved
   * traces.
   */
  const behindNs = computed(() => (run.live && !atEdge.value ? run.endNs - atNs.value : 0));

  /**
   * True if the user has not moved the cursor since the run was opened. For a run that was watched live, only
   * moves after the end of the run count.
   */
  let isUntouched = true;
  let frame = 0;
  let lastMs = 0;
  /** The current replay, whether playing or paused, and the speed to restore after it. */
  let replayed: (TimeRangeReplay & { readonly rateBefore: number }) | null = null;
  const parts = shallowRef<readonly ReplayPart[]>([]);
  const keepsView = ref(false);
  /** True if the user chose a speed during the current replay. It replaces the speeds of the parts. */
  let isRateChosen = false;
  const caption = computed(() => parts.value.findLast(({ fromNs }) => fromNs <= atNs.value)?.caption);
  /** When the caption first appears. */
  const captionNs = computed(() => parts.value.find((part) => part.caption === caption.value)?.fromNs ?? 0);

  function seek(ns: Nanoseconds): void {
    const to = Math.max(0, Math.round(ns));
    isUntouched = false;
    if (replayed && (to < replayed.sinceNs || to >= replayed.untilNs)) endReplay();
    atEdge.value = false;
    chosenNs.value = run.endNs > 0 ? Math.min(to, run.endNs) : to;
  }

  /** Sets the initial cursor position of a saved run, unless the user has already moved the cursor. */
  function suggest(ns: Nanoseconds): void {
    if (isUntouched && !run.live) chosenNs.value = ns;
  }

  /** Follows a live run again at normal speed, or goes to the end of a saved trace. */
  function toEdge(): void {
    pause();
    if (run.live) {
      resetSpeed();
      direction.value = 1;
      atEdge.value = true;
    } else {
      seek(run.endNs);
    }
  }

  /**
   * Starts playback. If the cursor is at the end of a saved trace, forward playback restarts from the
   * beginning.
   */
  function play(towards: PlaybackDirection = 1): void {
    if (atEdge.value && towards === 1 && rate.value >= 1) return;
    const from = atNs.value;
    const again = !run.live && towards === 1 && from >= run.endNs;
    seek(again ? 0 : from);
    direction.value = towards;
    if (playing.value) return;
    playing.value = true;
    lastMs = performance.now();
    frame = requestAnimationFrame(onFrame);
  }

  function pause(): void {
    if (atEdge.value) seek(atNs.value);
    playing.value = false;
    cancelAnimationFrame(frame);
  }

  function pauseAt(ns: Nanoseconds): void {
    pause();
    seek(ns);
  }

  /**
   * Sets the playback speed. At a slower speed, the view falls behind a live run; the cluster itself is never
   * slowed.
   */
  function setRate(next: number): void {
    rate.value = next;
    isRateChosen = true;
    if (run.live && atEdge.value && next < 1) play(1);
  }

  /** Plays a part of the run, then pauses and restores the previous speed. */
  function replay(range: TimeRangeReplay): void {
    endReplay();
    pause();
    seek(range.fromNs);
    replayed = { ...range, rateBefore: rate.value };
    rate.value = range.rate;
    parts.value = range.parts ?? [];
    keepsView.value = range.keepsView === true;
    isRateChosen = false;
    play();
  }

  function endReplay(): void {
    if (replayed) rate.value = replayed.rateBefore;
    replayed = null;
    parts.value = [];
    keepsView.value = false;
  }

  function resetSpeed(): void {
    endReplay();
    rate.value = 1;
  }

  /** Returns where a frame that would end at `toNs` really ends. It never passes the start of the next part. */
  function followParts(toNs: Nanoseconds): Nanoseconds {
    if (direction.value < 0) return toNs;
    const [current, next] = parts.value.filter(({ untilNs }) => untilNs > atNs.value);
    const part = current && toNs < current.untilNs ? current : next;
    if (part === undefined) return toNs;
    if (!isRateChosen) rate.value = part.rate;
    return part === next ? part.fromNs : Math.max(toNs, part.fromNs);
  }

  function onFrame(nowMs: number): void {
    if (!playing.value) return;
    frame = requestAnimationFrame(onFrame);
    const elapsedMs = nowMs - lastMs;
    if (elapsedMs < (run.live ? LIVE_FRAME_MS_MIN : FRAME_MS_MIN)) return;
    lastMs = nowMs;
    const moved = advanceCursor({
      atNs: atNs.value,
      rate: rate.value,
      direction: direction.value,
      elapsedMs: Math.min(elapsedMs, 250),
      endNs: run.endNs,
    });
    moved.atNs = followParts(moved.atNs);
    if (replayed && (moved.atNs >= replayed.untilNs || moved.atNs < replayed.sinceNs)) {
      const { sinceNs, untilNs } = replayed;
      pause();
      seek(Math.min(Math.max(moved.atNs, sinceNs), untilNs));
      endReplay();
      return;
    }
    chosenNs.value = moved.atNs;
    // When slow playback catches up with a live run, it waits for more data instead of switching to real-time
    // speed.
    if (moved.met === 'end' && run.live && rate.value < 1) return;
    if (moved.met === 'end' && run.live) toEdge();
    else if (moved.met) {
      pause();
      endReplay();
    }
  }

  function reset(): void {
    playing.value = false;
    cancelAnimationFrame(frame);
    resetSpeed();
    direction.value = 1;
    chosenNs.value = 0;
    isUntouched = true;
    atEdge.value = run.live;
  }

  watch(() => run.runId, reset);
  // Also reset the playback speed when the user reopens the current run, for example from Home.
  watch(() => run.openings, resetSpeed, { flush: 'sync' });
  watch(
    () => run.live,
    (live, before) => {
      if (live) atEdge.value = !playing.value && chosenNs.value === 0;
      else if (before && atEdge.value) {
        seek(run.endNs);
        isUntouched = true;
      }
    },
    { flush: 'sync' },
  );

  return {
    atNs,
    atEdge,
    behindNs,
    rate,
    playing,
    direction,
    caption,
    captionNs,
    keepsView,
    seek,
    suggest,
    toEdge,
    play,
    pause,
    pauseAt,
    setRate,
    replay,
  };
});
