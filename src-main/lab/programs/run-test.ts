/** Runs a scenario on the user's program, once or several times. */
import type { UserProgram } from '../../node/node-messages.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { describePastFailure } from '../../runtime/full-disk.ts';
import { assertPlatformSupportsScenario, resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { generateRandomSeed, SEED_MAX } from '../../scenarios/header.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { runScenario, type ProcessRunResult, type ScenarioRunOptions } from '../../scenarios/run-scenario.ts';
import type { BuiltInScenario } from '../../scenarios/scenario.ts';
import { adaptProgramToStage, findRunSystem } from '../../scenarios/system-setup.ts';
import { FileError } from '../../scenarios/text-file.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { chooseRunLocation } from '../runs/run-location.ts';
import { saveScenarioVerdict } from '../runs/scenario-verdict.ts';
import {
  readCauses,
  readFailureEvidence,
  readFindingEvidence,
  type FailureEvidence,
  type FindingEvidence,
} from './program-evidence.ts';

export interface TestOptions {
  /** The number of runs that must pass. Defaults to 1. */
  readonly count?: number | undefined;
  /** The seed of the first run. Later runs use the following numbers. Random by default. */
  readonly seed?: number | undefined;
  /** The file for the trace of the last run. By default, every run is saved in the data folder. */
  readonly trace?: string | undefined;
  /** Stops the current run gracefully. Its result is then `interrupted`. */
  readonly signal?: AbortSignal | undefined;
  /** Called before each run, and returns the listeners for that run. */
  readonly observe?: (header: RunHeader) => RunListeners;
  /** Called after each run that has a trace. */
  readonly onRunEnd?: (result: ScenarioResult) => void | Promise<void>;
}

type RunListeners = Pick<ScenarioRunOptions, 'onStarted' | 'onState' | 'onClosing' | 'onStopping' | 'onWait'>;

/** The result of a run that has no trace, usually because the program did not start. */
interface AbortedRun extends Pick<ScenarioResult, 'findings' | 'rules' | 'notices' | 'seed'> {
  ok: false;
  failure: string;
  trace: null;
}

/** The result of one run. */
export type TestRun = (ProcessRunResult | AbortedRun) & {
  /** The first violation, if there is one. */
  firstFinding?: FindingEvidence;
  /** The nodes at the time of the failure. Set if the run failed without a `firstFinding`. */
  atFailure?: FailureEvidence;
  /** The mistakes that the messages show, if the program stopped making progress. Absent if they show none. */
  causes?: string[];
  /** Set if the run did not pass, and a sleep of the machine may be the reason. */
  disturbedBySleep?: true;
};

/** The result of the last run, which is the one that failed if any did. `runs` includes it. */
export type TestResult = TestRun & {
  /** The number of runs. */
  runs: number;
  /** The number of attempts that were repeated because the machine slept. Absent if there were none. */
  repeatsAfterSleep?: number;
};

/** The limit on the attempts at one run. An inconclusive attempt is repeated. */
export const ATTEMPTS_MAX = 3;
const SLEEP_FAILURE = 'The machine slept during the run, so the result says nothing about the program.';
/** The program can react to a sleep before the lab has recorded it. */
const SLEEP_MARGIN_MS = 1_000;

/**
 * A stage continues this long after its first finding. A rule may need later messages to prove the cause of a
 * symptom that another rule has already reported.
 */
const AFTER_FINDING_MS = 1_000;

/**
 * Repeats the scenario with consecutive seeds until it fails. Throws only {@link FileError}, if the scenario cannot
 * run on this machine or its trace cannot be written.
 */
export async function runTest(
  source: BuiltInScenario,
  program: UserProgram,
  options: TestOptions = {},
): Promise<TestResult> {
  let repeatsAfterSleep = 0;
  const last = await repeatUntilFailure(async (seed) => {
    for (let attempts = 1; ; attempts++) {
      const run = await runOnce(source, program, seed, options);
      if (!run.disturbedBySleep || attempts === ATTEMPTS_MAX || options.signal?.aborted === true) return run;
      repeatsAfterSleep++;
    }
  }, options);
  return { ...last, ...(repeatsAfterSleep > 0 && { repeatsAfterSleep }) };
}

/** Calls `run` with consecutive seeds, and returns its last result with the number of calls. */
export async function repeatUntilFailure<Run extends { readonly ok: boolean }>(
  run: (seed: number) => Promise<Run>,
  { count = 1, seed = generateRandomSeed() }: Pick<TestOptions, 'count' | 'seed'>,
): Promise<Run & { runs: number }> {
  for (let runs = 1; ; runs++) {
    const result = await run((seed + runs - 1) % (SEED_MAX + 1));
    if (!result.ok || runs >= count) return { ...result, runs };
  }
}

/** Runs the scenario once. Throws like {@link runTest}. */
export async function runOnce(
  source: BuiltInScenario,
  program: UserProgram,
  seed: number,
  options: TestOptions,
): Promise<TestRun> {
  let result: ProcessRunResult;
  try {
    result = await recordAndEvaluate(source, program, seed, options);
  } catch (error) {
    if (error instanceof FileError) throw error;
    return {
      ok: false,
      failure: getErrorMessage(error),
      seed,
      findings: [],
      rules: [],
      notices: [],
      trace: null,
    };
  }
  await options.onRunEnd?.(result);
  if (result.ok) return result;
  return maySleepExplain(result)
    ? { ...result, failure: SLEEP_FAILURE, blame: 'setup', disturbedBySleep: true }
    : addEvidence(result);
}

/**
 * True if a run had no finding before the machine slept. The lab cannot stop the program's own clock, so all of the
 * program's timers may have expired at once.
 */
function maySleepExplain({ sleeps: [first] = [], findings, interrupted }: ScenarioResult): boolean {
  return (
    first !== undefined && !interrupted && findings.every(({ atMs }) => atMs > first.atMs - SLEEP_MARGIN_MS)
  );
}

/**
 * Returns the first finding, unless it only says that no operation succeeded. That is a consequence of a failed step,
 * which explains more.
 */
function getDecisiveFinding({
  findings,
  failure,
  operations,
}: ScenarioResult): ScenarioResult['findings'][number] | undefined {
  const isConsequence =
    failure !== null &&
    findings.length === 1 &&
    findings[0]?.rule === 'well-behaved' &&
    operations.invoked > 0 &&
    operations.acknowledged === 0;
  return isConsequence ? undefined : findings[0];
}

async function addEvidence(result: ProcessRunResult): Promise<TestRun> {
  const { failure, expectations, interrupted, trace } = result;
  const first = getDecisiveFinding(result);
  const needsNodes = !interrupted && first === undefined;
  const unmetMs = failure === null ? expectations.find(({ met }) => !met)?.atMs : undefined;
  // The findings of the other rules name their mistake.
  const needsCauses = needsNodes || first?.rule === 'well-behaved';
  const [firstFinding, atFailure, causes] = await Promise.all([
    first && readFindingEvidence(trace.file, first),
    needsNodes ? readFailureEvidence(trace.file, unmetMs) : undefined,
    needsCauses ? readCauses(trace.file, first?.atMs ?? unmetMs) : [],
  ]);
  return {
    ...result,
    ...(firstFinding && { firstFinding }),
    ...(atFailure && { atFailure }),
    ...(causes.length > 0 && { causes }),
  };
}

async function recordAndEvaluate(
  { name, scenario, text }: BuiltInScenario,
  named: UserProgram,
  seed: number,
  { trace, signal, observe }: TestOptions,
): Promise<ProcessRunResult> {
  const program = adaptProgramToStage(named, scenario);
  const setup = resolveClusterSetup(scenario, { system: 'program' });
  assertPlatformSupportsScenario(scenario, { file: name, text }, setup.system);
  const system = await findRunSystem(setup.system, program);
  const plan = planScenarioRun(scenario, { text, seed, setup, system, program });
  const { header } = plan;
  const place = chooseRunLocation(trace === undefined ? {} : { trace }, header.runId);
  const listeners = observe?.(header);
  let failure: string | undefined;
  try {
    const result = await runScenario({
      ...plan,
      folder: place.folder,
      traceFile: place.traceFile,
      ...(signal && { signal }),
      ...listeners,
      endAfterFindingMs: scenario.stage && AFTER_FINDING_MS,
      onStarted: (cluster) => {
        place.started();
        listeners?.onStarted?.(cluster);
      },
    });
    if (trace === undefined) saveScenarioVerdict(place.folder, result);
    return result;
  } catch (error) {
    failure = describePastFailure(error);
    throw error;
  } finally {
    place.cleanUp(failure);
  }
}
