/** Says which rate was sustained, if a parameter of the grid sets the rate. */
import { formatExactNumber, formatReachedRate } from '../../text/amounts.ts';
import { capitalize } from '../../text/words.ts';
import { MATERIAL_SHARE } from '../../trace/model/load/latency.ts';
import { formatLoad } from '../../trace/wording/describe-load.ts';
import { describeCondition } from '../model/grid-point-names.ts';
import { groupIntoSweeps, type GridSweep } from '../model/grid-sweeps.ts';
import type { MeasureWording } from './measure-wording.ts';
import type { Row } from './rows.ts';

/** The limits of more series than this would not fit in a conclusion. */
const SERIES_MAX = 4;

export interface RateSweep extends GridSweep<Row> {
  /** The row with the highest rate that was sustained, if any. */
  readonly sustained: Row | undefined;
  /** The row after it, if a few of its trials fell behind, or if its latency kept rising. */
  readonly strained: Row | undefined;
  /** The row with the lowest rate that was not sustained, if any. */
  readonly overloaded: Row | undefined;
}

/**
 * Returns the series of rates, starting with the one that sustained the least. Returns none unless the rate alone
 * divides every series into rows that were sustained and rows that were not.
 */
export function findRateSweeps(all: readonly Row[]): RateSweep[] {
  const isOfRates = ({ rows }: GridSweep<Row>): boolean =>
    rows.length > 1 && new Set(rows.flatMap(({ perSecond }) => perSecond ?? [])).size === rows.length;
  const grouped = groupIntoSweeps(all);
  const parameter = grouped.find(isOfRates)?.parameter;
  const sweeps = grouped.filter((sweep) => sweep.parameter === parameter);
  const divided = sweeps.filter(isOfRates).flatMap((sweep) => {
    const rows = sweep.rows.toSorted((one, other) => getRate(one) - getRate(other));
    const count = rows.filter((row) => !row.overload && (!row.backlog || isLatencyRising(row))).length;
    const isClear =
      rows.slice(0, count).every((row) => isStrained(row) || isServed(row)) &&
      rows.slice(count).every(({ overload }) => overload !== undefined);
    const strained = rows.slice(0, count).find(isStrained);
    const sustained = rows[(strained ? rows.indexOf(strained) : count) - 1];
    return isClear ? { ...sweep, rows, sustained, strained, overloaded: rows[count] } : [];
  });
  if (divided.length < sweeps.length) return [];
  // An overload must be the first finding, so its series comes first.
  divided.sort(
    (one, other) => Number(!one.overloaded) - Number(!other.overloaded) || getLimit(one) - getLimit(other),
  );
  const isShort =
    divided.length <= SERIES_MAX || divided.every(({ overloaded, strained }) => !(overloaded ?? strained));
  return isShort ? divided : [];
}

function getRate({ perSecond = 0 }: Row): number {
  return perSecond;
}

/** Clients also keep their rate if their operations fail. */
function isServed({ median, measured }: Row): boolean {
  const { writes = 0, reads = 0, unanswered = 0 } = measured ?? {};
  return median !== null && median > 0 && unanswered <= MATERIAL_SHARE * (writes + reads);
}

function isStrained(row: Row): boolean {
  return row.behind > 0 || isLatencyRising(row);
}

/** Many clients can keep a rate for a short trial while their operations pile up in the cluster. */
function isLatencyRising({ backlog }: Row): boolean {
  return backlog?.trend === 'rising';
}

function getLimit({ overloaded, strained }: RateSweep): number {
  const row = overloaded ?? strained;
  return row === undefined ? Number.MAX_VALUE : getRate(row);
}

/**
 * Returns the sentences about each series, starting with its limit.
 *
 * @param latency Set to quote the medians at the sustained rates.
 * @param cause A sentence about the cause of the first limit.
 */
export function describeRateSweeps(
  sweeps: readonly RateSweep[],
  latency?: MeasureWording,
  cause = '',
): string[] {
  const [first] = sweeps;
  if (first === undefined) return [];
  if (getLimit(first) === Number.MAX_VALUE)
    return [`Every rate was sustained, up to ${formatTopRate(first)}.`];
  return sweeps.flatMap((sweep) => {
    const { fixed, rows, sustained, overloaded } = sweep;
    const where = describeCondition({ labels: fixed });
    const limit = capitalize(`${where && `${where}, `}${describeLimit(sweep)}`);
    const kept = rows.slice(0, sustained ? rows.indexOf(sustained) + 1 : 0);
    const medians = kept.flatMap(({ median }) => median ?? []);
    const typical =
      latency && medians.length > 0 && `the median ${latency.noun} was ${latency.formatRange(medians)}`;
    if (kept.length === rows.length) return `${limit}${typical ? `, and ${typical}` : ''}.`;
    const reached = Math.max(
      ...kept.map(getRate),
      ...rows.map(({ overload }) => overload?.backlog.reachedPerSecond ?? 0),
    );
    return [
      `${limit}.`,
      ...(overloaded && sweep === first
        ? [`The highest rate reached was ${formatReachedRate(reached)} per second.`, cause]
        : []),
      typical ? `At the sustained rates, ${typical}.` : '',
    ].filter(Boolean);
  });
}

function formatTopRate({ rows }: RateSweep): string {
  return `${formatExactNumber(Math.max(...rows.map(getRate)))} per second`;
}

function describeLimit(sweep: RateSweep): string {
  const { sustained, strained, overloaded } = sweep;
  const backlog = overloaded?.overload?.backlog;
  const doubt =
    strained &&
    `the cluster may have been falling behind at ${formatExactNumber(getRate(strained))} per second`;
  if (backlog === undefined)
    return doubt
      ? `${doubt}, which only a longer trial can show`
      : `every rate was sustained, up to ${formatTopRate(sweep)}`;
  if (sustained === undefined && doubt)
    return `a load of ${formatLoad(backlog)} was not sustained, and ${doubt}`;
  if (sustained === undefined) return `even the lowest load of ${formatLoad(backlog)} was not sustained`;
  const load = formatLoad({ ...backlog, perSecond: getRate(sustained) });
  return `a load of ${load} was sustained, and ${formatExactNumber(backlog.perSecond)} was not`;
}
