import { computed, type ComputedRef } from 'vue';
import { RUN_SCALE, wallScale } from '../drawing/ruler.ts';
import { useRunStore } from './run.ts';

/** Writes a moment as people look for it: in logs of servers by the time of day, else by the time since the start. */
export function useRunClock(): ComputedRef<(atNs: number) => string> {
  const run = useRunStore();
  return computed(() => {
    const startedAt = run.hasServerClocks ? run.info?.startedAt : undefined;
    if (startedAt === undefined) return (atNs) => RUN_SCALE.write(atNs, 3);
    const clock = wallScale(startedAt);
    return (atNs) => `${clock.write(atNs, 3)} UTC`;
  });
}
