import { isUserProgram } from '../../trace/model/coverage/run-system.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';

export const MANY_RANGES = 'an exercise has one Raft group, and this cluster has many ranges.';

/** Returns why a run cannot become an exercise, whatever its actions were. `profiles` names the lab's profiles. */
export function findExerciseObstacle(info: TraceInfo, profiles: readonly string[]): string | undefined {
  if (!profiles.includes(info.profile))
    return 'this run was imported or has no profile of this lab, so its cluster cannot be started again. Start a cluster and repeat the faults on it.';
  if (info.groups !== undefined) return MANY_RANGES;
  if (isUserProgram(info.system))
    return 'an exercise cannot start your own program. Repeat the faults on the lab’s own nodes.';
  if (info.gaps > 0 || info.forgotten.length > 0 || info.isMissingEvents === true)
    return 'events are missing from this run’s trace. Record a shorter run.';
  return undefined;
}
