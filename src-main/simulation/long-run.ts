/**
 * A long, busy simulated run that produces traces of any size. Clients run continuously, and a fault is
 * injected every second or two.
 */
import { PROTOCOLS } from '../consensus/protocols.ts';
import { listCrashPoints } from '../node/faults/crash-points.ts';
import { getErrorMessage } from '../runtime/error-message.ts';
import type { TraceEvent } from '../trace/model/events.ts';
import { toJournalListener } from './engine/journal.ts';
import { Simulation } from './engine/simulation.ts';
import { RandomStreams } from './engine/streams.ts';
import { RandomChoices } from './schedule/random-choices.ts';
import {
  generateKill,
  generateLinkFaults,
  generatePartition,
  generatePause,
  generateSlowDiskFault,
  type FaultGenerationContext,
} from './schedule/generate-faults.ts';
import { SCHEDULE_FORMAT, SCHEDULE_VERSION } from './schedule/schedule.ts';
import type { ScheduleAction, ClientPlan, PlannedCall, Schedule } from './schedule/schedule.ts';

const MS = 1e6;
const NODES = 5;
const CLIENTS = 8;
/**
 * Lower bounds on the number of trace events that the run produces per client operation and per second,
 * whichever faults are active.
 */
const EVENTS_PER_OPERATION_MIN = 12;
const EVENTS_PER_SECOND_MIN = 2_000;

/**
 * Returns a simulation schedule that produces at least the given number of trace events. The same seed gives
 * the same schedule.
 */
export function generateLongSchedule(seed: number, events: number): Schedule {
  const streams = new RandomStreams(seed);
  const options = PROTOCOLS.raft.options.resolve({
    electionTimeoutMs: { min: 150, max: 300 },
    heartbeatMs: 50,
    preVote: true,
    checkQuorum: true,
    reads: 'read-index',
    snapshotEveryEntries: 2_000,
    snapshotKeepEntries: 200,
  });
  const voters = Array.from({ length: NODES }, (_, at) => `n${at + 1}`);
  const untilNs = Math.ceil(events / EVENTS_PER_SECOND_MIN + 10) * 1e9;
  const setting: FaultGenerationContext = {
    dice: new RandomChoices(streams.of('draw actions')),
    options,
    nodeRefs: voters.map((_, at) => `@${at}`),
    deathPoints: listCrashPoints('raft'),
    timeoutNs: options.electionTimeoutMs.max * MS,
  };
  const links = {
    delayNs: { min: 0.1 * MS, max: 0.6 * MS },
    loss: 0.0005,
    duplicate: 0.001,
    straggle: 0.002,
  };
  return {
    format: SCHEDULE_FORMAT,
    version: SCHEDULE_VERSION,
    seed,
    protocol: 'raft',
    bug: null,
    options,
    voters,
    environment: {
      links,
      clientLinks: { ...links, loss: 0, duplicate: 0 },
      writeNs: { min: 0.2 * MS, max: 1 * MS },
      turnNs: 20_000,
      drift: 0.001,
    },
    clients: generateClients(new RandomChoices(streams.of('draw clients')), events),
    actions: generateActions(setting, untilNs),
    stable: null,
    untilNs,
  };
}

function generateActions(setting: FaultGenerationContext, untilNs: number): ScheduleAction[] {
  const { dice } = setting;
  const generators = [
    generatePartition,
    generateLinkFaults,
    generateKill,
    generateKill,
    generatePause,
    generateSlowDiskFault,
  ];
  const actions: ScheduleAction[] = [];
  for (let atNs = 2e9; atNs < untilNs; atNs += Math.round(dice.between(0.8, 2.5) * 1e9))
    actions.push(...dice.pick(generators)(setting, atNs));
  return actions;
}

function generateClients(dice: RandomChoices, events: number): ClientPlan[] {
  const calls = Math.ceil(events / EVENTS_PER_OPERATION_MIN / CLIENTS);
  return Array.from({ length: CLIENTS }, (_, at) => ({
    id: `c${at + 1}`,
    calls: Array.from({ length: calls }, (_, before) => generateCall(dice, before + 1)),
    attemptNs: 400 * MS,
    attemptsMax: 8,
  }));
}

/**
 * Generates one client call and the pause before it. Some pauses are long, so that the load varies over the
 * run.
 */
function generateCall(dice: RandomChoices, number: number): PlannedCall {
  const call = dice.weighted({ put: 6, get: 3, cas: 1 });
  const afterNs = Math.round((dice.chance(0.01) ? dice.between(100, 1_500) : dice.between(0, 8)) * MS);
  return {
    number,
    afterNs,
    call,
    key: `k${dice.integer(1, 50)}`,
    read: call === 'get' ? 'read-index' : 'log',
  };
}

/**
 * Runs the schedule until the given number of events has been recorded. Each event is passed to the `keep`
 * callback and then discarded.
 *
 * @throws Error if a node fails, for example on a violated invariant.
 */
export function runLongSchedule(schedule: Schedule, events: number, keep: (event: TraceEvent) => void): void {
  let kept = 0;
  let failure: Error | undefined;
  const listener = toJournalListener((event) => {
    kept++;
    keep(event);
  });
  const simulation = new Simulation(schedule, listener, (node, error) => {
    failure ??= new Error(`${node}: ${getErrorMessage(error)}`);
  });
  simulation.start();
  while (kept < events - 1 && failure === undefined && simulation.timeline.next(schedule.untilNs));
  if (failure !== undefined) throw failure;
  simulation.record({ kind: 'run-stopped', reason: 'reached the requested number of events' });
}
