import type { GridPointResults } from './results.ts';

type Labelled = Pick<GridPointResults, 'labels'>;

/** The grid points that differ in only one parameter. */
export interface GridSweep<Point> {
  readonly parameter: string;
  /** The values of the other parameters. */
  readonly fixed: Labelled['labels'];
  readonly rows: readonly Point[];
}

/** Returns the sweeps of every parameter. */
export function groupIntoSweeps<Point extends Labelled>(points: readonly Point[]): GridSweep<Point>[] {
  return Object.keys(points[0]?.labels ?? {}).flatMap((parameter) => {
    const groups = Map.groupBy(points, ({ labels: { [parameter]: _, ...fixed } }) => JSON.stringify(fixed));
    return [...groups].map(([fixed, rows]) => ({
      parameter,
      fixed: JSON.parse(fixed) as Labelled['labels'],
      rows,
    }));
  });
}
