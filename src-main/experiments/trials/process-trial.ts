/** Runs one trial on its own cluster of real processes and computes the measures from its trace. */
import { accessSync, constants, mkdirSync } from 'node:fs';
import path from 'node:path';
import { toRunVerdict } from '../../checks/model/run-verdict.ts';
import { checkTrace } from '../../checks/trace/check-trace.ts';
import { ChildProcessReaper } from '../../processes/reaper.ts';
import { addDiskFindings, countWriteLosses } from '../../scenarios/check-finished-run.ts';
import { getSystem } from '../../systems/systems.ts';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import { MeasureCollector } from '../measures/measures.ts';
import { recordScenario, runScenario, type ScenarioRunOptions } from '../../scenarios/run-scenario.ts';
import type { Experiment } from './experiment.ts';
import { NOISE_EVENT_KINDS, MachineNoiseMeter } from './noise.ts';
import { addRuleVerdicts, type TrialRuleVerdict } from './rule-checks.ts';
import {
  checksRules,
  getTrialGridPoint,
  getTrialTracePath,
  needsEvaluation,
  planTrial,
  toTrialResult,
  type TrialKey,
  type TrialResult,
} from './trial.ts';

const ATTEMPTS_MAX = 3;

/**
 * Runs a trial, keeping its trace in `folder` and deleting the nodes' disks. Rejects if the cluster cannot
 * start or recording fails. A trial that a sleep interrupts is repeated with the same seed, because a machine that
 * has just woken up is busy, and the timers of other systems may have expired.
 *
 * @param diskFolder The folder in which the nodes' disks are created.
 */
export async function runProcessTrial(
  experiment: Experiment,
  key: TrialKey,
  folder: string,
  signal: AbortSignal | undefined,
  diskFolder: string = folder,
): Promise<TrialResult> {
  for (let repeats = 0; repeats < ATTEMPTS_MAX; repeats++) {
    const result = await attemptTrial(experiment, key, folder, diskFolder, signal, repeats);
    if (result !== undefined) return result;
    removeTrace(path.join(folder, getTrialTracePath(key)));
    signal?.throwIfAborted();
  }
  throw new Error(
    `The machine slept during each of ${ATTEMPTS_MAX} attempts at trial ${key.number}. The completed trials are saved. Keep the machine awake and resume the experiment.`,
  );
}

/** Resolves to undefined if the machine slept. */
async function attemptTrial(
  experiment: Experiment,
  key: TrialKey,
  folder: string,
  diskFolder: string,
  signal: AbortSignal | undefined,
  repeatsAfterSleep: number,
): Promise<TrialResult | undefined> {
  const slept = new AbortController();
  const point = getTrialGridPoint(experiment, key);
  const trace = getTrialTracePath(key);
  const traceFile = path.join(folder, trace);
  mkdirSync(path.dirname(traceFile), { recursive: true });
  removeTrace(traceFile);
  const disks = createScratchFolder(
    'disks',
    experiment.disks === 'memory' ? memoryFolder(diskFolder) : diskFolder,
  );
  const noise = new MachineNoiseMeter();
  try {
    const run = {
      ...planTrial(experiment, key),
      folder: disks.folder,
      traceFile,
      onStopping: () => noise.stop(),
      onSlept: () => slept.abort(),
      signal: AbortSignal.any([slept.signal, ...(signal ? [signal] : [])]),
    };
    const outcome = await (needsEvaluation(point) ? runScenario(run) : recordScenario(run));
    if (slept.signal.aborted) return undefined;
    if ('trace' in outcome && !outcome.trace.complete)
      throw new Error(
        `Trial ${key.number} cannot be measured, because its trace is incomplete. ${outcome.failure ?? ''}`,
      );
    const isChecked = checksRules(experiment, point);
    const check = isChecked || experiment.measures.includes('lostWrites') ? await checkTrial(run) : undefined;
    const readings = measure(
      traceFile,
      new MeasureCollector(experiment.measures, run.options),
      noise,
      outcome.failure,
      check?.lost ?? null,
    );
    return {
      ...addRuleVerdicts(
        toTrialResult(experiment, key, outcome, readings),
        isChecked ? check?.rules : undefined,
      ),
      trace,
      noise: { ...noise.read(), ...(repeatsAfterSleep > 0 && { repeatsAfterSleep }) },
    };
  } catch (error) {
    if (slept.signal.aborted) return undefined;
    throw error;
  } finally {
    disks.remove();
  }
}

/** Checks the trace and the disks after the cluster has stopped, so that the check cannot disturb the trial. */
async function checkTrial({
  header,
  traceFile,
  folder,
}: ScenarioRunOptions): Promise<{ rules: TrialRuleVerdict[]; lost: number | null }> {
  const reaper = new ChildProcessReaper();
  try {
    const [audit = {}, check] = await Promise.all([
      getSystem(header.system?.id).audit?.({ traceFile, folder }, reaper, { times: false }),
      checkTrace(traceFile),
    ]);
    const verdict = addDiskFindings(toRunVerdict(check), audit, { ...check, durationNs: 0 });
    // A rule that the system can never show is no doubt.
    const rules = [...verdict.rules.filter((rule) => rule.verdict !== 'unknown'), ...verdict.doubts];
    return { rules, lost: countWriteLosses(audit, verdict, check).lost };
  } finally {
    reaper.close();
  }
}

function measure(
  traceFile: string,
  readings: MeasureCollector,
  noise: MachineNoiseMeter,
  failure: string | null,
  lostWrites: number | null,
): TrialResult['readings'] {
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const kinds = new Set([...readings.kinds, ...NOISE_EVENT_KINDS]);
    for (const event of readEventsOfKinds(database, kinds)) {
      noise.feed(event);
      if (readings.kinds.has(event.kind)) readings.feed(event);
    }
    return readings.read(database, failure, lostWrites);
  } finally {
    database.close();
  }
}

/**
 * Returns a writable folder on an in-memory file system if there is one. Otherwise returns `folder`, in which
 * case real disk latency affects the trial and is reported as machine noise.
 */
function memoryFolder(folder: string): string {
  try {
    accessSync('/dev/shm', constants.W_OK);
    return '/dev/shm';
  } catch {
    return folder;
  }
}
