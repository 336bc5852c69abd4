import {
  BarController,
  BarElement,
  CategoryScale,
  Chart,
  Filler,
  LineController,
  LineElement,
  LinearScale,
  LogarithmicScale,
  PointElement,
  ScatterController,
  Tooltip,
} from 'chart.js';
import type { ChartConfiguration, ChartType } from 'chart.js';
import { onScopeDispose, shallowRef, watch } from 'vue';
import type { Ref, ShallowRef } from 'vue';

Chart.register(
  BarController,
  BarElement,
  CategoryScale,
  Filler,
  LineController,
  LineElement,
  LinearScale,
  LogarithmicScale,
  PointElement,
  ScatterController,
  Tooltip,
);
Chart.defaults.animation = false;
Chart.defaults.maintainAspectRatio = false;

/**
 * Manages a Chart.js chart on a canvas. The chart is recreated when its configuration changes (theme,
 * density) and updated in place when only its data changes. It is never animated, and is destroyed with the
 * component.
 *
 * @param configure Returns the configuration. It must not read the data.
 * @param update Copies the latest data into the chart. Its reactive dependencies are watched.
 */
export function useChart<T extends ChartType>(
  canvas: Ref<HTMLCanvasElement | null>,
  configure: () => ChartConfiguration<T>,
  update: (chart: Chart<T>) => void,
): void {
  const chart: ShallowRef<Chart<T> | null> = shallowRef(null);

  watch(
    [canvas, configure],
    ([element, configuration]) => {
      chart.value?.destroy();
      chart.value = element ? new Chart(element, configuration) : null;
    },
    { flush: 'post', immediate: true },
  );
  watch(
    () => {
      if (!chart.value) return null;
      update(chart.value);
      return {};
    },
    () => chart.value?.update('none'),
    { flush: 'post', immediate: true },
  );
  onScopeDispose(() => chart.value?.destroy());
}
