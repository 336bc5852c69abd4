/** Runs one trial on its own cluster of real processes and computes the measures from its trace. */
import { accessSync, constants, mkdirSync } from 'node:fs';
import path from 'node:path';
import { createScratchFolder } from '../../runtime/scratch.ts';
import { removeTrace } from '../../trace/side-files.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import { MeasureCollector } from '../measures/measures.ts';
import { recordScenario, runScenario } from '../../scenarios/run-scenario.ts';
import type { Experiment } from './experiment.ts';
import { NOISE_EVENT_KINDS, MachineNoiseMeter } from './noise.ts';
import {
  createTrialHeader,
  getTrialGridPoint,
  getTrialTracePath,
  needsEvaluation,
  planTrial,
  toTrialResult,
  type TrialKey,
  type TrialResult,
} from './trial.ts';

/**
 * Runs a trial, keeping its trace in `folder` and deleting the nodes' disks. Rejects if the cluster cannot
 * start or recording fails.
 */
export async function runProcessTrial(
  experiment: Experiment,
  key: TrialKey,
  folder: string,
  signal: AbortSignal | undefined,
): Promise<TrialResult> {
  const point = getTrialGridPoint(experiment, key);
  const trace = getTrialTracePath(key);
  const traceFile = path.join(folder, trace);
  mkdirSync(path.dirname(traceFile), { recursive: true });
  removeTrace(traceFile);
  const disks = createScratchFolder('disks', experiment.disks === 'memory' ? memoryFolder(folder) : folder);
  const noise = new MachineNoiseMeter();
  try {
    const run = {
      ...planTrial(experiment, key),
      header: createTrialHeader(experiment, key),
      folder: disks.folder,
      traceFile,
      onStopping: () => noise.stop(),
      ...(signal === undefined ? {} : { signal }),
    };
    const outcome = await (needsEvaluation(point) || experiment.checkRules
      ? runScenario(run)
      : recordScenario(run));
    if ('trace' in outcome && !outcome.trace.complete)
      throw new Error(
        `Trial ${key.number} cannot be measured, because its trace is incomplete. ${outcome.failure ?? ''}`,
      );
    const readings = measure(
      traceFile,
      new MeasureCollector(experiment.measures, run.options),
      noise,
      outcome.failure,
    );
    return { ...toTrialResult(experiment, key, outcome, readings), trace, noise: noise.read() };
  } finally {
    disks.remove();
  }
}

function measure(
  traceFile: string,
  readings: MeasureCollector,
  noise: MachineNoiseMeter,
  failure: string | null,
): TrialResult['readings'] {
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const kinds = new Set([...readings.kinds, ...NOISE_EVENT_KINDS]);
    for (const event of readEventsOfKinds(database, kinds)) {
      noise.feed(event);
      if (readings.kinds.has(event.kind)) readings.feed(event);
    }
    return readings.read(database, failure);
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
