/** Lets another source, such as the history of a test, decide the time zones that the servers' logs do not state. */
import type { ServerLog } from '../reading/server-log.ts';
import type { ServerWithLogs } from '../servers/servers.ts';

/** The times of the first and the last line of a server, in microseconds since 1970. */
export interface LoggedSpan {
  readonly fromUs: number;
  readonly toUs: number;
  readonly isZoned: boolean;
  /** True if the log begins with a start of the server, and is thus no excerpt. */
  readonly beginsWithStart: boolean;
}

/** Returns the offset from UTC of each server's timestamps, in microseconds. */
export type FindZonesUs = (servers: readonly LoggedSpan[]) => readonly number[];

export function getLoggedSpan({ logs }: ServerWithLogs): LoggedSpan {
  return {
    fromUs: Math.min(...logs.map(({ firstUs }) => firstUs)),
    toUs: Math.max(...logs.map(({ lastUs }) => lastUs)),
    isZoned: logs.every(({ isZoned }) => isZoned),
    beginsWithStart: logs[0]?.beginsWithStart === true,
  };
}

/** Returns a replacement, with times in UTC, for each log that is in another time zone. */
export function convertToUtc(
  servers: readonly ServerWithLogs[],
  findZonesUs: FindZonesUs,
): Map<ServerLog, ServerLog> {
  const zonesUs = findZonesUs(servers.map(getLoggedSpan));
  return new Map(
    servers.flatMap(({ logs }, at) => {
      const zoneUs = zonesUs[at] ?? 0;
      return zoneUs === 0 ? [] : logs.map((log) => [log, shiftLog(log, -zoneUs)] as const);
    }),
  );
}

function shiftLog(log: ServerLog, byUs: number): ServerLog {
  return {
    ...log,
    clockSteps: log.clockSteps?.map((step) => ({ ...step, atUs: step.atUs + byUs })) ?? [],
    *lines() {
      for (const line of log.lines()) yield { ...line, atUs: line.atUs + byUs };
    },
  };
}
