/** Loads, lays out and draws slow syncs, as spans below each node's role bar. */
import { formatDuration } from '../../../api/index.ts';
import type { SlowSync, TraceQueryFunction } from '../../../api/index.ts';
import type { TimelineAxis } from '../../drawing/axis.ts';
import type { Palette } from '../../drawing/palette.ts';
import { measureTextWidth } from '../../drawing/text-width.ts';
import { pluralize } from '../../wording/format.ts';
import type { PositionedMarker } from '../lane-marks.ts';
import type { TimelineLayout } from '../layout.ts';

/** The slow syncs that were recorded before `nextNs`, ordered by start time. */
export interface LoadedSlowSyncs {
  readonly syncs: readonly SlowSync[];
  readonly nextNs: number;
}

export const NO_SLOW_SYNCS: LoadedSlowSyncs = { syncs: [], nextNs: 0 };
/** The events of a live run can be recorded out of order, so a search that continues repeats this much time. */
const LATE_NS = 1e9;

/** Continues `earlier` until `endNs`. The array of syncs stays the same object if none is added. */
export async function loadSlowSyncs(
  ask: TraceQueryFunction,
  endNs: number,
  earlier = NO_SLOW_SYNCS,
): Promise<LoadedSlowSyncs> {
  const pages: SlowSync[][] = [];
  let nextNs = Math.max(earlier.nextNs - LATE_NS, 0);
  while (nextNs <= endNs) {
    const page = await ask('slowSyncs', { fromNs: nextNs });
    // The file of a live run can be behind its end.
    if (page.nextNs <= nextNs) break;
    pages.push(page.syncs);
    nextNs = page.nextNs;
  }
  const known = new Set(earlier.syncs.map(({ id }) => id));
  const added = pages.flat().filter(({ id }) => !known.has(id));
  if (added.length === 0) return { syncs: earlier.syncs, nextNs };
  return { syncs: [...earlier.syncs, ...added].sort((a, b) => a.fromNs - b.fromNs), nextNs };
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
