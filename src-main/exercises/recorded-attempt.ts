/**
 * Runs a scripted attempt at an exercise on real processes or in the simulation, records it like any other
 * run, and grades the trace.
 */
import path from 'node:path';
import { describePastFailure } from '../runtime/full-disk.ts';
import { createScratchFolder } from '../runtime/scratch.ts';
import type { ScenarioEngine } from '../scenarios/evaluate-scenario.ts';
import { planScenarioRun } from '../scenarios/planning/plan-scenario-run.ts';
import { recordScenario } from '../scenarios/run-scenario.ts';
import { recordSimulatedScenario } from '../scenarios/run-simulated.ts';
import { findRunSystem } from '../scenarios/system-setup.ts';
import { withTraceQueries } from '../trace/reader/open.ts';
import type { Exercise } from './exercise-fields.ts';
import { gradeWholeTrace, type IncrementalGrader } from './graded-trace.ts';
import {
  planScriptedAttempt,
  toScriptResult,
  type AttemptScript,
  type ScriptResult,
  type ScriptedAttemptRunner,
} from './scripted-attempt.ts';

/** Where a run's disks and its trace are stored. */
interface RunLocation {
  readonly folder: string;
  readonly traceFile: string;
  started(): void;
  /** @param failure The reason why the run produced no result, if any. */
  cleanUp(failure?: string): void;
}

interface ScriptedAttemptOptions {
  readonly engine: ScenarioEngine;
  readonly seed: number;
  readonly place: (runId: string) => RunLocation;
  readonly signal?: AbortSignal;
}

export interface RecordedAttemptResult extends ScriptResult {
  readonly runId: string;
  readonly seed: number;
  /** The path of the trace. */
  readonly trace: string;
}

/**
 * Records and grades one scripted attempt. Used by `exercise run`, and by `exercise check` for the solution.
 */
export async function runAndRecordAttempt(
  exercise: Exercise,
  part: AttemptScript,
  how: ScriptedAttemptOptions,
): Promise<RecordedAttemptResult> {
  const { engine, seed, signal } = how;
  const { scenario, ...setup } = planScriptedAttempt(exercise, part, seed, engine);
  const plan = planScenarioRun(scenario, { seed, setup, system: await findRunSystem(setup.system) });
  const { header } = plan;
  const place = how.place(header.runId);
  const { folder, traceFile } = place;
  const run = { ...plan, folder, traceFile, ...(signal === undefined ? {} : { signal }) };
  let failed: string | undefined;
  try {
    let failure: string | null;
    if (engine === 'simulation') {
      ({ failure } = (await recordSimulatedScenario(run)).performed);
      place.started();
    } else ({ failure } = await recordScenario({ ...run, onStarted: () => place.started() }));
    const played = toScriptResult(await readOwnTrace(exercise, traceFile), part, failure);
    return { ...played, runId: header.runId, seed, trace: traceFile };
  } catch (error) {
    failed = describePastFailure(error);
    throw error;
  } finally {
    place.cleanUp(failed);
  }
}

/**
 * Returns a function that runs scripted attempts, recording each in a scratch folder that is deleted
 * afterwards.
 */
export function createRecordingAttemptRunner(engine: ScenarioEngine): ScriptedAttemptRunner {
  const place = (): RunLocation => {
    const { folder, remove } = createScratchFolder('exercise');
    const traceFile = path.join(folder, 'run.qlab');
    return { folder: path.join(folder, 'run'), traceFile, started: () => undefined, cleanUp: remove };
  };
  return (exercise, part, seed) => runAndRecordAttempt(exercise, part, { engine, seed, place });
}

/**
 * Grades the trace in this process. This process has just written it, so it does not need the separate reader
 * process that isolates untrusted traces.
 */
async function readOwnTrace(exercise: Exercise, file: string): Promise<IncrementalGrader> {
  return withTraceQueries(file, { foreign: false }, (ask) => gradeWholeTrace(exercise, ask));
}
