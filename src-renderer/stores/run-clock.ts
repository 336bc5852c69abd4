import { computed, type ComputedRef } from 'vue';
import { RUN_TIME_SCALE, createWallClockScale } from '../drawing/ruler.ts';
import { useRunStore } from './run.ts';

/**
 * Returns a timestamp formatter: the time of day for imported server logs, and otherwise the time since the
 * start of the run.
 */
export function useTimestampFormatter(): ComputedRef<(atNs: number) => string> {
  const run = useRunStore();
  return computed(() => {
    const startedAt = run.hasServerClocks ? run.info?.startedAt : undefined;
    if (startedAt === undefined) return (atNs) => RUN_TIME_SCALE.write(atNs, 3);
    const clock = createWallClockScale(startedAt);
    return (atNs) => `${clock.write(atNs, 3)} UTC`;
  });
}
