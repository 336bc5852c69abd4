/** The last stage of the search: random fault schedules, with crashes, snapshots, leases and all other options. */
import { getProtocol, type ProtocolOptions } from '../../consensus/protocols.ts';
import { runSchedule } from '../../simulation/run.ts';
import { generateSchedule } from '../../simulation/schedule/generate.ts';
import type { Schedule, ScheduleAction } from '../../simulation/schedule/schedule.ts';
import { shrinkSchedule } from '../../simulation/shrink.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import {
  countMessages,
  findHarm,
  replaceRules,
  type Counterexample,
  type PlayedRun,
  type ReportRun,
  type RuleSearchRequest,
} from './counterexample.ts';
import { DEADLINE_TIMEOUTS, playWithScaledDeadline } from './scale-deadline.ts';

/** Shrinking a schedule may take about this many events, and at most this many runs. */
const SHRINKING = { events: 1_000_000, runs: 150 };

export interface ScheduleStage {
  /** `changing` tries only the schedules that change the membership. */
  readonly membership: 'any' | 'fixed' | 'changing';
  /** The stage ends when its schedules have had this many events, unless the request gives their number. */
  readonly eventsMax: number;
  /** Receives the message of each assertion on which a node stopped. */
  readonly onAssertion: (text: string) => void;
}

export async function searchSchedules(
  request: RuleSearchRequest,
  stage: ScheduleStage,
  report: ReportRun,
): Promise<Counterexample | undefined> {
  const { protocol, nodes, schedules, seed: firstSeed = 1 } = request;
  const wanted = { protocol, options: listFixedOptions(request), ...(nodes !== undefined && { nodes }) };
  for (let seed = firstSeed, events = 0, share = 0; share < 1; seed++) {
    const schedule = adapt(generateSchedule(seed, wanted), stage);
    const result = schedule && (await runWithFairDeadline(schedule));
    events += result?.eventCount ?? 0;
    share = schedules === undefined ? events / stage.eventsMax : (seed - firstSeed + 1) / schedules;
    if (result === undefined) continue;
    await report(Math.min(1, share));
    if (result.assertion !== undefined) stage.onAssertion(result.assertion);
    const found = confirmSchedule(result);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns undefined if the stage skips the schedule. */
function adapt(drawn: Schedule, { membership }: ScheduleStage): Schedule | undefined {
  const others = drawn.actions.filter((action) => !changesMembership(action));
  if (membership === 'changing' && others.length === drawn.actions.length) return undefined;
  // A node that reaches only part of a quorum can disturb its elections for a long time, even under the standard rules.
  const stable = drawn.stable && {
    ...drawn.stable,
    rest: drawn.stable.rest.map((how) => (how === 'bridge' ? 'cut' : how)),
  };
  return { ...drawn, stable, actions: membership === 'fixed' ? others : drawn.actions };
}

/** A rule is judged with majorities unless it sets the sizes, and a timeout with the timers that its author has seen. */
function listFixedOptions({ protocol, rules, options }: RuleSearchRequest): Partial<ProtocolOptions> {
  const { electionTimeoutMs, heartbeatMs } = getProtocol(protocol).options.defaults;
  return {
    ...(protocol !== 'raft' && { quorums: { prepare: 0, accept: 0 } }),
    ...(rules.timeout !== undefined && { electionTimer: 'random', electionTimeoutMs, heartbeatMs }),
    ...options,
    rules,
  };
}

function changesMembership(action: ScheduleAction): boolean {
  if (action.kind === 'operator')
    return action.command.kind === 'change-membership' || action.command.kind === 'leave-joint';
  // A node with a new disk is no longer the member that it was.
  return action.kind === 'join' || (action.kind === 'fault' && action.fault.type === 'wiped-disk');
}

interface TriedSchedule extends PlayedRun {
  readonly schedule: Schedule;
  readonly eventCount: number;
  readonly assertion: string | undefined;
}

/** Repeats a schedule that missed its usual deadline. Of the events, it keeps only the timers. */
async function runWithFairDeadline(drawn: Schedule): Promise<TriedSchedule> {
  let eventCount = 0;
  const run = (
    schedule: Schedule,
    events: TraceEvent[],
    keep?: (event: TraceEvent) => void,
  ): TriedSchedule => {
    const { finding, assertion, events: count } = runSchedule(schedule, keep);
    eventCount += count;
    return { schedule, events, findings: finding === undefined ? [] : [finding], eventCount, assertion };
  };
  const usual = run(drawn, []);
  if (findHarm(usual) !== 'no-progress') return usual;
  return playWithScaledDeadline(drawn.options.electionTimeoutMs.max, (longestMs) => {
    const timers: TraceEvent[] = [];
    const schedule = withDeadline(drawn, DEADLINE_TIMEOUTS * longestMs * 1e6);
    return run(schedule, timers, (event) => event.kind === 'timer-armed' && timers.push(event));
  });
}

function confirmSchedule(tried: TriedSchedule): Counterexample | undefined {
  const [finding] = tried.findings;
  const kind = findHarm(tried);
  if (finding === undefined || kind === undefined) return undefined;
  const { schedule } = shrinkSchedule(
    tried.schedule,
    finding,
    Math.min(SHRINKING.runs, SHRINKING.events / tried.eventCount),
  );
  const changed = playSchedule(schedule);
  const standard = playSchedule({ ...schedule, options: replaceRules(schedule.options) });
  if (findHarm(standard) !== undefined) return undefined;
  return { kind, input: { schedule }, changed, standard, messages: countMessages(changed) };
}

function withDeadline(schedule: Schedule, deadlineNs: number): Schedule {
  const { stable, untilNs } = schedule;
  if (stable === null) return schedule;
  const extraNs = (untilNs - stable.atNs) * (deadlineNs / stable.settleWithinNs);
  return {
    ...schedule,
    stable: { ...stable, commitWithinNs: deadlineNs, settleWithinNs: deadlineNs },
    untilNs: Math.ceil(stable.atNs + extraNs),
  };
}

function playSchedule(schedule: Schedule): PlayedRun {
  const events: TraceEvent[] = [];
  const { finding } = runSchedule(schedule, (event) => events.push(event));
  return { events, findings: finding === undefined ? [] : [finding] };
}
