/**
 * Lays out the diagram of a linearizability violation, for both the UI and the report. Each client has a row
 * in which its operations are drawn as bars. Numbers mark the longest valid ordering of the operations, an
 * extra row shows the stored value after each of them, and a vertical line marks the response that no
 * ordering can explain. Timestamps are spaced evenly instead of to scale, so that a 1 ms read and a write
 * from an hour earlier are both visible.
 */
import type { ExplainedOperation, ViolationExplanation } from '../../checks/model/linearizability/explain.ts';
import { RUN_TIME_SCALE, type TimeScale } from '../drawing/ruler.ts';
import { assignSpansToRows } from '../drawing/spans.ts';

/**
 * An operation's role in a linearizability violation. `step`: it is part of the longest valid ordering.
 * `failing`: it fits into no valid ordering. `origin`: it wrote the outdated value that was read.
 */
type OperationBarRole = 'step' | 'failing' | 'origin';

export interface OperationBar {
  readonly operation: ExplainedOperation;
  readonly role: OperationBarRole;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** The label, truncated to fit. */
  readonly text: string;
  /** True if the bar extends past the right edge, because the operation returned later or never. */
  readonly open: boolean;
}

interface LinearizationPointMarker {
  readonly number: number;
  readonly x: number;
  readonly y: number;
}

interface StoredValueInterval {
  readonly x: number;
  readonly width: number;
  readonly text: string;
}

interface ViolationDiagramLayout {
  readonly widthPx: number;
  readonly heightPx: number;
  readonly lanes: readonly { readonly name: string; readonly y: number }[];
  readonly ticks: readonly { readonly x: number; readonly text: string | null }[];
  readonly bars: readonly OperationBar[];
  readonly order: readonly LinearizationPointMarker[];
  /** The y coordinate of the row that shows the stored value over time. */
  readonly heldY: number;
  readonly held: readonly StoredValueInterval[];
  readonly failsX: number;
}

export const OPERATION_BAR_HEIGHT_PX = 24;
const LANE_PX = 42;
const GUTTER_PX = 92;
const RULER_PX = 52;
const END_PX = 56;
const PAD_PX = 10;
/**
 * The approximate width of a letter in the 12 px UI font. `DIGIT_PX` is the width of a digit on the ruler.
 */
const LETTER_PX = 6.6;
const DIGIT_PX = 7.3;
const NUMBER_PX = 22;
const DECIMALS = 6;

export function layoutViolationDiagram(
  explanation: ViolationExplanation,
  widthPx: number,
  scale: TimeScale = RUN_TIME_SCALE,
): ViolationDiagramLayout {
  const { contradiction, lastOrder, stuckAt, failsAt, origin } = explanation;
  const isShown =
    origin !== null && origin.invoked <= failsAt && !contradiction.some(({ id }) => id === origin.id);
  const operations = [...(isShown ? [origin] : []), ...contradiction];
  const xOf = scaleOf(operations, failsAt, widthPx);
  const rows = laneRows(operations);
  const bars = rows.map(({ operation, row }): OperationBar => {
    const { id, completed, invoked, text } = operation;
    const open = completed === null || completed > failsAt;
    const x = xOf(invoked);
    const width = (open ? widthPx : xOf(completed)) - x;
    const role = id === stuckAt ? 'failing' : operation === origin && isShown ? 'origin' : 'step';
    return { operation, role, x, width, y: laneY(row), text: truncateToFit(text, width - PAD_PX), open };
  });
  const order = orderPoints(lastOrder, bars);
  const failsX = xOf(failsAt);
  const heldY = laneY(Math.max(...rows.map(({ row }) => row)) + 1);
  return {
    widthPx,
    heightPx: heldY + LANE_PX,
    lanes: laneNames(rows),
    ticks: ticksOf(operations, failsAt, xOf, scale),
    bars,
    order,
    heldY,
    held: heldOver(lastOrder, order, failsX),
    failsX,
  };
}

/**
 * Returns the timestamps to draw: the start and end of every operation, up to the time at which
 * linearizability is violated.
 */
function momentsOf(operations: readonly ExplainedOperation[], failsAt: number): readonly number[] {
  const all = operations.flatMap(({ invoked, completed }) => [invoked, completed ?? Infinity]);
  return [...new Set(all)].filter((at) => at <= failsAt).toSorted((a, b) => a - b);
}

function scaleOf(
  operations: readonly ExplainedOperation[],
  failsAt: number,
  widthPx: number,
): (at: number) => number {
  const moments = momentsOf(operations, failsAt);
  const step = (widthPx - GUTTER_PX - END_PX) / Math.max(moments.length - 1, 1);
  const places = new Map(moments.map((at, place) => [at, Math.round(GUTTER_PX + place * step)]));
  return (at) => places.get(at) ?? widthPx;
}

interface LaneRow {
  readonly operation: ExplainedOperation;
  readonly row: number;
  readonly isFirst: boolean;
}

/** Assigns each client a row in the diagram, plus extra rows if its operations overlap in time. */
function laneRows(operations: readonly ExplainedOperation[]): readonly LaneRow[] {
  const rows: LaneRow[] = [];
  let next = 0;
  for (const client of new Set(operations.map(({ process }) => process))) {
    const own = assignSpansToRows(
      operations.filter(({ process }) => process === client),
      ({ invoked }) => invoked,
      ({ completed }) => completed ?? Infinity,
    );
    for (const [at, { item, row }] of own.entries())
      rows.push({ operation: item, row: next + row, isFirst: at === 0 });
    next += Math.max(...own.map(({ row }) => row)) + 1;
  }
  return rows;
}

function laneY(row: number): number {
  return RULER_PX + row * LANE_PX;
}

function laneNames(rows: readonly LaneRow[]): ViolationDiagramLayout['lanes'] {
  return rows
    .filter(({ isFirst }) => isFirst)
    .map(({ operation, row }) => ({ name: operation.process, y: laneY(row) }));
}

/**
 * Positions the numbered linearization points from left to right, each within its operation's bar and leaving
 * room for the next.
 */
function orderPoints(
  order: ViolationExplanation['lastOrder'],
  bars: readonly OperationBar[],
): readonly LinearizationPointMarker[] {
  const steps = order.flatMap(({ id }) => bars.filter(({ operation }) => operation.id === id));
  const latest: number[] = [];
  let until = Infinity;
  for (const { x, width } of steps.toReversed()) {
    until = Math.min(until, x + width - PAD_PX);
    latest.unshift(until);
    until -= NUMBER_PX;
  }
  let after = -Infinity;
  return steps.map(({ x, y }, at) => {
    const earliest = Math.max(after, x + PAD_PX);
    const place = Math.max(earliest, Math.min(latest[at] ?? earliest, earliest + NUMBER_PX));
    after = place + NUMBER_PX;
    return { number: at + 1, x: place, y };
  });
}

/**
 * Returns the segments of the diagram row that shows the stored value, one for each interval in which the
 * value is unchanged.
 */
function heldOver(
  lastOrder: ViolationExplanation['lastOrder'],
  order: readonly LinearizationPointMarker[],
  failsX: number,
): readonly StoredValueInterval[] {
  const changes = order.filter((_, at) => at === 0 || lastOrder[at]?.leaves !== lastOrder[at - 1]?.leaves);
  return changes.map(({ x, number }, at) => {
    const width = (changes[at + 1]?.x ?? failsX) - x;
    return { x, width, text: truncateToFit(lastOrder[number - 1]?.leaves ?? '', width - PAD_PX) };
  });
}

/**
 * Returns the ruler's ticks. Overlapping labels are omitted, but the time of the violation is always
 * labelled.
 */
function ticksOf(
  operations: readonly ExplainedOperation[],
  failsAt: number,
  xOf: (at: number) => number,
  scale: TimeScale,
): ViolationDiagramLayout['ticks'] {
  const room = (text: string): number => text.length * DIGIT_PX + PAD_PX;
  const end = scale.write(failsAt, DECIMALS);
  let free = 0;
  return momentsOf(operations, failsAt).map((at) => {
    const x = xOf(at);
    const text = at < 0 ? 'start' : scale.write(at, DECIMALS);
    const fits = x - room(text) / 2 >= free && x + room(text) / 2 <= xOf(failsAt) - room(end) / 2;
    if (at !== failsAt && !fits) return { x, text: null };
    free = x + room(text) / 2;
    return { x, text };
  });
}

function truncateToFit(text: string, px: number): string {
  const letters = Math.floor(px / LETTER_PX);
  if (text.length <= letters) return text;
  return letters < 3 ? '' : `${text.slice(0, letters - 1)}…`;
}
