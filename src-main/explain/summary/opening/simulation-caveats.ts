/** Says what a run leaves out, if the real system would have answered differently. */
import {
  getImitatedSystem,
  imitatesPacketLoss,
  profileHasLimit,
  SIMULATION_LIMITS,
  type SimulationLimitId,
} from '../../../trace/wording/simulation-limits.ts';
import type { RunResult } from './run-result.ts';

/** The faults that slow down a follower's own clients, even if the quorum does not need that follower. */
const SLOWING_FAULTS: ReadonlySet<string> = new Set(['slow-disk', 'slow-apply', 'delay', 'loss', 'rate']);

/** A leader that is lost this soon after its stop was lost because of it. */
const STOP_NS_MAX = 1e9;

export function listSimulationCaveats({ info, incidents, faults, periods }: RunResult): string[] {
  // Among the many faults of a nemesis, one kind does not decide the result.
  const planned = /\bnemesis\b/.test(info.scenario ?? '') ? [] : faults;
  const { syncsPerAppend }: { syncsPerAppend?: number } = info.options;
  const applies: Partial<Record<SimulationLimitId, boolean>> = {
    'leader-clients':
      !/\bsendTo\W+leader\b/.test(info.scenario ?? '') &&
      incidents.some((incident) =>
        incident.faults.some(({ type, effect }) => effect.kind === 'none' && SLOWING_FAULTS.has(type)),
      ),
    'graceful-stop': faults.some(
      ({ type, targets, fromNs }) =>
        type === 'stop' &&
        periods.some(
          (period) =>
            targets.includes(period.leader ?? '') &&
            period.fromNs >= fromNs &&
            period.fromNs < fromNs + STOP_NS_MAX,
        ),
    ),
    'log-store':
      syncsPerAppend !== 1 && info.operations > 0 && planned.some(({ type }) => type === 'slow-disk'),
    'packet-loss': planned.some(({ type, parameters }) => type === 'loss' && imitatesPacketLoss(parameters)),
  };
  const limits = (Object.keys(applies) as SimulationLimitId[])
    .filter((id) => applies[id] && profileHasLimit(info.profile, id))
    .map((id) => SIMULATION_LIMITS[id])
    .filter(({ isOfLab }) => isOfLab ?? info.simulated !== undefined);
  const ofSystem = limits.filter(({ checkedOn }) => checkedOn === 'system').map(({ text }) => text);
  const remedy = `To measure the real system, run the scenario with --system ${getImitatedSystem(info.profile)}.`;
  return [
    ...limits.filter(({ checkedOn }) => checkedOn !== 'system').map(({ text }) => text),
    ...ofSystem,
    ...(ofSystem.length > 0 ? [remedy] : []),
  ];
}
