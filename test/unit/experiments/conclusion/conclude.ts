import { readRow } from '../../../../src-main/experiments/conclusion/rows.ts';
import { writeConclusion } from '../../../../src-main/experiments/conclusion/write-conclusion.ts';

const toRows = (rows, id) =>
  rows.map(([labels, readings]) =>
    readRow(
      labels,
      readings.map((reading) => ({ readings: { [id]: reading } })),
      id,
    ),
  );

/** Returns the conclusion for rows that are given as pairs of labels and readings. `other` has those of a second measure. */
export function conclude(rows, { id = 'time', title = 'Time', unit = 'ms', isComplete = true, other } = {}) {
  const others = other
    ? [{ measure: { id: 'cost', title: 'Cost', unit: 'ms' }, rows: toRows(other, 'cost') }]
    : [];
  return writeConclusion(toRows(rows, id), { id, title, unit }, isComplete, { others }).join(' ');
}
