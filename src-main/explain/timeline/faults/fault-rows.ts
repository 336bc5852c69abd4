/** Arranges the faults of a run, and the causes diagnosed from its logs, in the rows of the faults lane. */
import type { FaultRow } from '../../../trace/model/queries/rows.ts';
import { WINDOW_NS } from '../../causes/time-windows.ts';
import { assignSpansToRows } from '../../drawing/spans.ts';
import { listStruckTogether, mergeAlikeFaults } from '../../wording/fault-phrases.ts';
import { FAULT_ROWS_MAX } from '../layout.ts';
import type { LogCause } from './log-causes.ts';

export type FaultLaneItem =
  | { readonly kind: 'fault'; readonly fault: FaultRow }
  | { readonly kind: 'cause'; readonly cause: LogCause };

/** One bar of the faults lane. */
export interface FaultBar {
  readonly item: FaultLaneItem;
  readonly fromNs: number;
  /** Null if the fault lasts until the end of the run. */
  readonly toNs: number | null;
  /** Less than `FAULT_ROWS_MAX`. Bars overlap only in the last row. */
  readonly row: number;
  /** The recorded faults that the bar stands for. */
  readonly parts: readonly FaultRow[];
}

/** Returns the bars ordered by start time. Causes get the rows below the faults, so that both have room for a label. */
export function arrangeFaultBars(faults: readonly FaultRow[], causes: readonly LogCause[]): FaultBar[] {
  const recorded = assignSpansToRows(
    groupStruckTogether(faults),
    ({ fault }) => fault.fromNs,
    ({ fault }) => fault.toNs ?? Infinity,
  ).map(({ item: { fault, parts }, row }): FaultBar => {
    const { fromNs, toNs } = fault;
    return { item: { kind: 'fault', fault }, fromNs, toNs, row, parts };
  });
  const firstRow = countFaultRows(recorded);
  // The causes of one incident get a row each, however short their evidence is.
  const diagnosed = assignSpansToRows(
    causes,
    ({ fromNs }) => fromNs,
    ({ toNs, incidents }) => Math.max(toNs, incidents[0]?.toNs ?? toNs) + 1,
  ).map(({ item: cause, row }): FaultBar => {
    const { fromNs, toNs } = cause;
    return { item: { kind: 'cause', cause }, fromNs, toNs, row: firstRow + row, parts: [] };
  });
  return [...recorded, ...diagnosed]
    .map((bar) => ({ ...bar, row: Math.min(bar.row, FAULT_ROWS_MAX - 1) }))
    .sort((a, b) => a.fromNs - b.fromNs);
}

export function countFaultRows(bars: readonly FaultBar[]): number {
  return bars.reduce((rows, { row }) => Math.max(rows, row + 1), 0);
}

/** Joins the faults that did the same to several nodes, and also ended together, into one with all their targets. */
function groupStruckTogether(faults: readonly FaultRow[]): { fault: FaultRow; parts: FaultRow[] }[] {
  const isSimultaneous = (a: number | null, b: number | null): boolean =>
    a === null || b === null ? a === b : Math.abs(a - b) < WINDOW_NS.simultaneous;
  const groups: { first: FaultRow; parts: FaultRow[] }[] = [];
  let recent: typeof groups = [];
  for (const fault of faults.toSorted((a, b) => a.fromNs - b.fromNs)) {
    recent = recent.filter(({ first }) => isSimultaneous(first.fromNs, fault.fromNs));
    const group = recent.find(
      ({ first }) => isSimultaneous(first.toNs, fault.toNs) && listStruckTogether(first, [fault]).length > 1,
    );
    if (group) group.parts.push(fault);
    else {
      const started = { first: fault, parts: [fault] };
      groups.push(started);
      recent.push(started);
    }
  }
  return groups.map(({ first, parts }) => ({
    fault: parts.length > 1 ? (mergeAlikeFaults(parts)[0] ?? first) : first,
    parts,
  }));
}
