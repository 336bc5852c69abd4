/** Forks runs: starts a new run from the state that another run had at a given time. */
import { existsSync } from 'node:fs';
import type { ForkResponse, ForkRequest } from '../../api/contract.ts';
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
import { describeCommittedEntries, prepareFork } from '../../scenarios/forking/fork-by-restore.ts';
import type { ForkPoint } from '../../scenarios/forking/fork-point.ts';
import { loadForkPoint } from '../../scenarios/forking/read-fork-traces.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import type { LiveRunPlan } from '../runs/live-run.ts';
import { withRunFolder, getTraceFilePath } from '../runs/run-folder.ts';
import { toTraceLimits } from '../runs/run-plans.ts';
import type { RunManager } from '../runs/runs.ts';

/** Forks a run. On failure, rejects with a user-facing message and removes the new run's files. */
export async function forkRun(
  runs: RunManager,
  reaper: ChildProcessReaper,
  asked: ForkRequest,
): Promise<ForkResponse> {
  const moment = await loadOriginal(runs, asked);
  const replay = readForkReplaySource(moment.info);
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

/** Reads the live or saved run that is forked. Rejects if a different run is live. */
async function loadOriginal(runs: RunManager, { runId, atNs: askedNs }: ForkRequest): Promise<ForkPoint> {
  const live = runs.live.get(runId);
  if (live === undefined) runs.live.assertMayStart('cluster');
  const ask: TraceQueryFunction = (name, params) =>
    live ? runs.saved.queryFile(runId, live.traceFile, name, params) : runs.saved.query(runId, name, params);
  const { status, durationNs } = await ask('info', {});
  // Clamp the time to the end of the trace, because the live view can be slightly ahead of what has been
  // written.
  const atNs = status === 'recording' ? Math.min(askedNs, durationNs) : askedNs;
  const point = await loadForkPoint(ask, live?.traceFile ?? runs.saved.fileOf(runId), atNs);
  return { ...point, info: { ...point.info, title: runs.saved.title(runId) ?? point.info.title } };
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
  const { repeats = true } = asked;
  const { header, sameEvents, notRepeated, timedBecause } = await withRunFolder<
    Pick<ForkResponse, 'notRepeated' | 'timedBecause'> & { header: RunHeader; sameEvents: number }
  >(
    (runId) => runs.saved.folderOf(runId),
    (place) =>
      replay.kind === 'schedule'
        ? forkSimulation(
            moment,
            replay.schedule,
            { ...continuation, ...(!repeats && { actions: [] }) },
            place,
            reaper,
          )
        : forkSimulatedScenario(moment, replay, { ...continuation, repeats }, place, reaper),
  );
  runs.changed();
  return {
    runId: header.runId,
    live: false,
    notRepeated,
    ...(timedBecause !== undefined && { timedBecause }),
    same: describeReplayedEvents(sameEvents),
    notRestored: [],
  };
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
    const settings = {
      ...(asked.options === undefined ? {} : { options: asked.options }),
      ...(asked.seed === undefined ? {} : { seed: asked.seed }),
      repeats: asked.repeats ?? true,
      clients: asked.clients,
    };
    const { notRepeatable, ...prepared } = await prepareFork(moment, settings, place, reaper);
    const { header, fork } = prepared;
    const plan: LiveRunPlan = {
      ...prepared,
      folder: runs.saved.folderOf(header.runId),
      ...toTraceLimits(asked),
    };
    // Stop the original run, because two clusters would affect each other's timing. Do it only now that the
    // disks are restored, so that a failed fork leaves the original running.
    if (runs.live.has(asked.runId)) await runs.live.stop(asked.runId, 'it was forked');
    // The fork starts its own clients.
    const { runId } = await runs.live.start(plan, { clients: 0 });
    const run = runs.live.get(runId);
    if (run === undefined) throw new Error('The forked run was stopped as soon as it had started.');
    return {
      runId: header.runId,
      live: true,
      notRepeated: [...notRepeatable],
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
