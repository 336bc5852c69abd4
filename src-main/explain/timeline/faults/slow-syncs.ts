/** Loads, lays out and draws slow syncs, as spans below each node's role bar. */
import { formatDuration } from '../../../text/time-format.ts';
import { hasServerClocks } from '../../../trace/model/coverage/coverage.ts';
import { getFaultEffect } from '../../../trace/model/faults/effects.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import type { SlowSync } from '../../../trace/model/queries/timeline-rows.ts';
import {
  addInterval,
  findUncoveredIntervals,
  type TimeInterval,
} from '../../../trace/model/time-intervals.ts';
import type { TimelineAxis } from '../../drawing/axis.ts';
import type { Palette } from '../../drawing/palette.ts';
import { measureTextWidth } from '../../drawing/text-width.ts';
import { pluralize } from '../../wording/format.ts';
import type { PositionedMarker } from '../lane-marks.ts';
import type { TimelineLayout } from '../layout.ts';

export interface LoadedSlowSyncs {
  /** Ordered by start time. */
  readonly syncs: readonly SlowSync[];
  readonly searched: readonly TimeInterval[];
}

export const NO_SLOW_SYNCS: LoadedSlowSyncs = { syncs: [], searched: [] };
/** The events of a live run can be recorded out of order, so a search that continues repeats this much time. */
const LATE_NS = 1e9;
/** The search reads every sync. With this many events, it takes about as long as the rest of the Timeline's data. */
const SEARCHED_EVENTS_MAX = 300_000;
/** The z-score of a delay that almost no sync exceeds. */
const LONG_DELAY_Z = 3;

/** Returns the whole range or, if that has too many events, only the times of its disk faults. */
export function chooseSyncRanges(
  range: TimeInterval,
  faults: readonly FaultRow[],
  { events, durationNs, coverage }: Pick<TraceInfo, 'events' | 'durationNs' | 'coverage'>,
): TimeInterval[] {
  const share = (Math.min(range.toNs, durationNs) - Math.max(range.fromNs, 0)) / Math.max(durationNs, 1);
  // Server logs have only the slow syncs.
  if (events * share <= SEARCHED_EVENTS_MAX || hasServerClocks(coverage)) return [range];
  return faults.flatMap((fault) => {
    const { cause, delayNs } = getFaultEffect(fault);
    // The last sync ends after its fault.
    const endNs = (fault.toNs ?? Infinity) + 2 * (delayNs(LONG_DELAY_Z) ?? LATE_NS);
    const part = { fromNs: Math.max(fault.fromNs, range.fromNs), toNs: Math.min(endNs, range.toNs) };
    return cause === 'slow-disk' ? part : [];
  });
}

/** Adds the slow syncs that ended in the ranges. The array of syncs stays the same object if none is added. */
export async function loadSlowSyncs(
  ask: TraceQueryFunction,
  ranges: readonly TimeInterval[],
  earlier = NO_SLOW_SYNCS,
): Promise<LoadedSlowSyncs> {
  const found = new Map(earlier.syncs.map((sync) => [sync.id, sync]));
  let { searched } = earlier;
  for (const range of ranges)
    for (const gap of findUncoveredIntervals(searched, range)) {
      const repeatedNs = earlier.searched.at(-1)?.toNs === gap.fromNs ? LATE_NS : 0;
      const [fromNs, toNs] = [Math.max(Math.floor(gap.fromNs - repeatedNs), 0), Math.ceil(gap.toNs) + 1];
      let nextNs = fromNs;
      while (nextNs < toNs) {
        const page = await ask('slowSyncs', { fromNs: nextNs, toNs });
        // The file of a live run can be behind its end.
        if (page.nextNs <= nextNs) break;
        for (const sync of page.syncs) found.set(sync.id, sync);
        nextNs = page.nextNs;
      }
      searched = addInterval(searched, { fromNs, toNs: nextNs });
    }
  if (found.size === earlier.syncs.length) return { syncs: earlier.syncs, searched };
  return { syncs: [...found.values()].sort((a, b) => a.fromNs - b.fromNs), searched };
}

/** One slow sync, or several that are too close to tell apart. `sync.id` is the longest of them. */
export interface SyncSpan {
  readonly sync: SlowSync;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** A sync that is at least this wide has room for its duration, and is not merged with its neighbours. */
const LABELLED_PX = 60;
/** Narrower syncs share a span if the gap between them is less than this. */
const GAP_PX = 3;
/** A narrower span would be a dot, so it appears only after zooming in. */
const WIDTH_PX_MIN = 3;
const HEIGHT_PX = { min: 4, max: 14 } as const;
const INSET_PX = 4;
/** No label fits in less room than this. */
const LABEL_PX_MIN = 32;

/** Returns the visible spans, ordered by lane and then by time. */
export function layoutSlowSyncs(
  syncs: readonly SlowSync[],
  layout: TimelineLayout,
  axis: TimelineAxis,
): SyncSpan[] {
  const lanes = new Map(layout.lanes.map(({ node }) => [node, [] as PlacedSyncs[]]));
  for (const sync of syncs) {
    const placed = lanes.get(sync.node);
    if (!placed) continue;
    const [left, right] = [axis.x(sync.fromNs, sync.node), axis.x(sync.toNs, sync.node)];
    if (right < 0 || left > layout.plotPx) continue;
    const isNarrow = right - left < LABELLED_PX;
    const last = placed.at(-1);
    if (last?.isNarrow && isNarrow && left - last.right < GAP_PX) {
      last.sync = mergeSyncs(last.sync, sync);
      last.right = Math.max(last.right, right);
    } else placed.push({ sync, left, right, isNarrow });
  }
  return layout.lanes.flatMap(({ node, stripPx, centerPx, leaderPx }) => {
    const room = 2 * Math.floor(stripPx - centerPx - leaderPx / 2);
    const height = Math.min(Math.max(room, HEIGHT_PX.min), HEIGHT_PX.max);
    return (lanes.get(node) ?? []).flatMap(({ sync, left, right }) => {
      if (right - left < WIDTH_PX_MIN) return [];
      const x = Math.max(left, -2);
      return { sync, x, y: stripPx - height / 2, width: Math.min(right, layout.plotPx + 2) - x, height };
    });
  });
}

interface PlacedSyncs {
  sync: SlowSync;
  right: number;
  readonly left: number;
  readonly isNarrow: boolean;
}

function mergeSyncs(a: SlowSync, b: SlowSync): SlowSync {
  const longest = (b.longestNs ?? 0) > (a.longestNs ?? 0) ? b : a;
  return { ...longest, fromNs: a.fromNs, toNs: Math.max(a.toNs, b.toNs), count: a.count + b.count };
}

/** Returns the labels of a span, longest first, such as `slow sync, 300 ms` and `300 ms`. */
export function listSyncLabels({ count, longestNs }: SlowSync): string[] {
  const name = count === 1 ? 'slow sync' : pluralize(count, 'slow sync');
  if (longestNs === null) return [name];
  const duration = `${count === 1 ? '' : 'up to '}${formatDuration(longestNs)}`;
  return [`${name}, ${duration}`, duration];
}

/**
 * Draws the spans with the longest label that fits, or else a duration beside them. Returns the number of shapes.
 *
 * @param marks The lane markers, which would cover a label.
 */
export function drawSlowSyncs(
  context: CanvasRenderingContext2D,
  spans: readonly SyncSpan[],
  marks: readonly PositionedMarker[],
  plotPx: number,
  palette: Palette,
): number {
  const font = palette.sans(12);
  const measure = (text: string): number => measureTextWidth(context, font, text) + 2 * INSET_PX;
  context.textBaseline = 'middle';
  for (const [at, { sync, x, y, width, height }] of spans.entries()) {
    context.fillStyle = palette.fault;
    // The gap separates a sync from the next one.
    context.fillRect(x, y, width - 1, height);
    const next = spans[at + 1];
    const roomAfter = (next?.y === y ? next.x : plotPx) - x - width;
    if (height < HEIGHT_PX.max || Math.max(width, roomAfter) < LABEL_PX_MIN) continue;
    const marksPx = marks.filter((mark) => mark.y === y + height / 2).map((mark) => mark.x);
    const fits = (text: string, left: number, room: number): boolean =>
      measure(text) <= room && !marksPx.some((px) => px > left && px < left + measure(text));
    const labels = listSyncLabels(sync);
    const inside = labels.find((text) => fits(text, x, width));
    const label = inside ?? labels.at(-1) ?? '';
    if (inside === undefined) {
      if (!fits(label, x + width, roomAfter)) continue;
      context.fillStyle = palette.s0;
      context.fillRect(x + width - 1, y, measure(label), height);
    }
    context.font = font;
    context.fillStyle = inside === undefined ? palette.fault : palette.s0;
    const left = inside === undefined ? x + width - 1 : Math.max(x, 0);
    context.fillText(label, left + INSET_PX, y + height / 2 + 0.5);
  }
  return spans.length;
}
