/**
 * Draws basic Paxos ballots. Colour shows the proposer, shape shows the outcome, and a line shows which
 * ballot preempted which. The exported functions return the number of shapes they drew.
 */
import { formatMilliseconds } from '../../text/time-format.ts';
import type { BallotRow } from '../../trace/model/protocols/ballots.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { Palette } from '../drawing/palette.ts';
import { measureTextWidth } from '../drawing/text-width.ts';
import { formatCount } from '../wording/format.ts';
import type { MergedBallots, PositionedBallot, BallotLayout } from './ballots.ts';
import { drawCross } from './draw-marks.ts';

/**
 * The left padding of a ballot's label. It leaves room for the cross symbol that marks the previous ballot as
 * preempted.
 */
const INSET_PX = 8;
const LINE_PX = 14;
const CROSS_PX = 4.5;
/** The minimum distance between any text and the cross that marks a preempted ballot. */
const CROSS_ROOM_PX = 7;
/**
 * The maximum number of lines that show which ballot preempted which. If there are more, none are drawn,
 * because they would hide the ballots.
 */
const LINES_MAX = 120;

export function drawBallots(
  context: CanvasRenderingContext2D,
  { single, runs }: BallotLayout,
  palette: Palette,
): number {
  for (const run of runs) drawRun(context, run, palette);
  for (const placed of single) drawBallot(context, placed, palette);
  return single.length + runs.reduce((drawn, { columns }) => drawn + columns.length, 0);
}

/**
 * Draws one ballot as a box, which is solid if its value was chosen and pale otherwise. On a pale box, a line
 * along the bottom marks the Accept phase.
 */
function drawBallot(context: CanvasRenderingContext2D, placed: PositionedBallot, palette: Palette): void {
  const { row, lane, x, endX, proposedX } = placed;
  const fills = palette.term(row.ballot);
  const [top, height] = [lane.centerPx - lane.leaderPx / 2, lane.leaderPx];
  const width = Math.max(endX - x - 1, 1);
  context.fillStyle = row.end === 'chosen' ? fills.solid.fill : fills.tint.fill;
  context.beginPath();
  context.roundRect(x, top, width, height, 3);
  context.fill();
  context.strokeStyle = fills.hue;
  context.lineWidth = 1;
  context.strokeRect(x + 0.5, top + 0.5, Math.max(width - 1, 1), height - 1);
  if (row.end !== 'chosen' && proposedX < endX - 2) {
    context.fillStyle = fills.hue;
    context.fillRect(proposedX, top + height - 3, endX - proposedX - 1, 3);
  }
  drawBackoff(context, placed, palette);
}

/** Draws the proposer's backoff, during which another proposer can finish. */
function drawBackoff(
  context: CanvasRenderingContext2D,
  { lane, endX, pauseX }: PositionedBallot,
  palette: Palette,
): void {
  if (pauseX - endX < 3) return;
  context.strokeStyle = palette.t3;
  context.lineWidth = 1.5;
  context.setLineDash([1.5, 4]);
  context.beginPath();
  context.moveTo(endX + CROSS_ROOM_PX, lane.centerPx);
  context.lineTo(pauseX, lane.centerPx);
  context.stroke();
  context.setLineDash([]);
  context.beginPath();
  context.moveTo(pauseX, lane.centerPx - 6);
  context.lineTo(pauseX, lane.centerPx + 6);
  context.stroke();
}

/**
 * Draws a block of merged ballots as narrow columns. Each column is filled with red from the bottom, in
 * proportion to the fraction of its ballots that were preempted.
 */
function drawRun(
  context: CanvasRenderingContext2D,
  { lane, columns }: MergedBallots,
  palette: Palette,
): void {
  const top = lane.centerPx - lane.leaderPx / 2;
  context.fillStyle = palette.term(numberOf(lane.node)).solid.fill;
  for (const { x, width } of columns) context.fillRect(x, top, width, lane.leaderPx);
  context.fillStyle = palette.fault;
  for (const { x, width, outbidShare } of columns) {
    const height = outbidShare === 0 ? 0 : Math.max(outbidShare * lane.leaderPx, 3);
    context.fillRect(x, top + lane.leaderPx - height, width, height);
  }
}

function numberOf(node: string): number {
  return Number(node.slice(1)) || 0;
}

/**
 * Draws a line from the start of each preempting ballot to the cross at the end of the ballot that it
 * preempted.
 */
export function drawPreemptions(
  context: CanvasRenderingContext2D,
  { single }: BallotLayout,
  palette: Palette,
): number {
  const byNumber = new Map(single.map((placed) => [placed.row.ballot, placed]));
  const lost = single.filter(({ row }) => row.end === 'outbid');
  context.strokeStyle = palette.fault;
  context.fillStyle = palette.fault;
  context.lineWidth = 1.5;
  for (const { row, lane, endX } of lost.length > LINES_MAX ? [] : lost) {
    const winner = byNumber.get(row.by ?? 0);
    if (winner === undefined) continue;
    const side = Math.sign(lane.centerPx - winner.lane.centerPx);
    const fromY = winner.lane.centerPx + (side * winner.lane.leaderPx) / 2;
    context.beginPath();
    context.arc(winner.x, fromY, 2.5, 0, 2 * Math.PI);
    context.fill();
    context.beginPath();
    context.moveTo(winner.x, fromY);
    context.lineTo(endX, lane.centerPx);
    context.stroke();
  }
  for (const { row, lane, endX } of single)
    if (row.end === 'outbid' || row.end === 'died')
      drawCross(context, endX, lane.centerPx, CROSS_PX, palette.fault);
  return 2 * lost.length;
}

/** The label of a ballot, line by line. Each line lists alternatives, and the first one that fits is used. */
type Lines = readonly (readonly string[])[];

function linesOf(row: BallotRow, { number }: ProtocolVocabulary, fits: (text: string) => boolean): Lines {
  const { ballot, slot, end, by, value, proposer } = row;
  const name = [`${number(ballot)} · slot ${slot}`, number(ballot)];
  const command = value?.command ?? '';
  if (end === 'outbid') {
    const winner = by === null ? 'another' : number(by);
    const sentence = `preempted by ${winner}`;
    return fits(sentence) ? [name, [sentence]] : [name, ['preempted'], [`by ${winner}`]];
  }
  // Label alternatives, longest first. For a write, drop the command name and then the key, because the value
  // is the most informative part.
  const what = [command, command.replace(/^put /, ''), command.replace(/^put \S+ /, '')];
  if (end !== 'chosen') return [name, what];
  const from = value?.from ?? 'another';
  const whose =
    from === proposer
      ? ['chosen, own value', 'own value']
      : [`chosen, value from ${from}`, `value from ${from}`, `from ${from}`];
  return [name, what, whose];
}

export function drawBallotLabels(
  context: CanvasRenderingContext2D,
  { single, runs }: BallotLayout,
  plotPx: number,
  palette: Palette,
): number {
  context.textBaseline = 'middle';
  let drawn = 0;
  for (const placed of single) drawn += writeBallot(context, placed, plotPx, palette);
  for (const run of runs) drawn += writeRun(context, run, plotPx, palette);
  return drawn;
}

function writeBallot(
  context: CanvasRenderingContext2D,
  { row, lane, x, endX, pauseX }: PositionedBallot,
  plotPx: number,
  palette: Palette,
): number {
  const fills = palette.term(row.ballot);
  const from = Math.max(x, 0) + INSET_PX;
  const room = Math.min(endX, plotPx) - from - (row.end === 'outbid' ? CROSS_ROOM_PX : INSET_PX);
  const linesMax = Math.min(Math.max(Math.floor(lane.leaderPx / LINE_PX), 1), 3);
  const plain = palette.sans(12);
  const lines = linesOf(row, palette.words, (text) => measureTextWidth(context, plain, text) <= room)
    .map((texts, at) => ({ texts, font: palette.sans(12, at === 0 ? 600 : 400) }))
    .flatMap(({ texts, font }) => {
      const text = texts.find((one) => one !== '' && measureTextWidth(context, font, one) <= room);
      return text === undefined ? [] : { text, font };
    })
    .slice(0, linesMax);
  const ink = row.end === 'chosen' ? fills.solid.ink : fills.tint.ink;
  for (const [at, { text, font }] of lines.entries()) {
    context.font = font;
    context.fillStyle = ink;
    context.fillText(text, from, lane.centerPx + (at - (lines.length - 1) / 2) * LINE_PX + 0.5);
  }
  return lines.length + writePause(context, row, { endX, pauseX, y: lane.centerPx }, palette);
}

function writePause(
  context: CanvasRenderingContext2D,
  { pauseMs }: BallotRow,
  { endX, pauseX, y }: { readonly endX: number; readonly pauseX: number; readonly y: number },
  palette: Palette,
): number {
  const font = palette.sans(12);
  const text = `waits ${formatMilliseconds(pauseMs)}`;
  const from = Math.max(endX, 0) + 2 * CROSS_ROOM_PX;
  if (pauseMs === 0 || from + measureTextWidth(context, font, text) > pauseX - INSET_PX) return 0;
  context.fillStyle = palette.t2;
  context.fillText(text, from, y - 9);
  return 1;
}

/** Writes the numbers of chosen and preempted ballots below a block of merged ballots, if there is room. */
function writeRun(
  context: CanvasRenderingContext2D,
  { lane, x, endX, chosen, outbid }: MergedBallots,
  plotPx: number,
  palette: Palette,
): number {
  if (chosen + outbid < 3) return 0;
  const font = palette.sans(12);
  const from = Math.max(x, 0);
  const text = `${formatCount(chosen)} chosen, ${formatCount(outbid)} preempted`;
  const width = measureTextWidth(context, font, text);
  if (from + width > Math.min(endX, plotPx) || lane.pitchPx < 90) return 0;
  const y = lane.stripPx + 13;
  context.fillStyle = palette.s0;
  context.fillRect(from - 2, y - 8, width + 4, 16);
  context.fillStyle = palette.t2;
  context.fillText(text, from, y);
  return 1;
}
