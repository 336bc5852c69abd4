import { formatSeriesName, VISIBLE_CURVES_MAX } from '../../../src-main/api/index.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';
import { useExperimentFigureStore } from './figure/figure-store.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/**
 * Returns a function that maps a grid point (experiment configuration) to its chart colour, or to null if its
 * curve is hidden. In a chart against a parameter, that is the colour of its series.
 */
export function useGridPointColours(): (point: number) => string | null {
  const store = useExperimentResultsStore();
  const appearance = useAppearanceStore();
  const chart = useExperimentFigureStore();
  function findSeriesHue(point: number): number | null {
    const found = store.points.find((one) => one.point === point);
    const name = found && formatSeriesName(found, chart.parameter.name);
    const at = chart.figure?.series.findIndex((series) => series.name === name) ?? -1;
    return at === -1 ? null : (at % VISIBLE_CURVES_MAX) + 1;
  }
  return (point) => {
    const hue = chart.form === 'parameter' ? findSeriesHue(point) : store.hueOf(point);
    return hue === null ? null : appearance.tokens.curve(hue);
  };
}
