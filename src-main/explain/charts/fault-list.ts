import type { TimeChartDescription } from './chart-description.ts';

/** A longer note would leave a small figure no room for its plot. */
const NAMED_FAULTS_MAX = 8;

/**
 * Names the faults in the note of a figure, whose bands have no labels.
 *
 * @param hasRunTimes True if the axis shows the seconds of the run, so that a start time identifies a band.
 */
export function formatFaultList(faults: TimeChartDescription['faults'], hasRunTimes = true): string {
  if (faults.length > NAMED_FAULTS_MAX) return `${faults.length} faults`;
  const list = faults
    .map(({ title, from }) => (hasRunTimes ? `${title} at ${Number(from.toFixed(1))} s` : title))
    .join('; ');
  // The font of a PDF has no arrows.
  return list.replaceAll('→', 'to').replaceAll('⇄', 'and');
}
