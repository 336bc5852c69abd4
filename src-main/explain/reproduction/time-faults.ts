import type { NodeId } from '../../consensus/replica.ts';
import { formatDuration } from '../../text/time-format.ts';
import type { BoundedFault } from './bound-faults.ts';
import type { IncidentContext } from './cause-faults.ts';
import type { Notes } from './cluster-settings.ts';
import type { TimedFault } from './format-scenario.ts';
import { getModelledLengthNs, INTERVAL_MS_MAX, sumOverlapsNs } from './shorten-intervals.ts';

export interface ModelStyle {
  /** True if the sentences use the servers' names alone, because the reader does not see the scenario's node ids. */
  readonly usesNames: boolean;
  /** True to skip most of the time in which the cluster worked. The model then suits only similar timeouts. */
  readonly isBrief: boolean;
}

const UNLOGGED_ENDS = {
  recovery: 'ended shortly before the cluster recovered',
  lasting: 'did not end',
  open: 'lasted at least as long as in the model',
} as const;

/** Converts the times of the logs to those of the scenario, and describes each fault. */
export function timeFaults(
  planned: readonly BoundedFault[],
  toNode: (server: NodeId) => NodeId,
  { logs, incident, settings }: IncidentContext,
  { usesNames, isBrief }: ModelStyle,
  { model, assumptions, caveats }: Notes,
): { faults: TimedFault[]; skippedMs: number } {
  const timeoutNs = settings.electionTimeoutMs.max * 1e6;
  const toMs = (ns: number): number => Math.max(Math.round(ns / 1e6), 0);
  // Shortening the intervals between all starts and ends keeps their order, and so which faults overlap.
  const times = planned.flatMap((one) => [one.fromNs, one.toNs]).sort((a, b) => a - b);
  const outage = { fromNs: incident.atNs, toNs: incident.toNs ?? logs.run.info.durationNs };
  const outages = incident.outage === null ? [] : [outage];
  const intervals = times.map((toNs, at) => {
    const fromNs = times[at - 1] ?? toNs;
    return {
      fromNs,
      toNs,
      keptNs: getModelledLengthNs({ fromNs, toNs }, outages, isBrief ? timeoutNs : Infinity),
    };
  });
  const place = (ns: number): number =>
    intervals.slice(0, times.indexOf(ns) + 1).reduce((sum, { keptNs }) => sum + toMs(keptNs), 0);
  const cuts = intervals
    .map(({ fromNs, toNs, keptNs }) => ({ fromNs: fromNs + keptNs, toNs }))
    .filter(({ fromNs, toNs }) => toMs(toNs - fromNs) > 0);
  if (cuts.length > 0)
    assumptions.push(
      isBrief
        ? 'Long intervals in which no fault begins or ends are shortened.'
        : `Nothing changes after ${format(INTERVAL_MS_MAX)}, so longer intervals are cut to that length.`,
    );
  if (planned.some(({ end }) => end === 'open'))
    caveats.push('The logs do not show the end of the outage, so the model cuts it short.');
  const faults = planned.map((one) => {
    const atMs = place(one.fromNs);
    const writeMs = Math.min(toMs(one.writeNs ?? 0), INTERVAL_MS_MAX);
    const fault = {
      type: one.type,
      node: toNode(one.server),
      atMs,
      forMs: place(one.toNs) - atMs,
      writeMs,
      isLasting: one.end === 'lasting',
    };
    model.push(describeFault(fault, usesNames ? one.server : `${fault.node} (${one.server})`));
    if (one.end !== 'logged')
      assumptions.push(`The fault of ${one.server} ${UNLOGGED_ENDS[one.end]}. The logs do not show its end.`);
    return fault;
  });
  return { faults, skippedMs: outages.length === 0 ? 0 : toMs(sumOverlapsNs(outage, cuts)) };
}

function describeFault({ type, atMs, forMs, writeMs, isLasting }: TimedFault, who: string): string {
  const time = format(forMs);
  const [restart, duration] = isLasting ? ['stays down', ''] : [`restarts after ${time}`, ` for ${time}`];
  const text = {
    kill: `${who} is killed, and ${restart}`,
    stop: `${who} shuts down, and ${restart}`,
    pause: `${who} is paused${duration}`,
    isolate: `${who} is cut off${duration}`,
    'slow-disk': `${who} needs ${format(writeMs)} for each disk write, for ${time}`,
    transfer: `${who} receives the leadership by a transfer`,
  }[type];
  return atMs === 0 ? `${text}.` : `${format(atMs)} after the first fault, ${text}.`;
}

function format(ms: number): string {
  return formatDuration(ms * 1e6);
}
