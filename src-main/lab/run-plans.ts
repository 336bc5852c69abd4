/** What a window wants to run, worked out: profile, options, title and seed. */
import { commandText } from '../runtime/started-as.ts';
import type { NewRun, RecordingAsked } from '../api/contract.ts';
import type { Exercise } from '../exercises/exercise.ts';
import { playOf, preparationOf } from '../exercises/exercise-scenario.ts';
import { SOLUTION } from '../exercises/play.ts';
import { assertRunsHere, beginningOf, leftOutWords, type Beginning } from '../scenarios/beginning.ts';
import { drawSeed, runHeader } from '../scenarios/header.ts';
import { readProfile, resolveOptions } from '../scenarios/profile.ts';
import { readScenarioText, shippedScenario, type Scenario } from '../scenarios/scenario.ts';
import { protocolName } from '../trace/model/protocols.ts';
import type { LiveRunPlan } from './live-run.ts';

/** Where it is recorded is not the window's affair. */
export type RunPlan = Omit<LiveRunPlan, 'folder'> & {
  /** Which options of its profile its protocol does not have, in a sentence; absent where it has them all. */
  readonly leftOut?: string;
};

/** How large the trace may become. */
export function limitsOf({ traceBytesMax }: RecordingAsked): Pick<RunPlan, 'limits'> {
  return traceBytesMax === undefined ? {} : { limits: { traceBytesMax } };
}

function toldOf(beginning: Omit<Beginning, 'options'>): Pick<RunPlan, 'leftOut'> {
  const words = leftOutWords(beginning);
  return words === undefined ? {} : { leftOut: `${words}.` };
}

/** Throws a sentence where there is no such profile. */
export function planRun(wanted: NewRun): RunPlan {
  const { nodes } = wanted;
  const profile = readProfile(wanted.profile, wanted.protocol);
  const { protocol } = profile;
  const options = resolveOptions(profile, wanted.options);
  const kind = protocol === 'raft' ? '' : `${protocolName(protocol)} `;
  const header = runHeader({
    title: wanted.title ?? `${nodes} ${kind}node${nodes === 1 ? '' : 's'}, ${profile.title.toLowerCase()}`,
    protocol,
    profile: profile.name,
    options,
    nodes,
    seed: wanted.seed ?? drawSeed(),
  });
  return { header, options, ...toldOf(profile), ...limitsOf(wanted) };
}

/** Plans a scenario that comes with the lab. Throws a sentence where there is none of this name. */
export function planScenario(name: string): RunPlan {
  const { scenario, text } = shippedScenario(name);
  assertRunsHere(scenario);
  return planOf(scenario, text);
}

/** Plans a scenario that a window sent; `file` is used in messages only. Throws a sentence with line and column where it is none. */
export function planOwnScenario(file: string, given: string): RunPlan {
  const { scenario, text } = readScenarioText(file, given);
  if (!scenario.engines.includes('process'))
    throw new Error(
      `${file}: "${scenario.title}" runs in the simulation only: ${commandText(`run ${file} --engine simulation`)}.`,
    );
  assertRunsHere(scenario, { file, text });
  return planOf(scenario, text);
}

/** Plans an exercise; `shown`: the lab does it, too. */
export function planExercise(exercise: Exercise, shown: boolean): RunPlan {
  // The solution includes the setup. An exercise whose solution cannot run here cannot be solved by hand either.
  const solved = playOf(exercise, SOLUTION, exercise.solution);
  assertRunsHere(solved);
  if (!shown) return { ...planOf(preparationOf(exercise)), exercise };
  const { header, ...plan } = planOf(solved);
  return { ...plan, header: { ...header, title: `${exercise.title}, shown` }, exercise };
}

/** @param text for who wants to run it again as it was */
function planOf(scenario: Scenario, text?: string): RunPlan {
  const beginning = beginningOf(scenario);
  const { protocol, options } = beginning;
  const bug = scenario.bug === undefined ? {} : { bug: scenario.bug };
  const header = runHeader({
    title: scenario.title,
    protocol,
    profile: scenario.cluster.profile,
    options,
    nodes: scenario.cluster.nodes,
    seed: drawSeed(),
    ...(text === undefined ? {} : { scenario: text }),
    ...bug,
  });
  return { header, options, scenario, ...toldOf(beginning), ...bug };
}
