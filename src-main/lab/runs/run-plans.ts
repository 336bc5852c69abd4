/** Turns a request from the UI into a run plan with a profile, options, title and seed. */
import type { NewRunRequest, RecordingLimitOptions, ScenarioRunRequest } from '../../api/contract.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import { buildAttemptScenario, buildSetupScenario } from '../../exercises/exercise-scenario.ts';
import { SOLUTION_SCRIPT_NAME } from '../../exercises/scripted-attempt.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
  describeIgnoredOptions,
  type ClusterSetup,
} from '../../scenarios/cluster-setup.ts';
import type { GivenLogs } from '../../scenarios/given-logs/given-logs.ts';
import { toLogsField } from '../../scenarios/language/given-logs-field.ts';
import { parseOrFindFlaw } from '../../scenarios/problems/schema-flaw.ts';
import { capitalize, pluralize } from '../../text/words.ts';
import { generateRandomSeed, createRunHeader } from '../../scenarios/header.ts';
import { findEngineObstacle } from '../../scenarios/planning/engine-obstacle.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { resolveProfileOptions } from '../../scenarios/options.ts';
import { readScenarioText, scenarioSchema, type Scenario } from '../../scenarios/scenario.ts';
import {
  adaptProgramToStage,
  adaptToSystem,
  findRunSystem,
  listOverruledSettings,
  readSystem,
} from '../../scenarios/system-setup.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import type { System } from '../../systems/system.ts';
import type { RunSystem } from '../../trace/model/coverage/run-system.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import { getProtocolName } from '../../trace/model/protocols/protocols.ts';
import type { LiveRunPlan } from './live-run.ts';
import { loadScenarioByName } from '../../scenarios/user-scenarios.ts';

/**
 * The plan for a live run, without the folder in which it is stored. The backend chooses the folder, not the
 * UI.
 */
export type RunPlan = Omit<LiveRunPlan, 'folder'> & {
  /** Sentences about what differs from the request, such as ignored options. Absent if nothing does. */
  readonly leftOut?: string;
};

/** Longer logs are not listed in the title of their run. */
const LISTED_CHARS_MAX = 40;

/** Converts a requested trace size limit to the plan's `limits` field. */
export function toTraceLimits({ traceBytesMax }: RecordingLimitOptions): Pick<RunPlan, 'limits'> {
  return traceBytesMax === undefined ? {} : { limits: { traceBytesMax } };
}

/**
 * Returns the sentences that tell the user how the cluster differs from what was requested.
 * @param requestedProfile The profile of the scenario or of the original run.
 */
export function describeSetup(setup: ClusterSetup, requestedProfile = setup.profile): string[] {
  const { system, profile } = setup;
  const ignored = describeIgnoredOptions(setup);
  return [
    ...(profile === requestedProfile || system.needsProgram === true
      ? []
      : [`${system.name} runs with the profile ${profile} instead of ${requestedProfile}.`]),
    ...(ignored === undefined ? [] : [`${ignored}.`]),
    ...(system.notes ?? []),
  ];
}

function toNotice(sentences: readonly string[]): Pick<RunPlan, 'leftOut'> {
  return sentences.length === 0 ? {} : { leftOut: sentences.join(' ') };
}

/** Like `findRunSystem`, with errors that say what to do in the window. */
export async function findSystemToRun(
  system: System,
  program: UserProgram | undefined,
): Promise<RunSystem | undefined> {
  if (system.needsProgram === true && program === undefined)
    throw new Error(
      `This run needs your own program, and no file can name one. Select the system “${system.name}”, and choose a program.`,
    );
  if (system.needsProgram !== true && program !== undefined)
    throw new Error(`${system.name} cannot run your own program.`);
  return findRunSystem(system, program);
}

/** Plans a run without a scenario. Rejects if the profile does not exist or the system cannot run. */
export async function planRun(wanted: NewRunRequest, program?: UserProgram): Promise<RunPlan> {
  const { nodes } = wanted;
  const system = readSystem(wanted.system);
  const profile = readProfile(wanted.profile, wanted.protocol);
  const { protocol } = profile;
  const requested = resolveProfileOptions(profile, {
    ...wanted.options,
    ...(wanted.rules && { rules: wanted.rules }),
  });
  const options = adaptToSystem(system, protocol, requested, nodes);
  const leftOut = [...profile.leftOut, ...listOverruledSettings(requested, options)];
  const installed = await findSystemToRun(system, program);
  const kind = installed
    ? `${program?.name ?? system.name} `
    : protocol === 'raft'
      ? ''
      : `${getProtocolName(protocol)} `;
  const timers = profile.name === system.profile ? '' : `, ${profile.title.toLowerCase()}`;
  const header = createRunHeader({
    title: wanted.title ?? `${nodes} ${kind}node${nodes === 1 ? '' : 's'}${timers}`,
    system: installed,
    program,
    protocol,
    profile: profile.name,
    options,
    nodes,
    // Programs that were written for Maelstrom may rely on a node named n0.
    firstNode: program && 'n0',
    seed: wanted.seed ?? generateRandomSeed(),
  });
  // With the system's own profile and no changes, the user asked for nothing that could be overruled.
  const isDefault = profile.name === system.profile && wanted.options === undefined;
  const setup = { system, protocol, profile: profile.name, options, leftOut: isDefault ? [] : leftOut };
  return { header, options, program, ...toNotice(describeSetup(setup)), ...toTraceLimits(wanted) };
}

/** Plans a bundled scenario or one of the user's. Rejects if it does not exist or cannot run. */
export async function planScenario(
  name: string,
  asked: ScenarioRunRequest = {},
  program?: UserProgram,
): Promise<RunPlan> {
  const { scenario, text } = loadScenarioByName(name);
  return planOf(scenario, asked, program, text);
}

/**
 * Plans a run of a user's scenario, given as text. `file` is used only in error messages, which give the line
 * and column.
 */
export async function planUserScenario(
  file: string,
  given: string,
  asked: ScenarioRunRequest = {},
  program?: UserProgram,
): Promise<RunPlan> {
  const { scenario, text } = readScenarioText(file, given);
  return planOf(scenario, asked, program, text, file);
}

/** Plans a run that builds the logs and then leaves the cluster to the user. */
export async function planGivenLogs(logs: GivenLogs, asked: RecordingLimitOptions): Promise<RunPlan> {
  const listed = logs.map((log) => log.join(',') || '–').join(' / ');
  const title =
    listed.length > LISTED_CHARS_MAX
      ? `Given logs of ${pluralize(logs.length, 'node')}`
      : `Given logs: ${listed}`;
  const file = { format: 'quorum-lab/scenario', version: 1, title, cluster: { logs: toLogsField(logs) } };
  const read = parseOrFindFlaw(scenarioSchema, file);
  if (read.flaw !== undefined) throw new Error(`${capitalize(read.flaw.message)}.`);
  return planOf({ ...read.data, steps: [] }, asked);
}

/** Plans the simulated run that the editor previews. */
export function planPreview(source: string, seed: number): RunPlan {
  const { scenario, text } = readScenarioText('scenario.yaml', source);
  return planScenarioRun(scenario, { text, seed });
}

/** Plans a run of an exercise. If `shown` is true, the app also demonstrates the solution. */
export async function planExercise(exercise: Exercise, shown: boolean): Promise<RunPlan> {
  // Check that the solution, which includes the setup, can run on this machine. If it cannot, the student
  // cannot solve the exercise either.
  const solved = buildAttemptScenario(exercise, SOLUTION_SCRIPT_NAME, exercise.solution);
  assertPlatformSupportsScenario(solved, undefined, readSystem(solved.cluster.system));
  if (!shown) return { ...(await planOf(buildSetupScenario(exercise))), exercise };
  const { header, ...plan } = await planOf(solved);
  return { ...plan, header: { ...header, title: `${exercise.title} (demonstration)` }, exercise };
}

/**
 * @param text The scenario's source, stored in the trace so that the run can be repeated.
 * @param file The name of the user's file, so that an error can give the line.
 */
async function planOf(
  scenario: Scenario,
  asked: ScenarioRunRequest = {},
  chosen?: UserProgram,
  text?: string,
  file?: string,
): Promise<RunPlan> {
  const program = adaptProgramToStage(chosen, scenario);
  const setup = resolveClusterSetup(scenario, { system: asked.system });
  const { system } = setup;
  const source = file === undefined || text === undefined ? undefined : { file, text };
  if (scenario.engines.includes('process')) assertPlatformSupportsScenario(scenario, source, system);
  else if (findEngineObstacle(scenario, system, 'simulation') === 'system')
    throw new Error(`“${scenario.title}” runs only in the simulation, so it cannot run on ${system.name}.`);
  const { stopAtFinding = false } = asked;
  const noFreezing = getAbilities({ systemAbilities: system.abilities })['stop-at-finding'];
  if (stopAtFinding && noFreezing !== undefined)
    throw new Error(`${system.name} cannot be frozen at the first violation, because ${noFreezing}.`);
  const installed = await findSystemToRun(system, program);
  const plan = planScenarioRun(scenario, {
    text,
    seed: generateRandomSeed(),
    setup,
    system: installed,
    program,
  });
  const notice = toNotice(describeSetup(setup, scenario.cluster.profile));
  return { ...plan, source: source?.text, stopAtFinding, ...notice, ...toTraceLimits(asked) };
}
