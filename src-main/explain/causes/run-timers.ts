/** Reads the timers and the election settings of a run, from its options or its logs. */
import type { NodeId } from '../../consensus/replica.ts';
import { isRecord } from '../../text/records.ts';
import { getOptionsAt } from '../../trace/model/actions/options-at.ts';
import { readTimers, type RunTimers } from '../../trace/model/faults/delay-estimates.ts';
import type { EventOf, LoggedSettings, Nanoseconds } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { DiagnosedRun, LogEvidence } from './log-evidence.ts';
import { loadSharedEvents } from './run-events.ts';
import { SECOND } from './time-windows.ts';
import { compileRules, readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';

/** The limit on the commands that are searched for changes of the options. Scenarios make them first. */
const CHANGES_MAX = 200;
const RANDOM_SAMPLES = [0, 0.25, 0.5, 0.75, 0.999];

export function readRunTimers({
  options,
  groups,
  nodes,
}: Pick<TraceInfo, 'options' | 'groups' | 'nodes'>): RunTimers {
  const timers = applyTimeoutRule(readTimers(options), options, nodes);
  // A follower of a sleeping range can start its election a second after it wakes, however short its timeout is.
  return groups === undefined ? timers : { ...timers, maxNs: Math.max(timers.maxNs, SECOND) };
}

/** Replaces the range of the election timeout with the range that a changed rule gives before a node's first election. */
function applyTimeoutRule(timers: RunTimers, options: object, nodes: readonly NodeId[]): RunTimers {
  const { timeout } = compileRules(readChangedRules(options));
  if (timeout === undefined) return timers;
  const [minMs, maxMs] = [timers.minNs / 1e6, timers.maxNs / 1e6];
  const timesNs = nodes.flatMap((id) =>
    RANDOM_SAMPLES.map(
      (random) => timeout([minMs, maxMs, random, 0, Number(id.slice(1)), nodes.length]) * 1e6,
    ),
  );
  return timesNs.length === 0
    ? timers
    : { ...timers, minNs: Math.min(...timesNs), maxNs: Math.max(...timesNs) };
}

/** Returns the run's options with the changes that its scenario or a fork had made by that time. */
export async function loadOptionsAt(
  ask: TraceQueryFunction,
  run: DiagnosedRun,
  atNs: Nanoseconds,
): Promise<object> {
  const { events } = await loadSharedEvents(ask, run, { kinds: ['operator'], sources: ['lab'] }, CHANGES_MAX);
  const commands = events.flatMap(({ event }) =>
    event.kind === 'operator' && !event.refused && isRecord(event.command)
      ? { atNs: event.atNs, command: event.command }
      : [],
  );
  return getOptionsAt(run.info, commands, Math.round(atNs));
}

/** Returns the values that the members last logged before a time, the most common first. */
export function listLoggedSetting<Name extends keyof LoggedSettings>(
  { run }: LogEvidence,
  name: Name,
  atNs: Nanoseconds,
): NonNullable<LoggedSettings[Name]>[] {
  const values = (run.logs ?? []).flatMap(({ settings = [] }) => {
    const stated = settings.filter((one) => one[name] !== undefined);
    const value = stated.findLast((one) => one.atNs <= atNs)?.[name];
    return value === undefined ? [] : [value as NonNullable<LoggedSettings[Name]>];
  });
  return [...Map.groupBy(values, (value) => value)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([value]) => value);
}

/** Returns the logged candidacies that neither a transfer nor a successful pre-vote explains. */
export function listTimeouts(logs: LogEvidence): EventOf<'role'>[] {
  return logs
    .events('role', -Infinity, Infinity)
    .filter(
      ({ from, to, via, atNs }) =>
        via === 'log' &&
        (to === 'pre-candidate' || (to === 'candidate' && from !== 'pre-candidate')) &&
        logs.events('transfer', atNs - 2 * SECOND, atNs + 2 * SECOND).length === 0,
    );
}

/** Returns undefined if the logs do not show the setting, or if the members differ. `reason` completes "PreVote is on, …". */
export function findPreVote(
  logs: LogEvidence,
  atNs: Nanoseconds,
): { isOn: boolean; reason: string } | undefined {
  const [logged, other] = listLoggedSetting(logs, 'preVote', atNs);
  if (logged !== undefined)
    return other === undefined ? { isOn: logged, reason: 'as logged at startup' } : undefined;
  const timeouts = listTimeouts(logs);
  if (timeouts.some(({ to }) => to === 'pre-candidate'))
    return { isOn: true, reason: 'because the logs show pre-votes' };
  // hashicorp/raft logs an unanswered pre-vote like a candidacy, so only an election that was won decides.
  const isWon = ({ source, atNs: sinceNs }: EventOf<'role'>): boolean =>
    logs.events('role', sinceNs + 1, Infinity, source)[0]?.to === 'leader';
  return timeouts.some(
    (one) => logs.showsRoles(one.source, one.atNs) && (logs.family !== 'hashicorp' || isWon(one)),
  )
    ? { isOn: false, reason: 'because the logs show an election without a pre-vote' }
    : undefined;
}
