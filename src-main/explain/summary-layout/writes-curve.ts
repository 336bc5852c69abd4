/** Loads and draws the curve above the lanes that shows a slowdown. */
import type { WritesCurve } from '../../formats/model/lane-picture.ts';
import type { Slowdown } from '../../formats/model/slowdowns.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { buildOperationSeries } from '../charts/operation-series.ts';
import { label, MONO, shape, type SvgShape } from '../drawing/svg-shapes.ts';
import { computeAlignedTimeBuckets } from '../drawing/ticks.ts';
import type { Viewport } from '../drawing/viewport.ts';
import { formatCount } from '../wording/format.ts';

export const WRITES_CURVE_PX = 96;
const BUCKETS = 240;
const TITLE_PX = 20;

/** Chooses the measure that got worse. Returns undefined if no write was acknowledged. */
export async function loadWritesCurve(
  ask: TraceQueryFunction,
  slowdown: Slowdown,
  range: Viewport,
): Promise<WritesCurve | undefined> {
  const params = computeAlignedTimeBuckets(range, range.toNs / BUCKETS);
  const { buckets } = await ask('operationBuckets', { ...params, writesOnly: true });
  const { p50, p99, perSecond } = buildOperationSeries(buckets, range.toNs);
  const isRate = slowdown.kind === 'throughput';
  const points = isRate ? perSecond : slowdown.kind === 'tail' ? p99 : p50;
  // One slow write at another time must not flatten the slowdown.
  const scaled = points.filter(({ x }) => isRate || (slowdown.fromNs <= x * 1e9 && x * 1e9 <= slowdown.toNs));
  const max = Math.max(
    isRate ? 0 : (slowdown.tail?.ms ?? slowdown.duringMs ?? 0),
    ...scaled.map(({ y }) => y ?? 0),
  );
  if (max === 0) return undefined;
  return isRate
    ? { title: 'Acknowledged writes per second', points, max, maxText: formatCount(Math.round(max)) }
    : {
        title: `Write latency (${slowdown.tail ? 'p99' : 'median'})`,
        points,
        max,
        maxText: formatMilliseconds(max),
      };
}

/** Draws the curve at the top of the picture, with its scale to the left of `toX(0)`. */
export function drawWritesCurve(
  { title, points, max, maxText }: WritesCurve,
  toX: (ns: number) => number,
): SvgShape[] {
  const [left, right, bottom] = [toX(0), toX(Infinity), WRITES_CURVE_PX - 10];
  const toY = (value: number): number => bottom - Math.min(value / max, 1) * (bottom - TITLE_PX);
  const steps = points.flatMap(({ x, y }, at) => {
    if (y === null) return [];
    const place = `${toX(x * 1e9).toFixed(1)} ${toY(y).toFixed(1)}`;
    // A line of no length with round ends shows a point that has no neighbour.
    return (points[at - 1]?.y ?? null) === null ? `M${place}h0` : `L${place}`;
  });
  const guide = (y: number): SvgShape =>
    shape('line', { x1: left, x2: right, y1: y, y2: y, stroke: 'var(--line)' });
  return [
    guide(TITLE_PX),
    guide(bottom),
    label(title, left, TITLE_PX - 7, 't2'),
    label(maxText, 0, TITLE_PX + 4, 't3', MONO),
    label('0', 0, bottom + 4, 't3', MONO),
    shape('path', {
      d: steps.join(''),
      fill: 'none',
      stroke: 'var(--accent)',
      'stroke-width': 1.5,
      'stroke-linecap': 'round',
      'stroke-linejoin': 'round',
      'data-testid': 'writes-curve',
    }),
  ];
}
