import { useAppearanceStore } from '../../stores/appearance.ts';
import { useExperimentResultsStore } from './outcome-store.ts';

/**
 * Returns a function that maps a grid point (experiment configuration) to its chart colour, or to null if its
 * curve is hidden.
 */
export function useGridPointColours(): (point: number) => string | null {
  const store = useExperimentResultsStore();
  const appearance = useAppearanceStore();
  return (point) => {
    const hue = store.hueOf(point);
    return hue === null ? null : appearance.tokens.curve(hue);
  };
}
