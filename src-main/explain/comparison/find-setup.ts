/** Finds the time that a run with clients spent on placing its leader before a fault. It is no result of the run. */
import type { TraceEvent } from '../../trace/model/events.ts';
import type { Outage } from '../../trace/model/outages/join-outages.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { hasGeneratedScenario } from '../../trace/wording/generated-scenario.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { RunRows } from '../summary/find-incidents.ts';

/** A step without a delay begins at most this long after the previous one. Real processes need time to report a new leader. */
const NEXT_STEP_NS_MAX = { simulated: 100e6, real: 1e9 };
const COMMANDS_MAX = 1_000;
const LEADER_CHOICES: readonly unknown[] = ['transfer', 'campaign'];
/** Commands that neither choose a leader nor disturb one. */
const PASSIVE_COMMANDS: readonly unknown[] = ['workload', 'wait', 'stop-at-finding', 'end'];

interface Command {
  readonly atNs: number;
  readonly kind?: unknown;
  readonly node?: unknown;
}

/**
 * Returns the outages in which a scenario chose its first leader. A run that repeats commands entered by hand also
 * chooses the original leader before each later fault, and that fault can cut such a time short.
 */
export async function findSetupTimes(
  ask: TraceQueryFunction,
  run: Pick<RunRows, 'info' | 'elections' | 'faults'>,
  outages: readonly Outage[],
): Promise<TimeInterval[]> {
  const { info, elections, faults } = run;
  if (info.scenario === null || outages.length === 0) return [];
  const commands = (await loadEvents(ask, 'operator', COMMANDS_MAX)).flatMap(toCommand);
  // A scenario starts its clients before its first step.
  const [firstCall] = commands[0]?.kind === 'workload' ? await loadEvents(ask, 'invoke', 1) : [];
  const readyNs = Math.max(elections[0]?.electedNs ?? 0, firstCall?.atNs ?? 0);
  const slackNs = NEXT_STEP_NS_MAX[info.simulated ? 'simulated' : 'real'];
  const isGenerated = hasGeneratedScenario(info);
  const actions = commands.filter(({ kind }) => !PASSIVE_COMMANDS.includes(kind));

  return actions.flatMap(({ atNs, kind, node }, at) => {
    const nextNs = actions[at + 1]?.atNs ?? Infinity;
    const outage = outages.find(({ fromNs }) => fromNs >= atNs);
    if (!LEADER_CHOICES.includes(kind) || outage === undefined) return [];
    const { fromNs } = outage;
    const election = elections.find(({ electedNs }) => electedNs >= fromNs);
    if (election === undefined || election.leader !== node) return [];
    if (fromNs >= Math.min(nextNs, atNs + WINDOW_NS.handover)) return [];
    const isFirstStep = at === 0 && atNs <= readyNs + slackNs && faults.length > 0;
    const preparesFault = isGenerated && nextNs <= election.electedNs + slackNs;
    if (!isFirstStep && !preparesFault) return [];
    const faultNs = faults.find((fault) => fault.fromNs >= atNs)?.fromNs ?? Infinity;
    const toNs = Math.min(outage.toNs ?? Infinity, faultNs);
    return toNs === outage.toNs || (isGenerated && fromNs < toNs && toNs < Infinity)
      ? [{ fromNs, toNs }]
      : [];
  });
}

async function loadEvents(
  ask: TraceQueryFunction,
  kind: TraceEvent['kind'],
  limit: number,
): Promise<TraceEvent[]> {
  const whole = { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER };
  const { events } = await ask('events', { ...whole, limit, filter: { kinds: [kind] } });
  return events.map(({ event }) => event);
}

/** A node also records each command that reaches it. Only the lab's own record counts. */
function toCommand(event: TraceEvent): Command[] {
  if (event.kind !== 'operator' || event.source !== 'lab' || event.refused !== undefined) return [];
  return [{ ...event.command, atNs: event.atNs }];
}
