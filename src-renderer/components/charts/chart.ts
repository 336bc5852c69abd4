import {
  BarController,
  BarElement,
  BasicPlatform,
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
import { SvgContext } from '../../drawing/svg-context.ts';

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

/** A chart rendered for export. */
export interface RenderedChart {
  /** The bitmap, at a higher resolution than the screen. */
  readonly canvas: HTMLCanvasElement;
  /** The SVG markup and its size, without the enclosing `<svg>` element. */
  readonly drawing: { readonly width: number; readonly height: number; readonly markup: string };
}

/**
 * Manages a Chart.js chart on a canvas. The chart is recreated when its configuration changes (theme,
 * density) and updated in place when only its data changes. It is never animated, and is destroyed with the
 * component.
 *
 * @param configure Returns the configuration. It must not read the data.
 * @param update Copies the latest data into the chart. Its reactive dependencies are watched.
 * @returns A function that renders the chart for export, or returns null if there is no chart yet.
 */
export function useChart<T extends ChartType>(
  canvas: Ref<HTMLCanvasElement | null>,
  configure: () => ChartConfiguration<T>,
  update: (chart: Chart<T>) => void,
): () => RenderedChart | null {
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

  return () => {
    if (!chart.value) return null;
    const { width, height } = chart.value;
    return {
      canvas: renderBitmap(configure(), update, width, height),
      drawing: { width, height, markup: renderMarkup(configure(), update, width, height) },
    };
  };
}

/**
 * The pixel ratio for exported images. It gives print resolution when a chart of about 800 px is printed
 * about 8 cm wide.
 */
const PIXEL_RATIO = 3;

/** Renders the chart again at print resolution. */
function renderBitmap<T extends ChartType>(
  configuration: ChartConfiguration<T>,
  update: (chart: Chart<T>) => void,
  width: number,
  height: number,
): HTMLCanvasElement {
  const canvas = document.createElement('canvas');
  canvas.width = width;
  canvas.height = height;
  const chart = createOffscreenChart(canvas, configuration, PIXEL_RATIO);
  update(chart);
  chart.update('none');
  const copy = document.createElement('canvas');
  copy.width = canvas.width;
  copy.height = canvas.height;
  copy.getContext('2d')?.drawImage(canvas, 0, 0);
  // Destroying the chart clears its canvas, which is why the image was copied first.
  chart.destroy();
  return copy;
}

/** Creates a fixed-size chart that is not attached to the page. */
function createOffscreenChart<T extends ChartType>(
  canvas: HTMLCanvasElement,
  configuration: ChartConfiguration<T>,
  devicePixelRatio: number,
): Chart<T> {
  return new Chart<T>(canvas, {
    ...configuration,
    platform: BasicPlatform,
    options: {
      ...configuration.options,
      responsive: false,
      devicePixelRatio,
    } as typeof configuration.options,
  });
}

/** Renders the chart as SVG markup by recording its drawing calls. */
function renderMarkup<T extends ChartType>(
  configuration: ChartConfiguration<T>,
  update: (chart: Chart<T>) => void,
  width: number,
  height: number,
): string {
  const ruler = document.createElement('canvas').getContext('2d');
  const context = new SvgContext(width, height, (text, font) => {
    if (ruler === null) return 0;
    ruler.font = font;
    return ruler.measureText(text).width;
  });
  const chart = createOffscreenChart(context.canvas as unknown as HTMLCanvasElement, configuration, 1);
  update(chart);
  // Setting `segment` makes Chart.js draw lines with individual calls that can be recorded. Otherwise it uses
  // `Path2D` objects, whose contents cannot be read back.
  for (const dataset of chart.data.datasets) Object.assign(dataset, { segment: {} });
  const begun = context.markup.length;
  chart.update('none');
  const { markup } = context;
  chart.destroy();
  return markup.slice(begun);
}
