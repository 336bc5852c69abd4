/** Writes and recognizes the description of a scenario that the lab generated from a recorded run. */
import type { TraceInfo } from '../model/queries/queries.ts';

/** Stored traces contain this text, so it must not be reworded. */
const OPENING = 'Generated from the commands and faults of the run';

export function describeGeneratedScenario({ title, seed }: Pick<TraceInfo, 'title' | 'seed'>): string {
  return `${OPENING} "${title}" (seed ${seed}).`;
}

export function hasGeneratedScenario({ scenario }: Pick<TraceInfo, 'scenario'>): boolean {
  return scenario?.includes(OPENING) === true;
}
