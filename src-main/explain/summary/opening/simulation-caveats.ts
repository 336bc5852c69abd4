/** Says what a run leaves out, if the real system would have answered differently. */
import {
  imitatesPacketLoss,
  profileHasLimit,
  SIMULATION_LIMITS,
  type SimulationLimitId,
} from '../../../trace/wording/simulation-limits.ts';
import type { RunResult } from './run-result.ts';

/** The faults that slow down a follower's own clients, even if the quorum does not need that follower. */
const SLOWING_FAULTS: ReadonlySet<string> = new Set(['slow-disk', 'slow-apply', 'delay', 'loss', 'rate']);

export function listSimulationCaveats({ info, incidents, faults }: RunResult): string[] {
  // Among the many faults of a nemesis, one kind does not decide the result.
  const planned = /\bnemesis\b/.test(info.scenario ?? '') ? [] : faults;
  const applies: Partial<Record<SimulationLimitId, boolean>> = {
    'leader-clients':
      !/\bsendTo\W+leader\b/.test(info.scenario ?? '') &&
      incidents.some((incident) =>
        incident.faults.some(({ type, effect }) => effect.kind === 'none' && SLOWING_FAULTS.has(type)),
      ),
    'packet-loss': planned.some(({ type, parameters }) => type === 'loss' && imitatesPacketLoss(parameters)),
  };
  return (Object.keys(applies) as SimulationLimitId[])
    .filter((id) => applies[id] && profileHasLimit(info.profile, id))
    .map((id) => SIMULATION_LIMITS[id])
    .filter(({ isOfLab }) => isOfLab ?? info.simulated !== undefined)
    .map(({ text }) => text);
}
