/** Forks runs: starts a new run from the state that another run had at a given time. */
import { existsSync } from 'node:fs';
import type { ForkResponse, ForkRequest, RunId } from '../../api/contract.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { tryRemoveFolder } from '../../runtime/busy-files.ts';
import {
  describeReplayedEvents,
  forkSimulatedScenario,
  forkSimulation,
  readForkReplaySource,
  forkByReplayOrRestore,
  type ReplaySource,
} from '../../scenarios/forking/fork-by-replay.ts';
import {
  describeCommittedEntries,
  createWorkloadOnlyScenario,
  prepareFork,
} from '../../scenarios/forking/fork-by-restore.ts';
import type { ForkPoint } from '../../scenarios/forking/fork-point.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { LiveRunPlan } from '../runs/live-run.ts';
import { withRunFolder, getTraceFilePath } from '../runs/run-folder.ts';
import { toTraceLimits } from '../runs/run-plans.ts';
import type { RunManager } from '../runs/runs.ts';

const REST_MS_MIN = 2_000;

/** Forks a run. On failure, rejects with a user-facing message and removes the new run's files. */
export async function forkRun(
  runs: RunManager,
  reaper: ChildProcessReaper,
  asked: ForkRequest,
): Promise<ForkResponse> {
  const { traceFile, info } = await traceOf(runs, asked.runId);
  const title = runs.saved.title(asked.runId) ?? info.title;
  // Clamp the time to the end of the trace, because the live view can be slightly ahead of what has been
  // written.
  const atNs = info.status === 'recording' ? Math.min(asked.atNs, info.durationNs) : asked.atNs;
  const moment: ForkPoint = { traceFile, info: { ...info, title }, atNs };
  const replay = readForkReplaySource(info);
  if (replay === undefined) return onProcesses(runs, reaper, moment, asked);
  return forkByReplayOrRestore(
    () => inSimulation(runs, reaper, moment, replay, asked),
    async (replayMismatch) => {
      const answer = await onProcesses(runs, reaper, moment, asked).catch((error: unknown) => {
        throw new Error(
          `The run cannot be replayed, and restoring its state failed. ${getErrorMessage(error)}`,
          {
            cause: error,
          },
        );
      });
      return { ...answer, replayMismatch };
    },
  );
}

/** Returns the trace file and metadata of a live or saved run. Rejects if a different run is live. */
async function traceOf(runs: RunManager, runId: RunId): Promise<{ traceFile: string; info: TraceInfo }> {
  const live = runs.live.get(runId);
  if (live !== undefined)
    return {
      traceFile: live.traceFile,
      info: await runs.saved.queryFile(runId, live.traceFile, 'info', {}),
    };
  runs.live.assertMayStart('cluster');
  const info = await runs.saved.query(runId, 'info', {});
  return { traceFile: runs.saved.fileOf(runId), info };
}

async function inSimulation(
  runs: RunManager,
  reaper: ChildProcessReaper,
  moment: ForkPoint,
  replay: ReplaySource,
  asked: ForkRequest,
): Promise<ForkResponse> {
  const continuation = {
    ...(asked.options === undefined ? {} : { options: asked.options }),
    ...(asked.seed === undefined ? {} : { seed: asked.seed }),
  };
  const stops = asked.keepFaults === false;
  const { header, sameEvents } = await withRunFolder<{ header: RunHeader; sameEvents: number }>(
    (runId) => runs.saved.folderOf(runId),
    (place) =>
      replay.kind === 'schedule'
        ? forkSimulation(
            moment,
            replay.schedule,
            { ...continuation, ...(stops && { actions: [] }) },
            place,
            reaper,
          )
        : forkSimulatedScenario(
            moment,
            replay,
            { ...continuation, ...(stops && { scenario: restOf(moment) }) },
            place,
            reaper,
          ),
  );
  runs.changed();
  return { runId: header.runId, live: false, same: describeReplayedEvents(sameEvents), notRestored: [] };
}

/** Returns a scenario that stays idle for the rest of the original run's duration. */
function restOf({ info, atNs }: ForkPoint): string {
  return createWorkloadOnlyScenario(
    info.title,
    { clients: 0 },
    Math.max(REST_MS_MIN, Math.round((info.durationNs - atNs) / 1e6)),
  );
}

async function onProcesses(
  runs: RunManager,
  reaper: ChildProcessReaper,
  moment: ForkPoint,
  asked: ForkRequest,
): Promise<ForkResponse> {
  let folder: string | undefined;
  try {
    const place = ({ runId }: RunHeader): string => (folder = runs.saved.folderOf(runId));
    const continuation = {
      ...(asked.options === undefined ? {} : { options: asked.options }),
      ...(asked.seed === undefined ? {} : { seed: asked.seed }),
    };
    const { header, options, fork, bug } = await prepareFork(moment, continuation, place, reaper);
    const plan: LiveRunPlan = {
      header,
      options,
      folder: runs.saved.folderOf(header.runId),
      fork,
      ...(bug === undefined ? {} : { bug }),
      ...toTraceLimits(asked),
    };
    // Stop the original run, because two clusters would affect each other's timing. Do it only now that the
    // disks are restored, so that a failed fork leaves the original running.
    if (runs.live.has(asked.runId)) await runs.live.stop(asked.runId, 'it was forked');
    const { workload } = fork.restoration;
    const { clients = workload.clients } = asked;
    const { runId } = await runs.live.start(plan, { ...workload, clients });
    const run = runs.live.get(runId);
    if (run === undefined) throw new Error('The forked run was stopped as soon as it had started.');
    return {
      runId: header.runId,
      live: true,
      same: describeCommittedEntries({ header, fork }, run.sameCommitted),
      notRestored: fork.restoration.notRestored,
    };
  } catch (error) {
    // Forking failed. If no trace was written, delete the new run's folder, because the restored disks are of
    // no use without one.
    if (folder !== undefined && !existsSync(getTraceFilePath(folder))) tryRemoveFolder(folder);
    throw error;
  }
}
