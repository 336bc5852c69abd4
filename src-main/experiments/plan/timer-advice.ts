/** Says what a change of timers involves: the text to paste, and the side effects. */
import { isDeepStrictEqual } from 'node:util';
import type { EtcdDistribution } from '../../formats/model/import-summary.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import { formatList } from '../../text/words.ts';
import type { PlanSetting } from '../model/plan.ts';
import type { EtcdTimers, PlanSystem, PlanTimers } from '../model/plan-request.ts';
import { createEtcdSetting } from './etcd-setting.ts';
import type { PlanInputs } from './inputs.ts';
import { getHeartbeatMs, getLeaderLeaseMs, getTimeoutMs } from './timers.ts';

/** The block of the configuration file that holds the multiplier, and its key. */
function locateMultiplier(system: PlanSystem): [block: string, key: string] {
  if (system === 'vault') return ['storage "raft"', 'performance_multiplier'];
  return [system === 'consul' ? 'performance' : 'server', 'raft_multiplier'];
}

/** Returns one line that sets these timers, for the system's command line or configuration file. */
export function formatFlags(system: PlanSystem, timers: PlanTimers): string {
  if (!('multiplier' in timers)) return createEtcdSetting(toFlagValues(timers)).text;
  const [block, key] = locateMultiplier(system);
  return `${block} { ${key} = ${timers.multiplier} }`;
}

function toFlagValues({ heartbeatMs, electionMs }: EtcdTimers): Record<string, number> {
  return { 'heartbeat-interval': heartbeatMs, 'election-timeout': electionMs };
}

/** @param etcd If it changes `preVote`, timers that stay the same are left out. */
export function createSetting(
  { request: { system }, currentTimers }: PlanInputs,
  timers: PlanTimers,
  etcd: { readonly distribution?: EtcdDistribution | undefined; readonly preVote?: boolean | undefined } = {},
): PlanSetting {
  const { distribution, preVote } = etcd;
  const setsPreVote = preVote !== undefined;
  const rollout = describeRollout(system, currentTimers, timers, setsPreVote, distribution);
  if (!('multiplier' in timers)) {
    const values = {
      ...(setsPreVote && { 'pre-vote': preVote }),
      ...(!(setsPreVote && isDeepStrictEqual(currentTimers, timers)) && toFlagValues(timers)),
    };
    const { text, instructions } = createEtcdSetting(values, distribution);
    return { text, instructions: `${instructions} ${rollout}` };
  }
  const [block, key] = locateMultiplier(system);
  return {
    text: `${block} {\n  ${key} = ${timers.multiplier}\n}`,
    instructions: `If the server's configuration already has this block, put the line in that block. ${rollout}`,
  };
}

function describeRollout(
  system: PlanSystem,
  current: PlanTimers,
  chosen: PlanTimers,
  changesMore: boolean,
  distribution: EtcdDistribution | undefined,
): string {
  const same = 'All nodes need the same values.';
  if (isDeepStrictEqual(current, chosen) && !changesMore) return same;
  // Talos cannot restart etcd alone.
  const action =
    distribution === 'talos'
      ? 'Reboot one node'
      : `Restart ${system === 'vault' ? 'and unseal ' : ''}one node`;
  const restart = `${same} ${action} at a time, and wait until it has rejoined.`;
  // During the change, a follower's timeout must outlast the heartbeat interval of a leader with the other values.
  const clashes = (leader: PlanTimers, follower: PlanTimers): boolean =>
    3 * getHeartbeatMs(leader) > getTimeoutMs(follower);
  const first =
    (clashes(current, chosen) && 'heartbeat interval') || (clashes(chosen, current) && 'election timeout');
  return system === 'etcd' && first
    ? `${restart} Do that twice, and change only the ${first} in the first round.`
    : restart;
}

export function describeTimerChange({ request, currentTimers }: PlanInputs, chosen: PlanTimers): string {
  const isOwn = request.timers?.includes(currentTimers) === true;
  if (isDeepStrictEqual(currentTimers, chosen)) return `Keep ${isOwn ? 'your' : 'the default'} timers.`;
  const before = listValues(currentTimers);
  const changes = Object.entries(listValues(chosen)).flatMap(([name, value]) =>
    value === before[name]
      ? []
      : `the ${name} from ${isOwn ? '' : 'the default of '}${before[name]} to ${value}`,
  );
  return `Change ${formatList(changes)}.`;
}

function listValues(timers: PlanTimers): Record<string, string> {
  return 'multiplier' in timers
    ? { multiplier: String(timers.multiplier) }
    : { 'heartbeat interval': `${timers.heartbeatMs} ms`, 'election timeout': `${timers.electionMs} ms` };
}

/** Formats a duration with its earlier value, if that differs. */
export function formatChangedMs(beforeMs: number, afterMs: number): string {
  const [before, after] = [formatMilliseconds(beforeMs), formatMilliseconds(afterMs)];
  return before === after ? after : `${after} instead of ${before}`;
}

/** What happens to a request while there is no leader. The waits are the defaults of `RPCHoldTimeout`. */
const REQUESTS_WITHOUT_LEADER: Readonly<Record<Exclude<PlanSystem, 'etcd'>, string>> = {
  consul: 'A request fails after 7 s without a leader (rpc_hold_timeout), whatever the multiplier.',
  nomad: 'A request fails after 5 s without a leader, whatever the multiplier.',
  vault: 'Requests can fail until the new leader has become the active node.',
};

export function describeSideEffects(
  { request: { system }, currentTimers }: PlanInputs,
  chosen: PlanTimers,
): string {
  const compare = (getMs: (timers: PlanTimers) => number): string =>
    formatChangedMs(getMs(currentTimers), getMs(chosen));
  return system === 'etcd'
    ? `Every lease lasts at least ${compare(getEtcdMinimumLeaseMs)}, and a request can wait for ${compare(getEtcdRequestTimeoutMs)} before it times out.`
    : `A leader that is cut off keeps its Raft lease for ${compare(getLeaderLeaseMs)}. ${REQUESTS_WITHOUT_LEADER[system]}`;
}

/** One and a half election timeouts in whole ticks, rounded up to seconds (`NewServer` in `etcdserver/server.go`). */
function getEtcdMinimumLeaseMs(timers: PlanTimers): number {
  const tickMs = getHeartbeatMs(timers);
  return 1000 * Math.ceil((Math.floor((1.5 * getTimeoutMs(timers)) / tickMs) * tickMs) / 1000);
}

/** `ReqTimeout` in etcd's `server/config/config.go`. */
function getEtcdRequestTimeoutMs(timers: PlanTimers): number {
  return 5000 + 2 * getTimeoutMs(timers);
}
