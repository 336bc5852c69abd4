/** Implements the `backlog` query: whether the clients kept the rate of their workload. */
import { parseRecordedCommand } from '../../../model/commands/parse-recorded-command.ts';
import type { Nanoseconds } from '../../../model/events.ts';
import { selectWorstBacklog, type Backlog } from '../../../model/load/backlog.ts';
import { findBacklog, mayHaveBacklog } from '../../../model/load/find-backlog.ts';
import { OperationLog, type RatePeriod } from '../../../model/load/operation-log.ts';
import { getDiscardedRangeEndNs } from '../../discarded-range.ts';
import type { QueryableTrace } from '../../queryable-trace.ts';
import { INVOKED } from './operations.ts';
import { readTimedOperations } from './queued-time.ts';

/** What the lab's commands show about the clients of a run. */
export interface ClientHistory {
  readonly periods: readonly RatePeriod[];
  readonly lastFaultNs: Nanoseconds;
  /** The time of the last step or, without one, the end of the trace. */
  readonly endNs: Nanoseconds;
  /** Set for a run with many groups that ended with a backlog. */
  readonly recordedBacklog: Backlog | undefined;
}

const COMMANDS_MAX = 10_000;

export function queryBacklog(trace: QueryableTrace): { backlog: Backlog | null } {
  return { backlog: readBacklogs(trace, readClientHistory(trace)).whole ?? null };
}

export function readClientHistory(trace: QueryableTrace): ClientHistory {
  const readNs = (sql: string): Nanoseconds =>
    (trace.statement(sql).pluck().get() as Nanoseconds | null | undefined) ?? 0;
  const commands = trace
    .statement(
      `SELECT at_ns, body -> '$.command' FROM event INDEXED BY event_by_kind
      WHERE kind = 'operator' AND json_valid(body) AND body ->> '$.refused' IS NULL
        AND body ->> '$.command.kind' IN ('workload', 'stepping', 'zero-fault', 'end', 'backlog') ORDER BY at_ns LIMIT ?`,
    )
    .raw()
    .all(COMMANDS_MAX) as [Nanoseconds, string][];
  const log = new OperationLog();
  // Past the limit, the workload is unknown.
  let endNs = commands[COMMANDS_MAX - 1]?.[0] ?? readNs('SELECT max(at_ns) FROM event');
  let recordedBacklog: Backlog | undefined;
  for (const [atNs, text] of commands) {
    const recorded = JSON.parse(text) as object;
    const command = parseRecordedCommand(recorded);
    if (command?.kind === 'end') endNs = Math.min(endNs, atNs);
    if (command?.kind === 'backlog') recordedBacklog = command.backlog;
    log.feedCommand(recorded, atNs);
  }
  const faultNs = readNs(
    `SELECT max(at_ns) FROM event INDEXED BY event_by_kind WHERE kind = 'fault-started'`,
  );
  return {
    periods: log.listRatePeriods(endNs),
    lastFaultNs: Math.max(log.lastFaultNs, faultNs),
    endNs,
    recordedBacklog,
  };
}

/** Returns the worst backlog of all workloads, and of those that had not ended when the last fault began. */
export function readBacklogs(
  trace: QueryableTrace,
  { periods, lastFaultNs, recordedBacklog }: ClientHistory,
): { whole?: Backlog | undefined; sinceLastFault?: Backlog | undefined } {
  if (periods.length === 0) return {};
  if (trace.statement('SELECT 1 FROM group_run').get() !== undefined)
    return { whole: recordedBacklog, sinceLastFault: recordedBacklog };
  const keptFromNs = getDiscardedRangeEndNs(trace.database);
  const kept = periods.filter(({ toNs }) => toNs > keptFromNs);
  const backlogs = kept.map((period) =>
    readPeriod(trace, { ...period, fromNs: Math.max(period.fromNs, keptFromNs) }, lastFaultNs),
  );
  return {
    whole: selectWorstBacklog(backlogs),
    sinceLastFault: selectWorstBacklog(
      kept.map(({ toNs }, at) => (toNs > lastFaultNs ? backlogs[at] : undefined)),
    ),
  };
}

function readPeriod(
  trace: QueryableTrace,
  period: RatePeriod,
  lastFaultNs: Nanoseconds,
): Backlog | undefined {
  const range = [period.fromNs, period.toNs + 1];
  const newest = `FROM operation WHERE key = (SELECT key ${INVOKED} ORDER BY invoked_ns DESC, key DESC LIMIT 1)`;
  const [last] = readTimedOperations(trace, newest, range, true);
  if (last === undefined || !mayHaveBacklog(period, last)) return undefined;
  return findBacklog(period, readTimedOperations(trace, INVOKED, range, true), lastFaultNs);
}
