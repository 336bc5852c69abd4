/**
 * Draws the elections row: how long each failover took, and where a leader regained its quorum without an
 * election.
 */
import type { ElectionRow } from '../../trace/model/queries/rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Palette } from '../drawing/palette.ts';
import { getElectionEndNs, formatElectionTitle, formatQuorumLossTitle } from '../drawing/spans.ts';
import { formatElectionBreakdown, formatQuorumLossDuration } from '../wording/election-times.ts';
import { SPAN_SPACING_PX_MIN, LABEL_INSET_PX, drawSpanLabel } from './draw-spans.ts';
import type { PositionedLabel } from './draw-spans.ts';
import type { TimelineLayout } from './layout.ts';
import { SPAN_BAR_HEIGHT_PX } from './layout.ts';
import type { WholeRunAnnotations } from './load-timeline.ts';

type Leaderless = Pick<WholeRunAnnotations, 'elections' | 'interruptions'>;

export function drawElections(
  context: CanvasRenderingContext2D,
  { elections, interruptions }: Leaderless,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
  names: PositionedLabel[] = [],
): number {
  const y = layout.electionsPx;
  const nextElection = startsAfter(elections, ({ startedNs }) => startedNs);
  const nextInterruption = startsAfter(interruptions, ({ fromNs }) => fromNs);
  const bars = leaderlessBars(context, layout, axis, palette);
  let drawn = 0;
  for (const election of elections) {
    const { startedNs } = election;
    const bar = bars.draw(startedNs, getElectionEndNs(election), palette.leader);
    if (bar === 'behind') break;
    if (bar === undefined) continue;
    drawn += 2;
    const { left, right } = bar;
    const limit = bars.limit(Math.min(nextElection(startedNs), nextInterruption(startedNs)));
    if (limit - left <= 12 && right - left <= 12) continue;
    const written = writeElection(context, election, { left, right, y, limit }, layout.plotPx, palette);
    drawn += written.texts;
    names.push({ hit: { kind: 'election', election }, fromPx: left, toPx: written.toPx, topPx: y });
  }
  return drawn;
}

/** Draws the periods in which a leader could not commit and then recovered without an election. */
export function drawQuorumLossPeriods(
  context: CanvasRenderingContext2D,
  { elections, interruptions }: Leaderless,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
  names: PositionedLabel[] = [],
): number {
  const nextElection = startsAfter(elections, ({ startedNs }) => startedNs);
  const nextInterruption = startsAfter(interruptions, ({ fromNs }) => fromNs);
  const bars = leaderlessBars(context, layout, axis, palette);
  const font = palette.sans(12);
  let drawn = 0;
  for (const period of interruptions) {
    const { fromNs, toNs } = period;
    const bar = bars.draw(fromNs, toNs ?? fromNs, palette.down);
    if (bar === 'behind') break;
    if (bar === undefined) continue;
    drawn += 2;
    const limit = bars.limit(Math.min(nextElection(fromNs), nextInterruption(fromNs)));
    const sum = formatQuorumLossDuration(period, palette.words, palette.coverage);
    const texts = [`${formatQuorumLossTitle(period, palette.words)}  ${sum}`, sum];
    // Write the label next to the bar, which is usually too short to hold it.
    const start = Math.max(bar.right, bar.left + 2, 0) + LABEL_INSET_PX;
    let toPx = 0;
    for (const text of texts)
      toPx ||= drawSpanLabel(context, text, start, layout.electionsPx, limit, palette.t2, font);
    // Without its label, a long bar would look like an election.
    const inside = Math.max(bar.left + 2, 0) + LABEL_INSET_PX;
    for (const text of texts)
      toPx ||= drawSpanLabel(context, text, inside, layout.electionsPx, bar.right, palette.t2, font);
    if (toPx === 0) continue;
    drawn++;
    names.push({ hit: { kind: 'interruption', period }, fromPx: bar.left, toPx, topPx: layout.electionsPx });
  }
  return drawn;
}

/**
 * Returns helper functions for the elections row. They draw the bars for leaderless periods from left to
 * right, and compute how far a label may extend.
 */
function leaderlessBars(
  context: CanvasRenderingContext2D,
  layout: TimelineLayout,
  axis: TimelineAxis,
  palette: Palette,
): {
  draw(fromNs: number, toNs: number, edge: string): { left: number; right: number } | 'behind' | undefined;
  limit(nextNs: number): number;
} {
  const y = layout.electionsPx;
  let lastX = -Infinity;
  context.textBaseline = 'middle';
  return {
    draw(fromNs, toNs, edge) {
      const left = axis.x(fromNs);
      const right = axis.x(toNs);
      if (right < 0) return undefined;
      if (left > layout.plotPx) return 'behind';
      const width = Math.max(right - left, 2);
      if (width <= 2 && left < lastX + SPAN_SPACING_PX_MIN) return undefined;
      lastX = left;
      context.fillStyle = palette.s3;
      context.fillRect(left, y, width, SPAN_BAR_HEIGHT_PX);
      context.fillStyle = edge;
      context.fillRect(left, y, 2, SPAN_BAR_HEIGHT_PX);
      return { left, right };
    },
    limit: (nextNs) => (nextNs === Infinity ? layout.plotPx : Math.min(axis.x(nextNs), layout.plotPx)),
  };
}

/**
 * Returns a function that gives the start of the first item after a time. It must be called with ascending
 * times, so that each item is visited only once.
 */
function startsAfter<T>(items: readonly T[], startOf: (item: T) => number): (atNs: number) => number {
  let at = 0;
  return (atNs) => {
    for (let item = items[at]; item !== undefined; item = items[++at])
      if (startOf(item) > atNs) return startOf(item);
    return Infinity;
  };
}

/**
 * Draws an election's title inside its bar and the durations of its phases next to the bar, if they fit.
 * Returns the number of labels and the x position at which they end.
 */
function writeElection(
  context: CanvasRenderingContext2D,
  election: ElectionRow,
  place: { left: number; right: number; y: number; limit: number },
  plotPx: number,
  palette: Palette,
): { texts: number; toPx: number } {
  const { left, right, y, limit } = place;
  const start = Math.max(left, 0) + LABEL_INSET_PX;
  const shownRight = Math.min(Math.max(right, left + 2), plotPx);
  const [title, sum] = [
    formatElectionTitle(election, palette.words),
    formatElectionBreakdown(election, palette.words, palette.coverage),
  ];
  const [sans, mono] = [palette.sans(12), palette.mono(12)];
  const titleEnd = drawSpanLabel(context, title, start, y, shownRight, palette.t1, sans);
  const inside = Number(titleEnd > 0);
  // Write the durations of the election phases next to the bar, preceded by the title if that did not fit
  // inside. If space is short, show only the total.
  const outside = inside ? sum : `${title}: ${sum}`;
  const [total = sum] = outside.split(' = ');
  const from = Math.max(shownRight, 0) + LABEL_INSET_PX;
  const toPx =
    drawSpanLabel(context, outside, from, y, limit, palette.t2, mono) ||
    drawSpanLabel(context, total, from, y, limit, palette.t2, mono) ||
    (inside ? 0 : drawSpanLabel(context, title, from, y, limit, palette.t2, sans));
  if (toPx > 0) return { texts: inside + 1, toPx };
  const isSumIn = inside && drawSpanLabel(context, sum, titleEnd + 14, y, shownRight, palette.t2, mono) > 0;
  return { texts: inside + Number(isSumIn), toPx: shownRight };
}
