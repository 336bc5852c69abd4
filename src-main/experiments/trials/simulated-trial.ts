/**
 * Runs one trial in virtual time, using the same protocol code and event loop as a real node. Events are
 * written to disk only if a trace is needed.
 */
import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { createScratchFolder } from '../../runtime/scratch.ts';
import type { MultiGroupSimulation } from '../../simulation/groups/multi-group-simulation.ts';
import { summarizeGroups } from '../../simulation/groups/summarize-groups.ts';
import { SimulatedEventSpoolWriter } from '../../simulation/spools.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { TraceRecording } from '../../trace/recorder/recording.ts';
import { openDatabase } from '../../trace/sqlite.ts';
import { computeGroupMeasures } from '../measures/group-measures.ts';
import { listStoredValues, requiresTrace, MeasureCollector } from '../measures/measures.ts';
import { UNANSWERED_SHARE } from '../model/results.ts';
import { createInitialNodeIds } from '../../scenarios/language/names.ts';
import type { StepsOutcome } from '../../scenarios/performing/run-steps.ts';
import { recordSimulatedScenario } from '../../scenarios/run-simulated.ts';
import { VirtualTimeScenarioRun } from '../../scenarios/virtual-run.ts';
import type { Experiment } from './experiment.ts';
import {
  createTrialHeader,
  getTrialGridPoint,
  getTrialSeed,
  type TrialKey,
  type TrialResult,
} from './trial.ts';

/**
 * Runs a simulated trial without keeping a trace. Throws if the trial's grid point (parameter combination)
 * does not exist.
 *
 * @param scratch The folder for temporary files. A caller that may terminate the thread should supply this
 *   folder and remove it afterwards.
 */
export async function runSimulatedTrial(
  experiment: Experiment,
  key: TrialKey,
  scratch?: string,
): Promise<TrialResult> {
  if (hasGroups(experiment, key) || !requiresTrace(experiment.measures))
    return performTrial(experiment, key, readingsOf(experiment, key));
  const { folder, remove } = createScratchFolder('trial', scratch);
  try {
    return await recordSimulatedTrial(experiment, key, path.join(folder, 'trial.qlab'), folder);
  } finally {
    remove();
  }
}

/** Runs a simulated trial and writes its trace. Recording does not change the trial's result. */
export async function recordSimulatedTrial(
  experiment: Experiment,
  key: TrialKey,
  file: string,
  scratch?: string,
): Promise<TrialResult> {
  const { folder: spoolFolder, remove } = createScratchFolder('trial', scratch);
  try {
    if (hasGroups(experiment, key)) return await recordTrialWithGroups(experiment, key, file, spoolFolder);
    const spools = new SimulatedEventSpoolWriter(spoolFolder);
    const readings = readingsOf(experiment, key);
    const result = await performTrial(experiment, key, readings, (event) => spools.take(event));
    spools.close();
    mkdirSync(path.dirname(file), { recursive: true });
    const recording = TraceRecording.make(file, spoolFolder, createTrialHeader(experiment, key));
    await recording.close('complete', result.failure ?? 'the scenario finished');
    const trace = openDatabase(file, { readonly: true });
    try {
      return { ...result, readings: readings.read(trace, result.failure) };
    } finally {
      trace.close();
    }
  } finally {
    remove();
  }
}

/** Writes the trace that `quorum-lab run` would write with the trial's seed. */
async function recordTrialWithGroups(
  experiment: Experiment,
  key: TrialKey,
  traceFile: string,
  folder: string,
): Promise<TrialResult> {
  const { scenario, options } = getTrialGridPoint(experiment, key);
  mkdirSync(path.dirname(traceFile), { recursive: true });
  const { performed, cluster } = await recordSimulatedScenario({
    scenario,
    options,
    header: createTrialHeader(experiment, key),
    folder,
    traceFile,
  });
  return toTrialResult(experiment, key, performed, cluster.groups, readingsOf(experiment, key));
}

function hasGroups(experiment: Experiment, key: TrialKey): boolean {
  return getTrialGridPoint(experiment, key).scenario.cluster.groups !== undefined;
}

function readGroupMeasures(ids: readonly string[], groups: MultiGroupSimulation): TrialResult['readings'] {
  const writes = groups.groups.flatMap(({ observer }) => observer.calls).filter(({ isWrite }) => isWrite);
  const unanswered = writes.filter(({ isAnswered }) => !isAnswered);
  const all = {
    ...computeGroupMeasures(groups.getOverview(0), summarizeGroups(groups)),
    [UNANSWERED_SHARE]: writes.length === 0 ? null : unanswered.length / writes.length,
  };
  return Object.fromEntries(Object.entries(all).filter(([id]) => listStoredValues(ids).includes(id)));
}

function readingsOf(experiment: Experiment, key: TrialKey): MeasureCollector {
  return new MeasureCollector(experiment.measures, getTrialGridPoint(experiment, key).options);
}

async function performTrial(
  experiment: Experiment,
  key: TrialKey,
  readings: MeasureCollector,
  keep?: (event: TraceEvent) => void,
): Promise<TrialResult> {
  const point = getTrialGridPoint(experiment, key);
  const seed = getTrialSeed(experiment.seed, key);
  const nodes = createInitialNodeIds(point.scenario.cluster.nodes);
  const { kinds } = readings;
  const staged = new VirtualTimeScenarioRun({ ...point, nodes, seed }, (event) => {
    keep?.(event);
    if (kinds.has(event.kind)) readings.feed(event);
  });
  const { performed } = await staged.perform();
  return toTrialResult(experiment, key, performed, staged.cluster.groups, readings);
}

function toTrialResult(
  experiment: Experiment,
  key: TrialKey,
  performed: StepsOutcome,
  groups: MultiGroupSimulation | undefined,
  readings: MeasureCollector,
): TrialResult {
  const unmet = performed.met.flatMap(({ met, text, measured }) => (met ? [] : [`${text}: ${measured}`]));
  return {
    ...key,
    seed: getTrialSeed(experiment.seed, key),
    readings:
      groups === undefined
        ? readings.read(undefined, performed.failure)
        : readGroupMeasures(experiment.measures, groups),
    failure: performed.failure,
    unmet,
    noise: null,
    trace: null,
  };
}
