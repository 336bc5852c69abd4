import { computed, type ComputedRef } from 'vue';
import { RUN_SCALE, wallScale } from '../drawing/ruler.ts';
import { useRunStore } from './run.ts';

/**
 * Returns a timestamp formatter: the time of day for imported server logs, and otherwise the time since the
 * start of the run.
 */
export function useRunClock(): ComputedRef<(atNs: number) => string> {
  const run = useRunStore();
  return computed(() => {
    const startedAt = run.hasServerClocks ? run.info?.startedAt : undefined;
    if (startedAt === undefined) return (atNs) => RUN_SCALE.write(atNs, 3);
    const clock = wallScale(startedAt);
    return (atNs) => `${clock.write(atNs, 3)} UTC`;
  });
}
