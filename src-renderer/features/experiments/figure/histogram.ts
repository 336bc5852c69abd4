import { computed, type ComputedRef } from 'vue';
import {
  countValues,
  describeExperimentRules,
  estimateObservedCdf,
  formatPointValues,
  isCensoredMeasure,
  withUnit,
} from '../../../../src-main/api/index.ts';
import type { ChartDescription } from '../../../../src-main/explain/charts/chart-description.ts';
import { describeHistogram } from '../../../../src-main/explain/charts/describe-charts.ts';
import { useExperimentResultsStore } from '../outcome-store.ts';
import { useGridPointColours } from '../point-colours.ts';
import { useExperimentFigureStore } from './figure-store.ts';

/** Returns the histogram of the visible configurations of the open results. */
export function useHistogram(): ComputedRef<ChartDescription> {
  const store = useExperimentResultsStore();
  const chart = useExperimentFigureStore();
  const colourOf = useGridPointColours();
  return computed(() => {
    const { shownPoints, showsPublished } = chart;
    const curves = shownPoints.map((point) => {
      const sample = store.readSample(point.point);
      return {
        name: formatPointValues(point),
        colour: colourOf(point.point) ?? '',
        curve: estimateObservedCdf(sample),
        values: countValues(sample),
        hasBounds: sample.bounds.length > 0,
      };
    });
    const published = (showsPublished && store.isFirstMeasure ? shownPoints : []).map((point) => ({
      name: 'published',
      colour: '',
      curve: point.published?.quantiles ?? [],
      values: null,
    }));
    const omitted = isCensoredMeasure(store.measure)
      ? 'The bins are estimated, because some trials timed out.'
      : 'Lower bounds are in no bin.';
    const notes = [
      ...describeExperimentRules(shownPoints, store.outcome?.names ?? {}),
      ...(store.outcome?.clientNotes[store.measure] ?? []),
      ...(store.outcome?.limits[store.measure] ?? []).map(({ text }) => text),
      ...(curves.some(({ hasBounds }) => hasBounds) ? [omitted] : []),
    ];
    const caption = { title: store.outcome?.title ?? '', caveat: notes.join(' ') || undefined };
    const { legendTitle = '', csvNames = new Map() } = chart.build('cdf') ?? {};
    return {
      ...describeHistogram(caption, withUnit(store.measureTitle, store.unit), [...curves, ...published]),
      legendTitle,
      csvNames,
    };
  });
}
