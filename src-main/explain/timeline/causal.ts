/**
 * Computes logical clocks for the loaded part of a run (Lamport, "Time, Clocks, and the Ordering of Events in
 * a Distributed System", 1978). Each event is assigned a column to the right of its node's previous event.
 * The receipt of a message is also placed to the right of its send event. Events in the same column are
 * concurrent.
 */
import type { NodeId } from '../../consensus/replica.ts';
import type { MessageId } from '../../trace/model/events.ts';
import type { MessageRow } from '../../trace/model/queries/rows.ts';
import type { LaneSegment } from '../../trace/model/queries/timeline-rows.ts';
import type { TimelineAxis } from '../drawing/axis.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { PiecewiseLinear } from './piecewise-linear.ts';

export interface LogicalClocks {
  /** For each node, the mapping from real time to logical clock columns. */
  readonly lanes: ReadonlyMap<NodeId, PiecewiseLinear>;
  /**
   * The average of all nodes' mappings from real time to logical clock columns. It positions items that
   * belong to no node.
   */
  readonly cluster: PiecewiseLinear;
  readonly sent: ReadonlyMap<MessageId, number>;
  readonly ended: ReadonlyMap<MessageId, number>;
}

interface Moment {
  readonly node: NodeId;
  readonly atNs: number;
  /** The message id, if this is the send or the receipt of a message. */
  readonly send?: MessageId;
  readonly receipt?: MessageId;
}

interface LaneClock {
  readonly times: number[];
  readonly columns: number[];
}

export function computeLogicalClocks(given: {
  readonly nodes: readonly NodeId[];
  readonly messages: readonly MessageRow[];
  readonly segments: readonly LaneSegment[];
  /** Instantaneous events on a node other than sending or receiving a message. */
  readonly marks?: readonly { readonly node: NodeId; readonly atNs: number }[];
  readonly window: Viewport;
}): LogicalClocks {
  const moments = momentsOf(given).sort((a, b) => a.atNs - b.atNs);
  const clocks = new Clocks(given.nodes);
  for (let first = 0; first < moments.length;) {
    let end = first + 1;
    while (moments[end]?.atNs === moments[first]?.atNs && end < moments.length) end++;
    clocks.advance(moments.slice(first, end));
    first = end;
  }
  const fromNs = Math.min(given.window.fromNs, moments[0]?.atNs ?? Infinity);
  const toNs = Math.max(given.window.toNs, moments.at(-1)?.atNs ?? -Infinity, fromNs + 1);
  const lanes = clocks.curves(fromNs, toNs);
  return {
    lanes,
    cluster: meanOf([...lanes.values()], fromNs, toNs),
    sent: clocks.sent,
    ended: clocks.ended,
  };
}

function momentsOf({
  nodes,
  messages,
  segments,
  marks = [],
  window,
}: Parameters<typeof computeLogicalClocks>[0]): Moment[] {
  const known = new Set(nodes);
  const moments: Moment[] = [];
  for (const row of messages) {
    if (!known.has(row.from) || !known.has(row.to)) continue;
    moments.push({ node: row.from, atNs: row.sentNs, send: row.id });
    const endNs = row.deliveredNs ?? row.arrivedNs;
    if (endNs !== null) moments.push({ node: row.to, atNs: Math.max(endNs, row.sentNs), receipt: row.id });
  }
  for (const { node, fromNs } of segments) {
    if (known.has(node) && fromNs > window.fromNs) moments.push({ node, atNs: fromNs });
  }
  for (const { node, atNs } of marks) if (known.has(node)) moments.push({ node, atNs });
  return moments;
}

class Clocks {
  readonly sent = new Map<MessageId, number>();
  readonly ended = new Map<MessageId, number>();
  readonly #lanes: Map<NodeId, LaneClock>;

  constructor(nodes: readonly NodeId[]) {
    this.#lanes = new Map(nodes.map((node) => [node, { times: [], columns: [] }]));
  }

  /**
   * Assigns columns to events that share a timestamp. Receipts are placed before sends, because a send may be
   * the reaction to a receipt.
   */
  advance(moments: readonly Moment[]): void {
    let waiting = [...moments];
    while (waiting.length > 0) {
      const ready = this.#ready(waiting);
      for (const moment of ready) this.#place(moment);
      const placed = new Set(ready);
      waiting = waiting.filter((moment) => !placed.has(moment));
    }
  }

  #ready(waiting: readonly Moment[]): readonly Moment[] {
    const receipts = waiting.filter(({ receipt }) => receipt !== undefined && this.sent.has(receipt));
    if (receipts.length > 0) return receipts;
    const changes = waiting.filter(({ send, receipt }) => send === undefined && receipt === undefined);
    if (changes.length > 0) return changes;
    const expecting = new Set(waiting.filter(({ receipt }) => receipt !== undefined).map(({ node }) => node));
    const sends = waiting.filter(({ send }) => send !== undefined);
    const free = sends.filter(({ node }) => !expecting.has(node));
    if (free.length > 0) return free;
    // If no event is ready, messages with zero transit time have formed a dependency cycle. Break it by
    // letting one node send first.
    return sends.length > 0 ? sends.filter(({ node }) => node === sends[0]?.node) : waiting;
  }

  #place({ node, atNs, send, receipt }: Moment): void {
    const lane = this.#lanes.get(node);
    if (lane === undefined) return;
    const last = lane.times.length - 1;
    const before = lane.columns[last] ?? 0;
    const isSame = lane.times[last] === atNs;
    const least = receipt === undefined ? 0 : (this.sent.get(receipt) ?? 0) + 1;
    const column = Math.max(isSame ? before : before + 1, least);
    if (isSame) lane.columns[last] = column;
    else {
      lane.times.push(atNs);
      lane.columns.push(column);
    }
    if (send !== undefined) this.sent.set(send, column);
    if (receipt !== undefined) this.ended.set(receipt, column);
  }

  curves(fromNs: number, toNs: number): Map<NodeId, PiecewiseLinear> {
    let most = 0;
    for (const { columns } of this.#lanes.values()) most = Math.max(most, columns.at(-1) ?? 0);
    const curves = new Map<NodeId, PiecewiseLinear>();
    for (const [node, { times, columns }] of this.#lanes) {
      const isLed = times[0] !== undefined && times[0] <= fromNs;
      const isEnded = times.length > 0 && (times.at(-1) ?? 0) >= toNs;
      curves.set(
        node,
        new PiecewiseLinear(
          [...(isLed ? [] : [fromNs]), ...times, ...(isEnded ? [] : [toNs])],
          [...(isLed ? [] : [0]), ...columns, ...(isEnded ? [] : [most + 1])],
        ),
      );
    }
    return curves;
  }
}

/**
 * Returns the pointwise mean of the functions. The mean increases wherever any of them does, so it is
 * invertible.
 */
function meanOf(curves: readonly PiecewiseLinear[], fromNs: number, toNs: number): PiecewiseLinear {
  if (curves.length === 0) return new PiecewiseLinear([fromNs, toNs], [0, 1]);
  const times = [...new Set(curves.flatMap(({ xs }) => [...xs]))].sort((a, b) => a - b);
  return new PiecewiseLinear(
    times,
    times.map((atNs) => curves.reduce((sum, curve) => sum + curve.y(atNs), 0) / curves.length),
  );
}

/** Creates an axis in causal order, scaled so that the visible time range fills the plot. */
export function createCausalAxis(clocks: LogicalClocks, view: Viewport, widthPx: number): TimelineAxis {
  const { cluster, lanes, sent, ended } = clocks;
  const from = cluster.y(view.fromNs);
  const pxPerColumn = widthPx / Math.max(cluster.y(view.toNs) - from, 1e-9);
  const toX = (column: number): number => (column - from) * pxPerColumn;
  const curveOf = (node: NodeId | undefined): PiecewiseLinear =>
    (node === undefined ? undefined : lanes.get(node)) ?? cluster;
  return {
    arrangement: 'causal',
    widthPx,
    x: (atNs, node) => toX(curveOf(node).y(atNs)),
    timeAt: (x, node) => curveOf(node).x(from + x / pxPerColumn),
    sentX: (row) => toX(sent.get(row.id) ?? curveOf(row.from).y(row.sentNs)),
    endX: (row, endNs) => toX(ended.get(row.id) ?? curveOf(row.to).y(endNs)),
  };
}

const STEP_PX_MIN = 56;

/**
 * Returns the ruler ticks for causal order. They are placed at round numbers of logical clock steps before
 * and after `zeroNs`, far enough apart for their labels to fit.
 */
export function computeCausalAxisTicks(
  clocks: LogicalClocks,
  view: Viewport,
  widthPx: number,
  zeroNs: number,
): { x: number; label: string }[] {
  const { cluster } = clocks;
  const from = cluster.y(view.fromNs);
  const to = cluster.y(view.toNs);
  const pxPerColumn = widthPx / Math.max(to - from, 1e-9);
  const decade = 10 ** Math.floor(Math.log10(Math.max(STEP_PX_MIN / pxPerColumn, 1)));
  const step =
    [1, 2, 5, 10].map((by) => by * decade).find((by) => by * pxPerColumn >= STEP_PX_MIN) ?? 10 * decade;
  const zero = Math.round(cluster.y(zeroNs));
  const ticks: { x: number; label: string }[] = [];
  for (let n = Math.ceil((from - zero) / step); zero + n * step < to; n++) {
    const steps = n * step;
    const label = steps === 0 ? '0' : steps < 0 ? `−${-steps}` : `+${steps}`;
    ticks.push({ x: (zero + steps - from) * pxPerColumn, label });
  }
  return ticks;
}
