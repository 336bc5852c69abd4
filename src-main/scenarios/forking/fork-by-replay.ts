/** Forks a simulated run: a child process replays it up to the fork point, then continues in virtual time. */
import path from 'node:path';
import { runChildTask } from '../../processes/child-task.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { parseProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';
import { moveIntoPlace } from '../../runtime/finished-work.ts';
import { forkSchedule, getScheduleOptionsAt, type ForkChanges } from '../../simulation/fork/fork-schedule.ts';
import type { SimulationForkResult } from '../../simulation/fork/fork-request.ts';
import { ReplayMismatchError } from '../../simulation/fork/same-prefix.ts';
import { parseStoredSchedule, type StoredSchedule } from '../../simulation/schedule/read.ts';
import type { Schedule } from '../../simulation/schedule/schedule.ts';
import type { SimulatedScenarioSettings } from '../../trace/model/events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { removeSideFiles } from '../../trace/side-files.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type {
  ForkScenarioResult,
  ForkWorkerReply,
  ForkWorkerRequest,
  SelectGroupRequest,
} from './fork-messages.ts';
import type { SimulateRequest } from './simulate-from-start.ts';
import { forkWithLaterActions, type ScenarioForkSettings } from './fork-with-later-actions.ts';
import { readForkActions } from './read-fork-traces.ts';
import { mergeOptionChanges } from '../../consensus/protocol-definition.ts';
import { getOptionsAt, getStartOptions } from '../../trace/model/actions/options-at.ts';
import { createRunHeader } from '../header.ts';
import type { ScenarioResult } from '../evaluate-scenario.ts';
import { readStoredScenario, type Scenario } from '../scenario.ts';
import type { SimulatedForkCommand } from '../virtual-run.ts';
import {
  describeUnrepeatedBy,
  ForkRejectedError,
  getDefaultForkTitle,
  pastEndError,
  rejectOnRangeError,
  type ForkPoint,
} from './fork-point.ts';

const SIMULATION_MS_MAX = 300_000;

interface SimulatedFork {
  readonly header: RunHeader;
  readonly file: string;
  /** Sentences that say which actions of the original the fork did not repeat. */
  readonly notRepeated: string[];
}

/** The input from which a simulated run is replayed. */
export type ReplaySource =
  | ({ readonly kind: 'schedule' } & StoredSchedule)
  | ({ readonly kind: 'scenario'; readonly scenario: Scenario } & SimulatedScenarioSettings);

/**
 * Returns the input needed to replay a simulated run, or undefined for a run on real processes. Throws {@link
 * ForkRejectedError} if the schedule or scenario in the trace cannot be parsed.
 */
export function readReplaySource({
  title,
  profile,
  scenario,
  simulated,
}: TraceInfo): ReplaySource | undefined {
  if (scenario === null || (simulated === undefined && profile !== 'simulation')) return undefined;
  try {
    return simulated === undefined
      ? { kind: 'schedule', ...parseStoredSchedule(scenario) }
      : { kind: 'scenario', scenario: readStoredScenario('scenario', scenario), ...simulated };
  } catch (error) {
    throw new ForkRejectedError(
      `The simulated run "${title}" cannot be replayed from its trace (${(error as Error).message.replace(/\.$/, '')}). To start a new cluster from its state, use "${formatCliCommand('fork --engine process')}".`,
      { cause: error },
    );
  }
}

/**
 * Like {@link readReplaySource}, for a fork. Returns undefined for a run with many Raft groups: the trace holds one
 * group, so a replay could not be compared with the original run.
 */
export function readForkReplaySource(info: TraceInfo): ReplaySource | undefined {
  return info.groups === undefined ? readReplaySource(info) : undefined;
}

/**
 * Forks a simulated run by replaying it. If the replay does not match the trace, forks by restoring the
 * nodes' state instead.
 *
 * @param restore Receives a user-facing explanation of why the run was not replayed.
 */
export async function forkByReplayOrRestore<T>(
  replay: () => Promise<T>,
  restore: (replayMismatch: string) => Promise<T>,
): Promise<T> {
  try {
    return await replay();
  } catch (error) {
    if (!(error instanceof ReplayMismatchError)) throw error;
    return restore(
      `${error.message} The fork therefore restores the state of the nodes from the trace and runs on real processes.`,
    );
  }
}

/**
 * Forks a run that was simulated from a fault schedule. The new run matches the recording up to the fork time
 * and diverges from there. Rejects with a user-facing message on failure or when `signal` aborts. The `place`
 * callback returns the path of the new trace. Nothing is written to that path unless the trace is complete.
 */
export async function forkSimulation(
  forkPoint: ForkPoint,
  schedule: Schedule,
  continuation: ForkChanges,
  place: (header: RunHeader) => string,
  reaper: ChildProcessReaper,
  signal?: AbortSignal,
): Promise<SimulationForkResult & SimulatedFork> {
  const { traceFile, info, atNs } = forkPoint;
  if (atNs >= info.durationNs) throw pastEndError(forkPoint);
  const from = { runId: info.runId, title: info.title, atNs };
  const forked = rejectOnRangeError(() => forkSchedule(schedule, from, continuation));
  const { voters, seed } = forked;
  const header: RunHeader = {
    ...createRunHeader({
      title: getDefaultForkTitle(forkPoint),
      protocol: forked.protocol,
      profile: 'simulation',
      options: getScheduleOptionsAt(forked, atNs + 1),
      nodes: voters.length,
      seed,
    }),
    nodes: [...voters],
  };
  const file = place(header);
  const answer = await requestFromForker(
    { kind: 'fork', traceFile, atNs, schedule: forked, header, file },
    reaper,
    signal,
  );
  if (answer.kind !== 'forked') throw new Error(answer.kind === 'refused' ? answer.error : NO_RESULT);
  const notRepeated = describeUnrepeatedBy(forkPoint, await readForkActions(file, reaper));
  return { ...answer.result, header, file, notRepeated };
}

/**
 * Forks a simulated scenario by replaying it up to the fork point, as {@link forkSimulation} does for a
 * schedule. Rejects with {@link ForkRejectedError} if that is not possible.
 */
export async function forkSimulatedScenario(
  forkPoint: ForkPoint,
  { scenario, forMs }: Extract<ReplaySource, { kind: 'scenario' }>,
  settings: ScenarioForkSettings,
  place: (header: RunHeader) => string,
  reaper: ChildProcessReaper,
  signal?: AbortSignal,
): Promise<ForkScenarioResult & SimulatedFork & { timedBecause?: string }> {
  const { traceFile, info, atNs, actions } = forkPoint;
  if (atNs >= info.durationNs) throw pastEndError(forkPoint);
  const before = getOptionsAt(info, actions.commands, atNs) as ProtocolOptions;
  const header: RunHeader = {
    ...createRunHeader({
      title: getDefaultForkTitle(forkPoint),
      protocol: parseProtocolId(info.protocol),
      profile: info.profile,
      options: mergeOptionChanges(before, settings.options ?? {}),
      nodes: scenario.cluster.nodes,
      firstNode: scenario.cluster.firstNode,
      seed: info.seed,
    }),
    scenario: info.scenario,
  };
  const file = place(header);
  const from = { runId: info.runId, title: info.title, atNs };
  const replayed = forMs === undefined ? {} : { forMs };
  const forked = await forkWithLaterActions(forkPoint, scenario, settings, async (changes) => {
    const fork: SimulatedForkCommand = {
      kind: 'fork',
      from,
      ...changes,
      startOptions: getStartOptions(info),
    };
    const answer = await requestFromForker(
      { kind: 'fork-scenario', traceFile, fork, ...replayed, header, file },
      reaper,
      signal,
    );
    if (answer.kind !== 'scenario-forked')
      throw new ForkRejectedError(answer.kind === 'refused' ? answer.error : NO_RESULT);
    return { ...answer.result, performed: await readForkActions(file, reaper) };
  });
  const { result, performed, ...rest } = forked;
  const notRepeated = describeUnrepeatedBy(forkPoint, performed);
  return { ...rest, result: { ...result, trace: { ...result.trace, file } }, header, file, notRepeated };
}

/**
 * Simulates a run from the start in a child process. Rejects with a user-facing message on failure or when
 * `signal` aborts. Only a complete trace is written to the destination.
 *
 * @returns The result of the scenario, or null if the run has no scenario.
 */
export async function simulateInChildProcess(
  request: Omit<SimulateRequest, 'kind'>,
  reaper: ChildProcessReaper,
  signal?: AbortSignal,
  onStatus?: (text: string) => void,
): Promise<ScenarioResult | null> {
  const answer = await requestFromForker({ kind: 'simulate', ...request }, reaper, signal, SIMULATION_ENDED, {
    onStatus,
  });
  if (answer.kind === 'simulated') return answer.result;
  throw new ForkRejectedError(answer.kind === 'refused' ? answer.error : NO_RESULT);
}

/** Like {@link simulateInChildProcess}, but repeats a run with many Raft groups to record another group. */
export async function selectGroupInChildProcess(
  request: Omit<SelectGroupRequest, 'kind'>,
  reaper: ChildProcessReaper,
  { signal, onProgress }: { readonly signal: AbortSignal; readonly onProgress: (share: number) => void },
): Promise<ScenarioResult> {
  const answer = await requestFromForker(
    { kind: 'select-group', ...request },
    reaper,
    signal,
    SIMULATION_ENDED,
    { onProgress },
  );
  if (answer.kind === 'simulated' && answer.result !== null) return answer.result;
  throw new ForkRejectedError(answer.kind === 'refused' ? answer.error : NO_RESULT);
}

const NO_RESULT = 'The process that replays the simulation ended without a result.';

/** Error messages for a simulation that was stopped before it produced a trace. */
interface AbortMessages {
  readonly interrupted: string;
  readonly tooLong: string;
}

interface ProgressListeners {
  readonly onProgress?: (share: number) => void;
  readonly onStatus?: ((text: string) => void) | undefined;
}

const TIMED_OUT = `The simulation did not finish within ${SIMULATION_MS_MAX / 60_000} minutes and was stopped. Nothing was saved.`;
const FORK_ENDED: AbortMessages = {
  interrupted: 'The fork was interrupted. Nothing was saved.',
  tooLong: `${TIMED_OUT} Fork from an earlier time, or make the new run shorter.`,
};
const SIMULATION_ENDED: AbortMessages = {
  interrupted: 'The simulation was cancelled. Nothing was saved.',
  tooLong: `${TIMED_OUT} Try a shorter run or a different seed.`,
};

/**
 * Sends a request to the child process that performs the fork. The trace is built in a scratch folder next to
 * its destination and moved there once complete. This protects any existing trace at the destination, because
 * the child process may be killed at any time.
 */
async function requestFromForker(
  request: ForkWorkerRequest,
  reaper: ChildProcessReaper,
  signal?: AbortSignal,
  ended = FORK_ENDED,
  listeners: ProgressListeners = {},
): Promise<ForkWorkerReply> {
  const { file } = request;
  const scratch = createScratchFolder('fork', path.dirname(file));
  const scratchFile = path.join(scratch.folder, path.basename(file));
  try {
    const answer = await runForker({ ...request, file: scratchFile }, reaper, ended, signal, listeners);
    if (answer.kind === 'refused' && answer.isMismatch) throw new ReplayMismatchError(answer.error);
    if (answer.kind === 'refused') return { ...answer, error: answer.error.replaceAll(scratchFile, file) };
    moveIntoPlace(scratchFile, file, removeSideFiles);
    return answer;
  } finally {
    scratch.remove();
  }
}

async function runForker(
  request: ForkWorkerRequest,
  reaper: ChildProcessReaper,
  { interrupted, tooLong }: AbortMessages,
  signal?: AbortSignal,
  { onProgress, onStatus }: ProgressListeners = {},
): Promise<ForkWorkerReply> {
  if (signal?.aborted === true) throw new Error(interrupted);
  let answer: ForkWorkerReply | undefined;
  const { timedOut, lastWords } = await runChildTask<ForkWorkerReply, ForkWorkerRequest>(
    'forker',
    request,
    reaper,
    {
      timeoutMs: SIMULATION_MS_MAX,
      signal,
      onMessage: (message) => {
        if (message.kind === 'progress') onProgress?.(message.share);
        else if (message.kind === 'status') onStatus?.(message.text);
        else answer = message;
      },
    },
  );
  if (answer !== undefined) return answer;
  throw new Error(signal?.aborted ? interrupted : timedOut ? tooLong : (lastWords ?? NO_RESULT));
}

/** Returns a sentence that reports how many events a replayed run shares with the original. */
export function describeReplayedEvents(sameEvents: number): string {
  return `All ${sameEvents} events before the fork are identical to those of the original run.`;
}
