import { formatDuration } from '../../text/time-format.ts';
import type { MachineSleep } from '../../trace/model/queries/queries.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import { LABEL_INSET_PX } from './draw-spans.ts';
import type { TimelineLayout } from './layout.ts';

/** Draws each sleep of the machine as a double line, like a break in an axis. Returns the number of shapes. */
export function drawSleeps(
  context: CanvasRenderingContext2D,
  sleeps: readonly MachineSleep[],
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): number {
  const top = layout.bookmarksPx;
  const bottom = layout.clients.topPx + layout.clients.heightPx;
  let drawn = 0;
  let freePx = 0;
  for (const { atNs, forNs } of sleeps) {
    const x = Math.round(axis.x(atNs));
    if (x < 0 || x > layout.plotPx) continue;
    context.fillStyle = palette.t2;
    for (const offset of [-2, 1]) context.fillRect(x + offset, top, 1, bottom - top);
    drawn += 2;
    context.font = palette.sans(12);
    context.textBaseline = 'middle';
    const label = `machine slept ${formatDuration(forNs)}`;
    const widthPx = context.measureText(label).width + LABEL_INSET_PX;
    const left = x + widthPx <= layout.plotPx ? x + LABEL_INSET_PX : x - widthPx;
    if (left < freePx) continue;
    context.fillText(label, left, (top + layout.electionsPx) / 2);
    freePx = left + widthPx;
    drawn++;
  }
  return drawn;
}
