/** Places the labels of faults along a time axis. All positions are in pixels. */

interface FaultStart {
  readonly title: string;
  readonly x: number;
}

export interface FaultLabel {
  readonly text: string;
  /** The faults that the label stands for, from left to right. */
  readonly faults: readonly FaultStart[];
  readonly left: number;
  readonly right: number;
  /** Row 0 is the top one. */
  readonly row: number;
}

interface LabelArea {
  readonly left: number;
  readonly right: number;
  readonly rows: number;
  /** Returns the width of a label, with its padding. */
  readonly measure: (text: string) => number;
}

/**
 * Gives every fault a label, because a fault without one seems to belong to its neighbour. A label takes the first
 * free row. If there is none, the fault joins the previous label.
 */
export function placeFaultLabels(starts: readonly FaultStart[], area: LabelArea): FaultLabel[] {
  const labels: FaultLabel[] = [];
  for (const start of starts.toSorted((a, b) => a.x - b.x)) {
    let label = placeLabel([start], labels, area);
    while (label.row >= area.rows)
      label = placeLabel((labels.pop()?.faults ?? []).concat(label.faults), labels, area);
    labels.push(label);
  }
  return labels;
}

/** The label starts at its first fault, or ends there if it would cross the right edge. */
function placeLabel(
  faults: readonly FaultStart[],
  placed: readonly FaultLabel[],
  area: LabelArea,
): FaultLabel {
  const text = faults.length > 2 ? `${faults.length} faults` : faults.map(({ title }) => title).join('; ');
  const width = area.measure(text);
  const x = faults[0]?.x ?? area.left;
  const left = x + width <= area.right ? x : Math.max(area.left, x - width);
  const taken = new Set(placed.filter(({ right }) => right > left).map(({ row }) => row));
  let row = 0;
  while (taken.has(row)) row++;
  return { text, faults, left, right: left + width, row };
}
