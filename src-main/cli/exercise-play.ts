/** An exercise played by the lab, on real processes or in the simulation: recorded as any other run, and its trace graded. */
import path from 'node:path';
import { ReaderProcess } from '../cluster/reader-process.ts';
import { Reaper } from '../cluster/reaper.ts';
import { drawnFrom, type Exercise } from '../exercises/exercise.ts';
import { playOf } from '../exercises/exercise-scenario.ts';
import { gradeTrace, type AskTrace } from '../exercises/graded-trace.ts';
import type { Part, Played, Player } from '../exercises/play.ts';
import { makeScratch } from '../runtime/scratch.ts';
import { assertRunsHere, beginningOf } from '../scenarios/beginning.ts';
import { runHeader } from '../scenarios/header.ts';
import type { Engine } from '../scenarios/judge.ts';
import { recordScenario } from '../scenarios/run-scenario.ts';
import { choosePlace } from './run-place.ts';

interface How {
  readonly engine: Engine;
  readonly seed: number;
  /** Where the trace goes; the data folder unless said. */
  readonly trace?: string;
  readonly signal?: AbortSignal;
}

export interface PlayedRun extends Played {
  readonly runId: string;
  readonly seed: number;
  readonly trace: string;
}

export async function playExercise(exercise: Exercise, part: Part, how: How): Promise<PlayedRun> {
  const scenario = playOf(drawnFrom(exercise, how.seed), part.name, part.steps);
  const { protocol, options } = beginningOf(scenario);
  const { engine, seed, trace, signal } = how;
  if (engine === 'process') assertRunsHere(scenario);
  const { nodes, profile } = scenario.cluster;
  const bug = scenario.bug === undefined ? {} : { bug: scenario.bug };
  const header = runHeader({ title: scenario.title, protocol, profile, options, nodes, seed, ...bug });
  const place = choosePlace(trace === undefined ? {} : { trace }, header.runId, engine);
  const run = { scenario, header, options, ...bug, ...place, ...(signal === undefined ? {} : { signal }) };
  let failed: string | undefined;
  try {
    let failure: string | null;
    if (engine === 'simulation') {
      const { recordSimulated } = await import('../scenarios/run-simulated.ts');
      ({ failure } = (await recordSimulated(run)).performed);
      place.started();
    } else ({ failure } = await recordScenario({ ...run, onStarted: () => place.started() }));
    const graded = await reading(place.traceFile, (ask) => gradeTrace(exercise, ask));
    return { ...graded, runId: header.runId, seed, trace: place.traceFile, failure };
  } catch (error) {
    failed = (error as Error).message;
    throw error;
  } finally {
    place.cleanUp(failed);
  }
}

/** On real processes, one run after another; nothing of them is kept. */
export const processPlayer: Player = async (exercise, part, seed) => {
  const { folder, remove } = makeScratch('exercise');
  try {
    const trace = path.join(folder, 'run.qlab');
    return await playExercise(exercise, part, { engine: 'process', seed, trace });
  } finally {
    remove();
  }
};

/** Asks a trace file, and closes it. */
export async function reading<T>(file: string, work: (ask: AskTrace) => Promise<T>): Promise<T> {
  const reaper = new Reaper();
  try {
    const reader = await ReaderProcess.open(file, reaper, { foreign: true });
    try {
      return await work((query, params) => reader.query(query, params));
    } finally {
      await reader.close();
    }
  } finally {
    reaper.close();
  }
}
