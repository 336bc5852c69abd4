import { computed, type ComputedRef } from 'vue';
import type { TimePrecision } from '../../src-main/api/index.ts';
import { formatRunTime, getDefaultTimeScale } from '../../src-main/explain/drawing/ruler.ts';
import { useRunStore } from './run.ts';

const DAY_NS = 86_400e9;

/** Formats a time in the run, by default with three significant digits, or a time of day to the second. */
type TimestampFormatter = (atNs: number, precision?: TimePrecision) => string;

/**
 * Returns a timestamp formatter: the time of day for imported server logs, and otherwise the time since the
 * start of the run. Logs that span a day or more also get the date.
 */
export function useTimestampFormatter(): ComputedRef<TimestampFormatter> {
  const run = useRunStore();
  return computed(() => {
    const { info } = run;
    const writeDay = info && info.durationNs >= DAY_NS ? getDefaultTimeScale(info).writeDay : undefined;
    return (atNs, precision) =>
      `${writeDay ? `${writeDay(atNs)} ` : ''}${formatRunTime(info, atNs, precision)}`;
  });
}
