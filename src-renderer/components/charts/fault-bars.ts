/** Lays out faults as labelled bars above a chart, in rows as on the Timeline. All positions are in pixels. */
import { assignSpansToRows } from '../../../src-main/explain/drawing/spans.ts';

interface Extent {
  readonly left: number;
  readonly right: number;
}

interface FaultBar extends Extent {
  /** The faults that the bar stands for. There are several only if no row was free. */
  readonly titles: readonly string[];
  readonly row: number;
  readonly text: string;
  /** The room for the text, which can extend beyond a short bar. */
  readonly label: Extent;
}

interface BarArea {
  readonly width: number;
  readonly rows: number;
  /** Returns the width of a label, with its padding. */
  readonly measure: (text: string) => number;
}

const BAR_PX_MIN = 3;
const READABLE_PX = 120;
/** Labels are shortened to these widths in turn, until all bars fit in the rows. */
const LABEL_WIDTHS_PX = [Infinity, 160, 80];

export function layOutFaultBars(
  faults: readonly (Extent & { readonly title: string })[],
  area: BarArea,
): FaultBar[] {
  const bars = faults.map(({ title, left, right }) => ({
    titles: [title],
    text: title,
    left,
    right: Math.max(right, left + BAR_PX_MIN),
  }));
  const assignRows = (labelPxMax: number): FaultBar[] =>
    assignSpansToRows(
      bars.map((bar) => ({
        ...bar,
        label: placeLabel(bar, Math.min(area.measure(bar.text), labelPxMax), area.width),
      })),
      ({ label }) => label.left,
      ({ label, right }) => Math.max(label.right, right),
    ).map(({ item, row }) => ({ ...item, row }));
  const fitting = LABEL_WIDTHS_PX.map(assignRows).find((all) => all.every(({ row }) => row < area.rows));
  const placed = fitting ?? mergeLastRows(assignRows(0), area.rows - 1);
  return placed.map((bar, at) => {
    const next = placed.find(({ row }, other) => other > at && row === bar.row);
    return { ...bar, label: { left: bar.label.left, right: next?.label.left ?? area.width } };
  });
}

/** A label starts with its bar, or ends with it if the right edge would cut off too much. */
function placeLabel(bar: Extent, labelPx: number, width: number): Extent {
  const left =
    bar.left + Math.min(labelPx, READABLE_PX) <= width
      ? bar.left
      : Math.max(0, Math.min(bar.left, bar.right - labelPx));
  return { left, right: left + labelPx };
}

/** Moves the bars below the last row into it, and joins those that overlap there. */
function mergeLastRows(bars: readonly FaultBar[], lastRow: number): FaultBar[] {
  const merged: FaultBar[] = [];
  for (const bar of bars.filter(({ row }) => row >= lastRow)) {
    const before = merged.at(-1);
    if (before && before.right > bar.left) {
      const titles = [...before.titles, ...bar.titles];
      const right = Math.max(before.right, bar.right);
      merged.splice(-1, 1, {
        ...before,
        titles,
        right,
        text: `${titles.length} faults: ${titles.join('; ')}`,
      });
    } else merged.push({ ...bar, row: lastRow });
  }
  return [...bars.filter(({ row }) => row < lastRow), ...merged];
}
