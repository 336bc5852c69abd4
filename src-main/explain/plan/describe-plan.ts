/** The text of the cells in a plan's table, which the window and `quorum-lab plan` share. */
import { PLAN_SYSTEM_NAMES, type PlanTimers, type PlanZone } from '../../experiments/model/plan-request.ts';
import type { Plan, PlanRange, PlanRow } from '../../experiments/model/plan.ts';
import { formatEstimate } from '../../text/amounts.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import { pluralize } from '../wording/format.ts';

/** Formats a predicted time: `41.2 ms`, `1.36 s`, or `unknown`. */
export function formatPlanMs(ms: number | null | undefined): string {
  return ms === null || ms === undefined ? 'unknown' : formatMilliseconds(ms);
}

/** Formats the members in each zone: `a=2, b=1`. */
export function formatLayout(zones: readonly PlanZone[]): string {
  return zones.map(({ name, members }) => `${name}=${members}`).join(', ');
}

/** Describes the layout of a row: `3 members (a=2, b=1)`. */
export function describeLayout({ members, zones }: PlanRow): string {
  return `${pluralize(members, 'node')} (${formatLayout(zones)})`;
}

/** Describes the write latency of one layout's rows, which does not depend on their timers. */
export function describeWriteLatency(rows: readonly PlanRow[]): string {
  const row = rows.findLast(({ writeMs }) => Object.keys(writeMs).length > 0) ?? rows[0];
  const latencies = new Map(Object.entries(row?.writeMs ?? {}));
  return (row?.zones ?? [])
    .map(({ name }) => `${formatPlanMs(latencies.get(name))} with the leader in ${name}`)
    .join(', ');
}

/** Formats the remarks on a row, such as `recommended, default`. */
export function formatRowRemarks(row: PlanRow, isRecommended: boolean): string {
  return [
    isRecommended && 'recommended',
    row.isRequested && 'yours',
    row.isDefault && 'default',
    row.problems.length > 0 && 'unsuitable',
  ]
    .filter(Boolean)
    .join(', ');
}

/** Formats timers: `100/1000 ms` (heartbeat interval and election timeout), or `multiplier 5`. */
export function formatTimers(timers: PlanTimers): string {
  return 'multiplier' in timers
    ? `multiplier ${timers.multiplier}`
    : `${timers.heartbeatMs}/${timers.electionMs} ms`;
}

function formatRange(range: PlanRange | null, format: (value: number) => string): string {
  if (range === null || (range.max === null && range.min === 0)) return 'unknown';
  const min = format(range.min);
  if (range.max === null) return `at least ${min}`;
  return min === format(range.max) ? min : `${min} to ${format(range.max)}`;
}

/** Formats a number of elections: `320 to 1,900`, or `unknown`. */
function formatElectionRange(range: PlanRange | null): string {
  return formatRange(range, formatEstimate);
}

/** Formats a range of seconds: `12.0 s to 24.0 s`, `at least 30 min`, or `unknown`. */
function formatStallTimeRange(range: PlanRange | null): string {
  return formatRange(range, (seconds) => formatMilliseconds(Number(seconds.toPrecision(2)) * 1000));
}

/** Formats a probability as a whole percentage. Only an exact 0 or 1 becomes `0%` or `100%`. */
function formatProbability(probability: number): string {
  if (probability > 0 && probability < 0.01) return '<1%';
  if (probability > 0.99 && probability < 1) return '>99%';
  return `${Math.round(probability * 100)}%`;
}

/** Formats the zones whose loss stops the cluster: `a or b`, or `none`. */
export function formatFatalZones(names: readonly string[]): string {
  return names.length === 0 ? 'none' : formatList(names, 'or');
}

/** What slow fsyncs cost a system. */
interface DiskCost {
  readonly title: string;
  readonly axisTitle: string;
  read(row: PlanRow): PlanRange | null;
  format(range: PlanRange | null): string;
}

/** Returns needless elections for etcd. The heartbeats of hashicorp/raft ignore the disk, so only writes stall. */
export function getDiskCost({ system }: Pick<Plan, 'system'>): DiskCost {
  return system === 'etcd'
    ? {
        title: 'Needless elections per month',
        axisTitle: 'Needless elections per month',
        read: (row) => row.needlessElectionsPerMonth,
        format: formatElectionRange,
      }
    : {
        title: 'Writes stalled per month',
        axisTitle: 'Writes stalled per month (s)',
        read: (row) => row.writeStallSecondsPerMonth,
        format: formatStallTimeRange,
      };
}

interface PlanColumn {
  readonly title: string;
  /** Returns the text of a cell. A dash marks a value that does not apply. */
  format(row: PlanRow): string;
}

/** Returns the columns in which at least one row has a value, with one for the failover from each of `zones`. */
export function listPlanColumns(
  plan: Pick<Plan, 'system' | 'stallMs' | 'rows'>,
  zones: readonly PlanZone[] = [],
): PlanColumn[] {
  const cost = getDiskCost(plan);
  const failover = (title: string, read: (row: PlanRow) => number | null | undefined): PlanColumn => ({
    title,
    format: (row) => (row.trials === 0 ? '-' : formatPlanMs(read(row))),
  });
  const columns: PlanColumn[] = [
    failover('Failover p50', (row) => row.failoverMs.p50),
    failover('p99', (row) => row.failoverMs.p99),
    ...zones.map(({ name }) => failover(`p50 from ${name}`, (row) => row.failoverP50MsByZone[name])),
    { title: cost.title, format: (row) => cost.format(cost.read(row)) },
    {
      title: `Election after a stall of ${formatPlanMs(plan.stallMs)}`,
      format: ({ stall }) => (stall === null ? '-' : formatProbability(stall.electionProbability)),
    },
  ];
  return columns.filter((column) => plan.rows.some((row) => !['-', 'unknown'].includes(column.format(row))));
}

/** Returns a heading such as `Recommended for etcd: 3 members (a=2, b=1)`. */
export function formatPlanHeading({ system, rows, recommendation }: Plan): string {
  const [name, row] = [PLAN_SYSTEM_NAMES[system], rows[recommendation.row ?? -1]];
  return row === undefined
    ? `No recommendation for ${name}`
    : `Recommended for ${name}: ${describeLayout(row)}`;
}

/** Returns the heading of the rows that have the same layout as `row`. */
export function formatLayoutHeading({ rows, recommendation }: Plan, row: PlanRow): string {
  const other =
    rows[recommendation.row ?? -1]?.isGivenLayout === false ? 'Recommended layout' : 'For comparison';
  return `${row.isGivenLayout ? 'Your layout' : other}: ${describeLayout(row)}`;
}
