import type { TraceInfo } from '../model/queries/queries.ts';

/** Returns why a run's actions cannot become a scenario. `profiles` names the lab's profiles. */
export function findScenarioObstacle(info: TraceInfo, profiles: readonly string[]): string | undefined {
  if (info.groups !== undefined)
    return 'its trace holds only one of its Raft groups. To repeat the run, use its original scenario and seed.';
  return profiles.includes(info.profile) ? undefined : `its profile "${info.profile}" is not available.`;
}

/** Returns the original scenario of a run with many ranges, which is saved in place of the run's actions. */
export function getScenarioOfRanges({ groups, scenario }: TraceInfo): string | null {
  return groups === undefined ? null : scenario;
}
