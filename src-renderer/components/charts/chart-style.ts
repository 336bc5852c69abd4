import { computed } from 'vue';
import type { ComputedRef } from 'vue';
import type { ChartDescription } from '../../../src-main/explain/charts/chart-description.ts';
import type { ColourName } from '../../../src-main/explain/drawing/tokens.ts';
import { useAppearanceStore } from '../../stores/appearance.ts';

/** The colours, fonts and scale of a chart, derived from the design tokens. */
export interface ChartStyle {
  readonly colour: Record<ColourName, string>;
  readonly scale: number;
  readonly mono: { family: string; size: number };
  readonly sans: { family: string; size: number };
}

export interface LegendEntry {
  readonly name: string;
  readonly colour: string;
  /** The style of the swatch. A `mark` is a vertical line. Default: a filled square. */
  readonly form?: 'line' | 'dashed' | 'faint' | 'band' | 'mark';
  /** For a line: the index of the series whose dashes and marker it has. */
  readonly pen?: number;
}

/** Returns the legend of a chart. As in its figure, a series without a name is left out. */
export function listLegendEntries({ kind, series }: ChartDescription): LegendEntry[] {
  return series
    .filter(({ name }) => name !== '')
    .map(({ label: name, colour }, pen) => (kind === 'stacks' ? { name, colour } : { name, colour, pen }));
}

export function useChartStyle(): ComputedRef<ChartStyle> {
  const appearance = useAppearanceStore();
  return computed(() => {
    const scale = appearance.tokens.rem / 16;
    return {
      colour: appearance.tokens.colour,
      scale,
      mono: { family: "'JetBrains Mono Variable', ui-monospace, monospace", size: 12 * scale },
      sans: { family: "'Inter Variable', system-ui, sans-serif", size: 12 * scale },
    };
  });
}

/** Returns the tooltip style that all charts share. */
export function getTooltipStyle(look: ChartStyle): object {
  return {
    animation: false,
    backgroundColor: look.colour.s1,
    borderColor: look.colour.line,
    borderWidth: 1,
    titleColor: look.colour.t1,
    bodyColor: look.colour.t2,
    titleFont: { ...look.sans, weight: 600 },
    bodyFont: look.mono,
    footerColor: look.colour.t3,
    footerFont: { ...look.sans, weight: 400 },
    padding: 8 * look.scale,
    cornerRadius: 4,
    boxWidth: 8,
    boxHeight: 8,
    boxPadding: 4,
  };
}
