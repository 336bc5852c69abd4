/** `quorum-lab exercise run|grade|check`: plays, grades and verifies exercises. */
import { existsSync } from 'node:fs';
import { explainUnavailableExercise } from '../exercises/availability.ts';
import { FileError } from '../scenarios/text-file.ts';
import { loadBuiltInExercise, readCourse, loadBuiltInCourse, type Course } from '../exercises/course.ts';
import type { Exercise } from '../exercises/exercise-fields.ts';
import {
  BONUS_SCRIPT_NAME,
  getBonusScript,
  listAttemptScripts,
  SOLUTION_SCRIPT_NAME,
  withQuizAnswers,
  type AttemptScript,
} from '../exercises/scripted-attempt.ts';
import { listFinalQuestions } from '../exercises/quiz.ts';
import { runAndRecordAttempt } from '../exercises/recorded-attempt.ts';
import { findUserExercise, listUserExercises, readUserExercise } from '../exercises/user-exercises.ts';
import {
  checkExercise,
  describePassedCheck,
  listCheckSeeds,
  type ExerciseVerification,
} from '../exercises/verify-exercise.ts';
import { generateRandomSeed } from '../scenarios/header.ts';
import type { ScenarioEngine } from '../scenarios/evaluate-scenario.ts';
import { gradeFiles, formatGrade, type GradeOutputOptions } from './exercise-grades.ts';
import { onInterrupt } from './interruptible.ts';
import { print, printJson, printProgress, UsageError, parseIntegerFlag, printError } from './output.ts';
import { chooseRunLocation } from '../lab/runs/run-location.ts';
import { suggestName } from '../text/nearest-name.ts';
import { parseEngineFlag } from './run/option-flag.ts';
import { VERDICT_LABELS } from './verdict-colours.ts';
import { assertTraceReplaceable } from './earlier-outputs.ts';

interface EngineFlags {
  engine: string;
  seed?: string;
  seeds: string;
  json?: true;
}

interface RunFlags extends EngineFlags {
  play: string;
  answer?: string;
  trace?: string;
  force?: true;
}

export function gradeAttempts(files: readonly string[], form: GradeOutputOptions): Promise<number> {
  if (form.each !== undefined && form.csv === undefined) throw new UsageError('--each requires --csv.');
  if (form.csv === '-' && form.json)
    throw new UsageError('--json and --csv - both write to standard output. Give --csv a file name.');
  const { exercises } = form.exercise === undefined ? loadBuiltInCourse() : open(form.exercise);
  const mine = listUserExercises().flatMap(({ exercise }) => exercise ?? []);
  return gradeFiles(files, [...exercises, ...mine], form);
}

function open(name: string): Pick<Course, 'exercises'> {
  const isName = /^[a-z0-9-]+$/.test(name) && !existsSync(name);
  if (!isName) return readCourse(name);
  const document = findUserExercise(name);
  return { exercises: [document === undefined ? loadBuiltInExercise(name) : readUserExercise(document)] };
}

/** Opens a single exercise. Throws if the name refers to a pack of several. */
function openOne(name: string): Exercise {
  const [exercise, ...others] = open(name).exercises;
  if (exercise !== undefined && others.length === 0) return exercise;
  throw new UsageError(`${name} is a pack of several exercises. Specify one of them.`);
}

function partOf(exercise: Exercise, wanted: string, engine: ScenarioEngine): AttemptScript {
  const parts = [
    ...listAttemptScripts(exercise, engine),
    ...[getBonusScript(exercise)].filter((part) => part !== undefined),
  ];
  const part = parts.find(({ name }) => name === wanted);
  if (part !== undefined) return part;
  throw new UsageError(
    `--play "${wanted}" is not valid for this exercise. Valid values: "${parts.map(({ name }) => name).join('", "')}".${suggestName(
      wanted,
      parts.map(({ name }) => name),
    )}`,
  );
}

function withAnswers(exercise: Exercise, part: AttemptScript, given: string | undefined): AttemptScript {
  if (given === undefined)
    return [SOLUTION_SCRIPT_NAME, BONUS_SCRIPT_NAME].includes(part.name)
      ? withQuizAnswers(exercise, part)
      : part;
  const count = Math.max(0, ...listFinalQuestions(exercise).map(({ choices }) => choices.length));
  if (count === 0) throw new UsageError('This exercise has no final question. Remove --answer.');
  const choices = given.split(',').map((one) => parseIntegerFlag('--answer', one.trim(), 1, count));
  return withQuizAnswers(exercise, part, choices);
}

export async function runExercise(name: string, flags: RunFlags): Promise<number> {
  const exercise = openOne(name);
  await assertTraceReplaceable(flags, [name]);
  const engine = parseEngineFlag(flags.engine);
  const part = withAnswers(exercise, partOf(exercise, flags.play, engine), flags.answer);
  const seed =
    flags.seed === undefined ? generateRandomSeed() : parseIntegerFlag('--seed', flags.seed, 0, 2 ** 48);
  const ended = new AbortController();
  const stopListening = onInterrupt(() => ended.abort());
  try {
    const trace = flags.trace === undefined ? {} : { trace: flags.trace };
    const place = (runId: string) => chooseRunLocation(trace, runId, engine);
    const played = await runAndRecordAttempt(exercise, part, { engine, seed, place, signal: ended.signal });
    if (played.failure !== null) printError(played.failure);
    if (flags.json) printJson<'exercise run'>(played);
    else {
      print(formatGrade(exercise.title, played), VERDICT_LABELS);
      printProgress(`Trace: ${played.trace}`);
    }
    return played.solved ? 0 : 1;
  } finally {
    stopListening();
  }
}

export async function checkExercises(name: string, flags: EngineFlags): Promise<number> {
  const { exercises } = name === 'all' ? loadBuiltInCourse() : open(name);
  const count = parseIntegerFlag('--seeds', flags.seeds, 1, 10_000);
  const seeds = listCheckSeeds(count);
  const engine = parseEngineFlag(flags.engine);
  const proofs: ExerciseVerification[] = [];
  const skipped: { id: string; reason: string }[] = [];
  for (const exercise of exercises) {
    const reason = await explainUnavailableExercise(exercise);
    if (reason === null) continue;
    // An exercise that the user asked for, alone or in a pack, must not pass unchecked.
    if (name !== 'all') throw new FileError(`${exercise.id}: ${reason}`);
    skipped.push({ id: exercise.id, reason });
    (flags.json ? printProgress : print)(`${exercise.id}: skipped. ${reason}`);
  }
  for (const exercise of exercises) {
    if (skipped.some(({ id }) => id === exercise.id)) continue;
    const proof = await checkExercise(exercise, seeds, engine);
    proofs.push(proof);
    if (!flags.json) print(formatProof(proof));
    else printProgress(`${proof.id}: ${proof.ok ? 'ok' : 'not ok'}`);
  }
  if (flags.json) printJson<'exercise check'>({ exercises: proofs, skipped });
  return proofs.every(({ ok }) => ok) ? 0 : 1;
}

function formatProof(proof: ExerciseVerification): string {
  const summary = proof.ok
    ? describePassedCheck(proof)
    : proof.problems.map((problem) => `\n  ${problem}`).join('');
  return `${proof.id}: ${summary}`;
}
