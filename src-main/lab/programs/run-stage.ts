/** Runs one stage on the user's program until it has a verdict. */
import type { UserProgram } from '../../node/node-messages.ts';
import { SEED_MAX } from '../../scenarios/header.ts';
import { loadEchoFallback, type BuiltInScenario } from '../../scenarios/scenario.ts';
import { readMistakes, type FindingEvidence } from './program-evidence.ts';
import { ATTEMPTS_MAX, repeatUntilFailure, runOnce, type TestOptions, type TestRun } from './run-test.ts';
import { judgeStageRun, type JudgedRun } from './stage-verdict.ts';

/** The last run of a stage. */
export type StageOutcome = JudgedRun & {
  /** The number of runs for `count`, including the last. */
  readonly runs: number;
  /** The attempts that the last run took. An inconclusive attempt is repeated. */
  readonly attempts: number;
  /** The attempts that were repeated, in all runs. */
  readonly repeatedAttempts: readonly { readonly seed: number; readonly reason: string | null }[];
  /** Set if the program did not answer `echo`, so that the stage sent reads instead. */
  readonly unansweredEcho?: { readonly firstFinding?: FindingEvidence | undefined };
};

export interface StageOptions extends Omit<TestOptions, 'observe'> {
  /** Receives a sentence when a wait is long, or the stage starts again. */
  readonly onActivity?: (activity: string) => void;
}

/** Keeps the seeds of repeated attempts apart from the consecutive seeds of the runs. */
const ATTEMPT_SEED_STEP = 100_000;
const LONG_WAIT_MS = 2_000;

/** Throws like `runTest`. */
export async function runStage(
  stage: BuiltInScenario,
  program: UserProgram,
  options: StageOptions,
): Promise<StageOutcome> {
  const { signal, onActivity = () => undefined } = options;
  const repeatedAttempts: StageOutcome['repeatedAttempts'][number][] = [];
  let source = stage;
  let unansweredEcho: StageOutcome['unansweredEcho'];

  const attempt = async (seed: number): Promise<JudgedRun> => {
    const run = await runWithProgress(source, program, seed, options);
    // Many programs exit on a request that they do not know, so one run cannot try both requests.
    if (source.scenario.stage?.workload !== 'echo' || !(await lacksEcho(run)))
      return judgeStageRun(source.scenario, run);
    onActivity('The program does not answer echo. That is allowed, so the stage sends it a read instead.');
    unansweredEcho = { firstFinding: run.firstFinding };
    source = loadEchoFallback();
    return attempt(seed);
  };

  const last = await repeatUntilFailure(async (firstSeed) => {
    for (let attempts = 1; ; attempts++) {
      const run = await attempt((firstSeed + (attempts - 1) * ATTEMPT_SEED_STEP) % (SEED_MAX + 1));
      if (run.verdict !== 'inconclusive' || attempts === ATTEMPTS_MAX || signal?.aborted === true)
        return { ...run, attempts };
      repeatedAttempts.push({ seed: run.seed, reason: run.reason });
      onActivity(`${run.reason} Starting attempt ${attempts + 1} of ${ATTEMPTS_MAX}.`);
    }
  }, options);
  return { ...last, repeatedAttempts, ...(unansweredEcho && { unansweredEcho }) };
}

async function runWithProgress(
  source: BuiltInScenario,
  program: UserProgram,
  seed: number,
  options: StageOptions,
): Promise<TestRun> {
  const reportIfLong = (activity: string): (() => void) => {
    const timer = setTimeout(() => options.onActivity?.(activity), LONG_WAIT_MS);
    return () => clearTimeout(timer);
  };
  const onStarted = reportIfLong('Waiting until every node has answered init.');
  const onWait = (awaited: string, msMax: number): (() => void) =>
    reportIfLong(`Waiting ${awaited} (at most ${msMax / 1000} s).`);
  return runOnce(source, program, seed, { ...options, observe: () => ({ onStarted, onWait }) }).finally(
    onStarted,
  );
}

/** True if the program met every `echo` with silence, an error or an exit. A wrong reply does not count. */
async function lacksEcho(run: TestRun): Promise<boolean> {
  if (run.disturbedBySleep) return false;
  if (run.ok || run.trace === null || run.interrupted || run.operations.acknowledged > 0) return false;
  return (await readMistakes(run.trace.file)).every((mistake) => mistake === 'exited');
}
