/** Stores a trial's load among its values, and reads it back. */
import { BACKLOG_TRENDS, type Backlog } from '../../trace/model/load/backlog.ts';
import type { MeasuredValue } from './measured-value.ts';
import type { ClientRecord } from '../../trace/model/load/client-record.ts';
import { findWorstBacklog } from '../../trace/model/load/find-backlog.ts';
import type { MeasuredWindow } from '../../trace/model/load/measured-window.ts';

type Readings = Readonly<Record<string, MeasuredValue>>;

export const LOAD_VALUES = {
  perSecond: 'loadPerSecond',
  /** An index into `BACKLOG_TRENDS`. */
  trend: 'loadTrend',
  clients: 'loadClients',
  due: 'loadDue',
  sent: 'loadSent',
  reachedPerSecond: 'loadReachedPerSecond',
  readShare: 'loadReadShare',
} as const satisfies Record<keyof Backlog, string>;

const FIELDS = Object.keys(LOAD_VALUES) as (keyof Backlog)[];

/** Returns all fields of a backlog, only the rate if the clients kept up, and nothing for a closed loop. */
export function toLoadValues(record: ClientRecord, window: MeasuredWindow): Readings {
  const backlog = findWorstBacklog(record, window);
  if (backlog === undefined) {
    const last = record.history.listWorkloads(0, window.toNs).findLast(({ perSecond }) => perSecond > 0);
    return last ? { [LOAD_VALUES.perSecond]: last.perSecond } : {};
  }
  const numbers = { ...backlog, trend: BACKLOG_TRENDS.indexOf(backlog.trend) };
  return Object.fromEntries(FIELDS.map((field) => [LOAD_VALUES[field], numbers[field]]));
}

/** Returns undefined if the clients kept up, and for a trial of an earlier version. */
export function readBacklog(readings: Readings): Backlog | undefined {
  const read = (field: keyof Backlog): number => Number(readings[LOAD_VALUES[field]]);
  const trend = BACKLOG_TRENDS[read('trend')];
  return trend && ({ ...Object.fromEntries(FIELDS.map((field) => [field, read(field)])), trend } as Backlog);
}
