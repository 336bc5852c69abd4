import { describe, expect, it } from 'vitest';
import { effectScope, nextTick, reactive } from 'vue';
import { formatDuration, formatTimestamp, formatInteger } from '../../../../src-main/api/index.ts';
import {
  RUN_TIME_SCALE,
  createRelativeScale,
  createWallClockScale,
  formatTimeAtZoom,
} from '../../../../src-main/explain/drawing/ruler.ts';
import { chooseTicks, computeAlignedTimeBuckets } from '../../../../src-main/explain/drawing/ticks.ts';
import {
  MIN_VIEWPORT_DURATION_NS,
  clampViewport,
  viewportContains,
  fitViewportToRun,
  scrollToLive,
  fitViewportToTimeRange,
  scrollWithCursor,
  scrollTimeIntoView,
  panViewport,
  resizeViewport,
  getViewportDurationNs,
  timeToX,
  xToTime,
  zoomViewport,
} from '../../../../src-main/explain/drawing/viewport.ts';
import {
  findBestCachedRange,
  getBucketDurationNs,
  isLoadedAtCurrentZoom,
  needsReload,
  getTimeRangeToLoad,
} from '../../../../src-main/explain/timeline/loaded-ranges.ts';
import type { LoadedRange } from '../../../../src-main/explain/timeline/loaded-ranges.ts';
import { createViewportController } from '../../../../src-renderer/stores/viewport-controller.ts';
import type { ViewportController } from '../../../../src-renderer/stores/viewport-controller.ts';

const SECOND = 1e9;
const RUN = 8 * SECOND;

describe('the viewport', () => {
  it('maps time to pixels and back', () => {
    const view = { fromNs: 2 * SECOND, toNs: 4 * SECOND };
    expect(timeToX(view, 1_000, 3 * SECOND)).toBe(500);
    expect(xToTime(view, 1_000, 250)).toBe(2.5 * SECOND);
  });

  it('keeps the time under the pointer in place while zooming', () => {
    let view = fitViewportToRun(RUN);
    const at = 2.4775 * SECOND;
    const x = timeToX(view, 900, at);
    for (let step = 0; step < 12; step++) {
      view = zoomViewport(view, at, 0.6, RUN);
      expect(timeToX(view, 900, at)).toBeCloseTo(x, 3);
    }
  });

  it('zooms between the whole run and one microsecond', () => {
    let view = fitViewportToRun(RUN);
    for (let step = 0; step < 100; step++) view = zoomViewport(view, 3 * SECOND, 0.5, RUN);
    expect(getViewportDurationNs(view)).toBeCloseTo(MIN_VIEWPORT_DURATION_NS, 3);
    for (let step = 0; step < 100; step++) view = zoomViewport(view, 3 * SECOND, 2, RUN);
    expect(view).toEqual(fitViewportToRun(RUN));
  });

  it('does not pan out of the recording', () => {
    const view = { fromNs: SECOND, toNs: 2 * SECOND };
    expect(panViewport(view, -5 * SECOND, RUN)).toEqual({ fromNs: 0, toNs: SECOND });
    const late = panViewport(view, 100 * SECOND, RUN);
    expect(getViewportDurationNs(late)).toBe(SECOND);
    expect(late.toNs).toBe(RUN);
  });

  it('shows no time after the end, however it is zoomed or framed', () => {
    expect(fitViewportToRun(RUN)).toEqual({ fromNs: 0, toNs: RUN });
    expect(fitViewportToTimeRange(RUN - SECOND, RUN, 0.5, RUN).toNs).toBe(RUN);
    const last = { fromNs: RUN - SECOND, toNs: RUN };
    expect(zoomViewport(last, last.fromNs, 1.7, RUN).toNs).toBe(RUN);
    expect(scrollTimeIntoView({ fromNs: 0, toNs: SECOND }, RUN, true, RUN)).toEqual(last);
  });

  it('frames a time range with a margin on both sides', () => {
    expect(fitViewportToTimeRange(2 * SECOND, 3 * SECOND, 0.5, RUN)).toEqual({
      fromNs: 1.5 * SECOND,
      toNs: 3.5 * SECOND,
    });
  });

  it('stays in place while the cursor is inside, and jumps ahead when the cursor leaves', () => {
    const view = { fromNs: 0, toNs: SECOND };
    expect(scrollTimeIntoView(view, 0.5 * SECOND, true, RUN)).toBe(view);
    const moved = scrollTimeIntoView(view, 0.97 * SECOND, true, RUN);
    expect(moved.fromNs).toBeGreaterThan(0.5 * SECOND);
    expect(timeToX(moved, 300, 0.97 * SECOND)).toBeCloseTo(99, 0);
  });

  it('scrolls with a playing cursor in both directions once the cursor passes a threshold', () => {
    const view = { fromNs: SECOND, toNs: 2 * SECOND };
    expect(scrollWithCursor(view, 1.5 * SECOND, 1.6 * SECOND, RUN)).toBe(view);
    expect(scrollWithCursor(view, 1.6 * SECOND, 1.8 * SECOND, RUN).fromNs).toBeCloseTo(1.1 * SECOND, 3);
    expect(scrollWithCursor(view, 1.5 * SECOND, 1.4 * SECOND, RUN)).toBe(view);
    expect(scrollWithCursor(view, 1.4 * SECOND, 1.2 * SECOND, RUN).fromNs).toBeCloseTo(0.9 * SECOND, 3);
  });

  it('scrolls only as far as a playing cursor moves, wherever the user has placed it in the view', () => {
    const view = { fromNs: SECOND, toNs: 2 * SECOND };
    expect(scrollWithCursor(view, 1.9 * SECOND, 1.91 * SECOND, RUN).fromNs).toBeCloseTo(1.01 * SECOND, 3);
    expect(scrollWithCursor(view, 1.1 * SECOND, 1.09 * SECOND, RUN).fromNs).toBeCloseTo(0.99 * SECOND, 3);
  });

  it('ends just after the live position when following live', () => {
    const view = scrollToLive({ fromNs: 0, toNs: 2 * SECOND }, 30 * SECOND);
    expect(getViewportDurationNs(view)).toBeCloseTo(2 * SECOND, 0);
    expect(view.toNs).toBeGreaterThan(30 * SECOND);
    expect(view.toNs).toBeLessThan(30.1 * SECOND);
  });

  it('has a positive width for an empty run', () => {
    expect(getViewportDurationNs(clampViewport(fitViewportToRun(0), 0))).toBeGreaterThan(0);
  });
});

describe('the view during playback', () => {
  it('does not snap back after the user pans it', async () => {
    const scope = effectScope();
    const run = reactive({ runId: 'a', endNs: RUN, live: false });
    const cursor = reactive({ atNs: 3 * SECOND, atEdge: false, playing: true, toEdge: () => undefined });
    const viewpoint = scope.run(() => createViewportController(run, cursor));
    if (!viewpoint) throw new Error('the viewport controller was not created');
    viewpoint.look({ fromNs: 2.4 * SECOND, toNs: 3.4 * SECOND });
    const share = async (): Promise<number> => {
      cursor.atNs += 0.01 * SECOND;
      await nextTick();
      return (cursor.atNs - viewpoint.view.value.fromNs) / SECOND;
    };
    await share();
    viewpoint.pan(-0.3);
    expect(await share()).toBeCloseTo(0.91, 3);
    expect(await share()).toBeCloseTo(0.91, 3);
    scope.stop();
  });
});

describe('the initial view of a run', () => {
  /** Opens a run just after it starts, and shows the Timeline only after the run has ended. */
  async function ended(meanwhile: (viewpoint: ViewportController) => void): Promise<ViewportController> {
    const run = reactive({ runId: 'a', endNs: 0.4 * SECOND, live: true });
    const cursor = reactive({ atNs: run.endNs, atEdge: true, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    if (!viewpoint) throw new Error('the viewport controller was not created');
    meanwhile(viewpoint);
    Object.assign(run, { endNs: 20 * SECOND, live: false });
    Object.assign(cursor, { atNs: run.endNs, atEdge: false });
    await nextTick();
    viewpoint.appear();
    return viewpoint;
  }

  it('shows the whole run if it ended before the Timeline was shown', async () => {
    const { view, follow } = await ended(() => undefined);
    expect(view.value).toEqual(fitViewportToRun(20 * SECOND));
    expect(follow.value).toBe('none');
  });

  it('keeps a zoom level that the user set in the meantime, and contains the cursor', async () => {
    const { view } = await ended(({ look }) => look({ fromNs: 0.1 * SECOND, toNs: 0.2 * SECOND }));
    expect(getViewportDurationNs(view.value)).toBeCloseTo(0.1 * SECOND, -3);
    expect(view.value.toNs).toBe(20 * SECOND);
  });

  it('shows all of a long recording, wherever the cursor is', () => {
    const run = reactive({ runId: 'a', endNs: 3_600 * SECOND, live: false });
    const cursor = reactive({ atNs: 900 * SECOND, atEdge: false, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    viewpoint?.appear();
    expect(viewpoint?.view.value).toEqual({ fromNs: 0, toNs: 3_600 * SECOND });
  });

  it('grows to the whole run when a run that was followed live stops, and with its last events', async () => {
    const run = reactive({ runId: 'a', endNs: 60 * SECOND, live: true });
    const cursor = reactive({ atNs: run.endNs, atEdge: true, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    viewpoint?.appear();
    expect(viewpoint?.view.value.fromNs).toBeGreaterThan(49 * SECOND);
    run.live = false;
    cursor.atEdge = false;
    await nextTick();
    expect(viewpoint?.view.value).toEqual({ fromNs: 0, toNs: 60 * SECOND });
    run.endNs = 61 * SECOND;
    await nextTick();
    expect(viewpoint?.view.value).toEqual({ fromNs: 0, toNs: 61 * SECOND });
  });

  it('keeps the zoom at which the user followed a live run, and ends with the run', async () => {
    const run = reactive({ runId: 'a', endNs: 60 * SECOND, live: true });
    const cursor = reactive({ atNs: run.endNs, atEdge: true, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    viewpoint?.look({ fromNs: SECOND, toNs: 3 * SECOND });
    viewpoint?.followLive();
    run.live = false;
    await nextTick();
    expect(viewpoint?.view.value).toEqual({ fromNs: 58 * SECOND, toNs: 60 * SECOND });
  });
});

describe('the view when the Timeline is shown again', () => {
  it('is the one that the user chose, until another run is opened', () => {
    const run = reactive({ runId: 'a', endNs: 200 * SECOND, live: false });
    const cursor = reactive({ atNs: 0, atEdge: false, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    viewpoint?.look({ fromNs: 0, toNs: SECOND });
    viewpoint?.appear();
    expect(viewpoint?.view.value).toEqual({ fromNs: 0, toNs: SECOND });
    run.runId = 'b';
    viewpoint?.appear();
    expect(viewpoint?.view.value).toEqual(fitViewportToRun(200 * SECOND));
  });

  /** Follows a live run until 12 s, after which the recording advances to 35 s. */
  async function left() {
    const run = reactive({ runId: 'a', endNs: 12 * SECOND, live: true });
    const cursor = reactive({ atNs: run.endNs, atEdge: true, playing: false, toEdge: () => undefined });
    const viewpoint = effectScope().run(() => createViewportController(run, cursor));
    if (!viewpoint) throw new Error('the viewport controller was not created');
    viewpoint.appear();
    for (const endNs of [20 * SECOND, 35 * SECOND]) {
      run.endNs = endNs;
      cursor.atNs = endNs;
      await nextTick();
    }
    return { run, cursor, viewpoint };
  }

  it('catches up with the live position', async () => {
    const { viewpoint } = await left();
    viewpoint.appear();
    expect(viewpoint.follow.value).toBe('edge');
    expect(viewportContains(viewpoint.view.value, 35 * SECOND)).toBe(true);
  });

  it('contains the cursor if playback was started from a much earlier time', async () => {
    const { cursor, viewpoint } = await left();
    Object.assign(cursor, { atNs: SECOND, atEdge: false, playing: true });
    await nextTick();
    expect(viewportContains(viewpoint.view.value, SECOND)).toBe(true);
  });

  it('moves to the cursor, unless it already contains the cursor', async () => {
    const { cursor, viewpoint } = await left();
    Object.assign(cursor, { atNs: 5 * SECOND, atEdge: false, playing: true });
    await nextTick();
    viewpoint.look({ fromNs: 20 * SECOND, toNs: 22 * SECOND });
    viewpoint.appear();
    expect(viewportContains(viewpoint.view.value, 5 * SECOND)).toBe(true);
    expect(getViewportDurationNs(viewpoint.view.value)).toBeCloseTo(2 * SECOND, 0);
    viewpoint.look({ fromNs: 4.99 * SECOND, toNs: 5.99 * SECOND });
    const { value } = viewpoint.view;
    viewpoint.appear();
    expect(viewpoint.view.value).toBe(value);
  });

  it('shows a time range that was requested in the meantime, even if the cursor is elsewhere', async () => {
    const { viewpoint } = await left();
    viewpoint.leave();
    viewpoint.show(3 * SECOND, 4 * SECOND);
    const { value } = viewpoint.view;
    viewpoint.appear();
    expect(viewpoint.view.value).toBe(value);
    viewpoint.appear();
    expect(viewportContains(viewpoint.view.value, 35 * SECOND)).toBe(true);
  });

  it('follows live again if the live position is out of view', async () => {
    const { viewpoint } = await left();
    viewpoint.look({ fromNs: 3 * SECOND, toNs: 5 * SECOND });
    viewpoint.appear();
    expect(viewpoint.follow.value).toBe('edge');
    expect(viewportContains(viewpoint.view.value, 35 * SECOND)).toBe(true);
  });
});

describe('the ruler', () => {
  it('has labels that do not overlap, at every zoom from a day to a microsecond', () => {
    for (let span = 1_000; span < 1e14; span *= 3.7) {
      for (const fromNs of [0, 17 * SECOND, 4_321 * SECOND]) {
        const view = { fromNs, toNs: fromNs + span };
        const ticks = chooseTicks(view, 800);
        expect(ticks.length).toBeGreaterThan(0);
        for (let n = 1; n < ticks.length; n++) {
          const [before, tick] = [ticks[n - 1], ticks[n]];
          if (!before || !tick) continue;
          const room = timeToX(view, 800, tick.atNs) - timeToX(view, 800, before.atNs);
          expect(room).toBeGreaterThan(before.label.length * 7.3 + 8);
          expect(tick.label).not.toBe(before.label);
        }
      }
    }
  });

  it('labels tenths of a second with one decimal', () => {
    const labels = chooseTicks({ fromNs: 1.68 * SECOND, toNs: 3.1 * SECOND }, 900).map(({ label }) => label);
    expect(labels.slice(0, 4)).toEqual(['1.7 s', '1.8 s', '1.9 s', '2.0 s']);
  });

  it('keeps bucket boundaries fixed while the view moves', () => {
    const one = computeAlignedTimeBuckets({ fromNs: 1_234_567, toNs: 91_234_567 }, 600_000);
    const other = computeAlignedTimeBuckets({ fromNs: 2_134_567, toNs: 92_134_567 }, 600_000);
    expect((one.toNs - one.fromNs) / one.buckets).toBe(1_000_000);
    expect((other.fromNs - one.fromNs) % 1_000_000).toBe(0);
    expect(one.fromNs).toBeLessThanOrEqual(1_234_567);
    expect(one.toNs).toBeGreaterThanOrEqual(91_234_567);
  });

  it('never requests more buckets than the lab allows', () => {
    expect(computeAlignedTimeBuckets({ fromNs: 0, toNs: 1e13 }, 1).buckets).toBeLessThanOrEqual(2_000);
  });
});

it('keeps a clicked time at its position when the plot narrows, or else moves it just into view', () => {
  const view = { fromNs: 0, toNs: 1_000 };
  expect(resizeViewport(view, 1_000, 700, 300)).toEqual({ fromNs: 0, toNs: 700 });
  expect(resizeViewport(view, 1_000, 700, 900)).toEqual({ fromNs: 232, toNs: 932 });
});

describe('time formatting', () => {
  it('formats timestamps with the requested number of decimals', () => {
    expect(formatTimestamp(2_477_530_412, 5)).toBe('2.47753 s');
    expect(formatTimestamp(2_477_530_412, 9)).toBe('2.477530412 s');
    expect(formatTimestamp(0, 0)).toBe('0 s');
  });

  it('carries correctly into minutes and hours', () => {
    expect(formatTimestamp(59_999_999_999, 3)).toBe('60.000 s');
    expect(formatTimestamp(3_849_500_000_000, 1)).toBe('3849.5 s');
  });

  it('formats durations with a unit and a suitable precision', () => {
    expect(formatDuration(94_000)).toBe('94.0 µs');
    expect(formatDuration(14_200_000)).toBe('14.2 ms');
    expect(formatDuration(506_000_000)).toBe('506 ms');
    expect(formatDuration(1_240_000_000)).toBe('1.24 s');
    expect(formatDuration(12_400_000_000)).toBe('12.4 s');
    expect(formatDuration(820)).toBe('820 ns');
  });

  it('groups thousands', () => {
    expect(formatInteger(12_031)).toBe('12,031');
    expect(formatInteger(400)).toBe('400');
  });
});

describe('the three modes of the ruler', () => {
  const startedAt = '2026-03-01T23:59:58.250Z';

  it('count from the start of the run, to the nanosecond', () => {
    const view = { fromNs: 2_477_530_000, toNs: 2_477_531_000 };
    expect(chooseTicks(view, 900).slice(0, 2)).toEqual([
      { atNs: 2_477_530_000, label: '2.4775300 s' },
      { atNs: 2_477_530_200, label: '2.4775302 s' },
    ]);
    expect(formatTimeAtZoom(RUN_TIME_SCALE, 24_577_530_417, 30e6)).toBe('24.6 s');
    expect(formatTimeAtZoom(RUN_TIME_SCALE, 2_477_530_417, 1)).toBe('2.477530417 s');
  });

  it('count relative to a point in time, in a unit that suits the view', () => {
    const origin = 2_477_530_417;
    const near = { fromNs: origin - 400, toNs: origin + 600 };
    const labels = chooseTicks(near, 900, createRelativeScale(origin, near)).map(({ label }) => label);
    expect(labels).toEqual([
      '−400 ns',
      '−300 ns',
      '−200 ns',
      '−100 ns',
      '0 ns',
      '+100 ns',
      '+200 ns',
      '+300 ns',
      '+400 ns',
      '+500 ns',
    ]);
    const wide = { fromNs: origin - 3e6, toNs: origin + 9e6 };
    expect(createRelativeScale(origin, wide).write(origin + 1_500_000, 4)).toBe('+1.5 ms');
    expect(createRelativeScale(origin, { fromNs: 0, toNs: 9e9 }).write(origin - 2e9, 1)).toBe('−2.0 s');
  });

  it('show wall-clock time, across midnight and to the nanosecond', () => {
    const wall = createWallClockScale(startedAt);
    expect(wall.write(0, 3)).toBe('23:59:58.250');
    expect(wall.write(1_750_000_001, 9)).toBe('00:00:00.000000001');
    const ticks = chooseTicks({ fromNs: 0, toNs: 3 * SECOND }, 900, wall);
    expect(ticks.map(({ label }) => label)).toContain('23:59:59.0');
    expect(ticks.find(({ label }) => label === '23:59:59.0')?.atNs).toBe(750_000_000);
  });

  it('all have distinct labels that do not overlap', () => {
    for (let span = 1_000; span < 1e13; span *= 7.3) {
      const view = { fromNs: 17 * SECOND, toNs: 17 * SECOND + span };
      for (const scale of [
        RUN_TIME_SCALE,
        createRelativeScale(17.3 * SECOND, view),
        createWallClockScale(startedAt),
      ]) {
        const ticks = chooseTicks(view, 800, scale);
        expect(ticks.length).toBeGreaterThan(0);
        expect(new Set(ticks.map(({ label }) => label)).size).toBe(ticks.length);
        for (let n = 1; n < ticks.length; n++) {
          const room = timeToX(view, 800, ticks[n]!.atNs) - timeToX(view, 800, ticks[n - 1]!.atNs);
          expect(room).toBeGreaterThan(ticks[n - 1]!.label.length * 7.3 + 8);
        }
      }
    }
  });
});

describe('the cached range of a trace', () => {
  const PLOT = 1_000;
  const view = { fromNs: 3 * SECOND, toNs: 4 * SECOND };
  function lookAt(at: { fromNs: number; toNs: number }, edgeNs = RUN): LoadedRange {
    const columnNs = getBucketDurationNs(at, PLOT);
    const { fromNs, toNs } = getTimeRangeToLoad(at, columnNs, edgeNs);
    return { window: { fromNs, toNs }, columnNs, edgeNs };
  }

  it('is three viewports wide, in whole round columns of two to four pixels, within the recording', () => {
    const columnNs = getBucketDurationNs(view, PLOT);
    expect(columnNs).toBe(2_000_000);
    const { fromNs, toNs, buckets } = getTimeRangeToLoad(view, columnNs, RUN);
    expect([fromNs, toNs]).toEqual([2 * SECOND, 5 * SECOND]);
    expect(buckets).toBe(1_500);
    const atEnd = getTimeRangeToLoad({ fromNs: 7.5 * SECOND, toNs: 8.2 * SECOND }, columnNs, RUN);
    expect(atEnd.toNs).toBeLessThanOrEqual(RUN + columnNs);
    expect(
      getTimeRangeToLoad(fitViewportToRun(1e14), getBucketDurationNs(fitViewportToRun(1e14), 1_900), 1e14)
        .buckets,
    ).toBeLessThanOrEqual(2_000);
  });

  it('still covers a small pan, and is reloaded before the view reaches its end', () => {
    const loaded = lookAt(view);
    expect(needsReload(null, view, PLOT, RUN)).toBe(true);
    expect(needsReload(loaded, view, PLOT, RUN)).toBe(false);
    const panned = { fromNs: 3.8 * SECOND, toNs: 4.8 * SECOND };
    expect(isLoadedAtCurrentZoom(loaded, panned, PLOT, RUN)).toBe(true);
    expect(needsReload(loaded, panned, PLOT, RUN)).toBe(true);
    expect(isLoadedAtCurrentZoom(loaded, { fromNs: 4.3 * SECOND, toNs: 5.3 * SECOND }, PLOT, RUN)).toBe(
      false,
    );
  });

  it('is invalid at another zoom level, or when the live position in view has advanced', () => {
    expect(isLoadedAtCurrentZoom(lookAt(view), { fromNs: 3.4 * SECOND, toNs: 3.6 * SECOND }, PLOT, RUN)).toBe(
      false,
    );
    const atEdge = { fromNs: 7.5 * SECOND, toNs: 8.1 * SECOND };
    expect(needsReload(lookAt(atEdge), atEdge, PLOT, RUN)).toBe(false);
    expect(needsReload(lookAt(atEdge), atEdge, PLOT, RUN + 2e8)).toBe(true);
  });

  it('is reused for a view that was shown before, with the closest match as a fallback', () => {
    const wide = { loaded: lookAt({ fromNs: 0, toNs: RUN }) };
    const close = { loaded: lookAt(view) };
    const elsewhere = { loaded: lookAt({ fromNs: 0, toNs: SECOND / 2 }) };
    const held = [elsewhere, close, wide];
    expect(findBestCachedRange(held, view, PLOT, RUN)).toBe(close);
    expect(findBestCachedRange(held, { fromNs: 0, toNs: RUN }, PLOT, RUN)).toBe(wide);
    expect(findBestCachedRange(held, { fromNs: 6 * SECOND, toNs: 6.5 * SECOND }, PLOT, RUN)).toBe(wide);
    expect(findBestCachedRange([], view, PLOT, RUN)).toBeNull();
  });
});
