import { readRow } from '../../../../src-main/experiments/conclusion/rows.ts';
import { writeConclusion } from '../../../../src-main/experiments/conclusion/write-conclusion.ts';

/** Returns the conclusion for rows that are given as pairs of labels and readings. */
export function conclude(rows, { id = 'time', title = 'Time', unit = 'ms', isComplete = true } = {}) {
  const toTrial = (reading) => ({ readings: { [id]: reading } });
  return writeConclusion(
    rows.map(([labels, readings]) => readRow(labels, readings.map(toTrial), id)),
    { id, title, unit },
    isComplete,
  ).join(' ');
}
