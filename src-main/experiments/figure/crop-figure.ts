import type { Figure } from './figure.ts';

/** Returns the part of a figure of lines or dots whose x values are between `from` and `to`, inclusive. */
export function cropFigure(figure: Figure, from: number, to: number): Figure {
  const isInside = (x: number): boolean => x >= from && x <= to;
  const { series, shaded = [], marked = [] } = figure;
  return {
    ...figure,
    series: series.map((one) => ({ ...one, points: one.points.filter(({ x }) => isInside(x)) })),
    shaded: shaded
      .map((range) => ({ from: Math.max(range.from, from), to: Math.min(range.to, to) }))
      .filter((range) => range.from <= range.to),
    marked: marked.filter(isInside),
  };
}
