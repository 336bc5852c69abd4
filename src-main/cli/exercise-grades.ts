/**
 * `quorum-lab exercise grade`: grades attempts from their traces and from the results files that students
 * submit.
 */
import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';
import type { Exercise } from '../exercises/exercise-fields.ts';
import { findExerciseId, gradeTrace } from '../exercises/graded-trace.ts';
import type { AttemptGrade, GradedObjective, GradedRun } from '../exercises/model/graded.ts';
import {
  buildStudentResultRows,
  formatResultsAsCsv,
  findSubmissionWarnings,
} from '../exercises/model/result-rows.ts';
import type { AnswerTally, StudentSubmission } from '../exercises/model/results.ts';
import { formatQuestion, tallyAnswers } from '../exercises/model/answers.ts';
import {
  countFinalAnswers,
  isRightAtFirst,
  listFinalAnswers,
  toFinalFields,
} from '../exercises/model/understanding.ts';
import { hashRevision } from '../exercises/identity/identify-exercise.ts';
import { findTracedExercise, withCurrentIds } from '../exercises/identity/stored-ids.ts';
import {
  fillMissingWording,
  parseStudentResults,
  withAnswerKey,
  withWording,
} from '../exercises/results-file.ts';
import { readText, JSON_CHARS_MAX } from '../scenarios/text-file.ts';
import { getAppVersion } from '../runtime/version.ts';
import { saveFinishedText } from '../runtime/finished-work.ts';
import { toTerminalSafeCsv } from '../text/csv.ts';
import { isTraceName } from '../formats/model/exchange-formats.ts';
import { readDeclaredFormat } from '../text/file-formats.ts';
import { formatTimestamp } from '../text/time-format.ts';
import type { TraceQueryFunction } from '../trace/model/queries/query-function.ts';
import { escapeToOneLine, print, printJson, printProgress, UsageError, printWarning } from './output.ts';
import { withTraceReader } from './traces/trace-file.ts';
import { MISSING_EVENTS_NOTE } from '../trace/model/missing-events.ts';
import type { UngradedTrace } from './json/exercise-json.ts';
import { assertReplaceable } from '../formats/files/assert-replaceable.ts';
import { EARLIER_GRADES, formatGradesFile } from './grades-file.ts';

export interface GradeOutputOptions {
  /** The CSV output file, or `-` for standard output. */
  readonly csv?: string;
  readonly each?: 'exercise' | 'objective';
  /** The exercise file, which the CSV must not replace. */
  readonly exercise?: string;
  readonly force?: true;
  readonly json?: true;
}

interface Found extends GradedRun {
  readonly file: string;
}

/** Grades the given files and folders. Returns exit code 0 if every attempt solved its exercise. */
export async function gradeFiles(
  given: readonly string[],
  known: readonly Exercise[],
  { csv, each, exercise, force, json }: GradeOutputOptions,
): Promise<number> {
  if (csv !== undefined && csv !== '-')
    assertReplaceable({
      file: csv,
      inputs: [...given.flatMap(filesIn), exercise],
      force,
      earlier: EARLIER_GRADES,
    });
  const traces: Found[] = [];
  const ungraded: UngradedTrace[] = [];
  const submitted: { readonly file: string; readonly student: StudentSubmission }[] = [];
  for (const one of given)
    for (const file of filesIn(one)) {
      const found = await readOne(file, known).catch((error: Error) => {
        if (file === one) throw error;
        return error.message;
      });
      // A folder may contain unrelated files, and one bad file should not stop the others from being graded.
      if (typeof found !== 'string') {
        if ('seat' in found) submitted.push({ file, student: found });
        else if ('isMissingEvents' in found) ungraded.push(found);
        else traces.push(found);
      } else if (file === one) throw new UsageError(found);
      else printWarning(found);
    }
  for (const { file } of ungraded) printWarning(`${file} was not graded. ${MISSING_EVENTS_NOTE}`);
  const students = withTraces(
    submitted.map(({ student }) => student),
    traces,
  );
  for (const sentence of findSubmissionWarnings(students)) printWarning(sentence);
  const results = students.flatMap(({ seat, name, attempts }) =>
    attempts.map((attempt) => ({ seat, name, ...attempt })),
  );
  const revisions = [...new Set(results.map(({ exercise }) => exercise))].flatMap(
    (id) => findRevision(known, id) ?? [],
  );
  const rows = buildStudentResultRows(students.map((one) => withAnswerKey(one, [...known, ...revisions])));
  const answers = tallyAnswers(rows);
  const table = csv === undefined ? '' : formatResultsAsCsv(rows, each);
  if (csv === '-') process.stdout.write(toTerminalSafeCsv(table));
  else if (csv !== undefined) {
    saveFinishedText(path.resolve(csv), formatGradesFile(table));
    printProgress(`Wrote the table to ${csv}`);
  }
  if (csv !== undefined)
    for (const { file } of traces.filter(({ played }) => played !== null))
      printWarning(`A script played ${escapeToOneLine(file)}, so the table does not count it as solved.`);
  if (json) printJson<'exercise grade'>({ results, answers, ...(ungraded.length > 0 && { ungraded }) });
  else if (csv === undefined) {
    for (const trace of traces) {
      print(formatGrade(trace.file, trace));
      if (trace.played !== null)
        print('  A script played this run, so it does not count in a student’s results.');
    }
    for (const { file, student } of submitted)
      print(
        `${file}: seat ${student.seat}${student.name && `, ${student.name}`}: ${formatSolvedCount(student)}`,
      );
    if (submitted.length > 0) for (const tally of answers) print(formatTally(tally));
  }
  return ungraded.length === 0 && results.length > 0 && results.every(({ solved }) => solved) ? 0 : 1;
}

/**
 * Merges graded traces into the results that students submitted. The grade from a trace overrides the
 * submitted one. Traces that match no submission are grouped under one anonymous student.
 */
function withTraces(submitted: readonly StudentSubmission[], traces: readonly Found[]): StudentSubmission[] {
  const regraded = new Map(traces.map(({ file: _, ...graded }) => [graded.runId, graded]));
  const students = submitted.map((student) => ({
    ...student,
    attempts: student.attempts.map((attempt) => mergeGrades(attempt, regraded.get(attempt.runId))),
  }));
  for (const { attempts } of students) for (const { runId } of attempts) regraded.delete(runId);
  if (regraded.size === 0) return students;
  return [...students, { lab: getAppVersion(), seat: '', name: '', attempts: [...regraded.values()] }];
}

/** An answer to a final question that was given after the run had stopped is only in the submitted grade. */
function mergeGrades(submitted: GradedRun, traced: GradedRun | undefined): GradedRun {
  if (traced === undefined) return submitted;
  const { packPosition, wording } = submitted;
  const graded = { ...traced, ...(packPosition !== undefined && { packPosition }) };
  const given = listFinalAnswers(submitted);
  const all = listFinalAnswers(traced).map((one) =>
    one.answers.length > 0 ? one : (given.find(({ id }) => id === one.id) ?? one),
  );
  const fields = toFinalFields(all);
  if (!traced.solved || countFinalAnswers(fields) === countFinalAnswers(traced)) return graded;
  return { ...graded, ...fields, understood: submitted.understood && all.every(isRightAtFirst), wording };
}

function formatTally(tally: AnswerTally): string {
  const choices = tally.choices.map(
    ({ count, say, isCorrect }) =>
      `${String(count).padStart(5)} of ${tally.answered}  ${say}${isCorrect ? ' (correct)' : ''}`,
  );
  return ['', tally.title, `  ${formatQuestion(tally)}`, ...choices].join('\n');
}

function formatSolvedCount(student: StudentSubmission): string {
  const { attempts } = student;
  const withQuiz = buildStudentResultRows([student]).filter((row) => row.hasQuiz);
  const understood =
    withQuiz.length === 0 ? '' : `, understood ${withQuiz.filter((row) => row.understood).length}`;
  const solved = new Set(
    attempts.flatMap((one) => (one.solved && one.played === null ? [one.exercise] : [])),
  );
  const begun = new Set(attempts.map(({ exercise }) => exercise));
  return `solved ${solved.size} of the ${begun.size} exercises started${understood}`;
}

function filesIn(given: string): string[] {
  const found = statSync(given, { throwIfNoEntry: false });
  if (found === undefined) throw new UsageError(`${given} does not exist.`);
  if (!found.isDirectory()) return [given];
  const files = readdirSync(given, { recursive: true, encoding: 'utf8' }).filter(
    (file) => isTraceName(file) || /\.json$/i.test(file),
  );
  if (files.length === 0)
    throw new UsageError(`${given} contains no traces (.qlab) or results files (.json).`);
  return files.sort().map((file) => path.join(given, file));
}

/**
 * Reads a trace or a results file. If it is not an attempt at an exercise, returns a sentence that explains
 * why.
 */
async function readOne(
  file: string,
  known: readonly Exercise[],
): Promise<Found | UngradedTrace | StudentSubmission | string> {
  if (!/\.json$/i.test(file)) return gradeFile(file, known);
  const text = readText(file, JSON_CHARS_MAX);
  return readDeclaredFormat(text)?.startsWith('quorum-lab/') === true
    ? fillMissingWording(withCurrentIds(parseStudentResults(file, text), known), known)
    : `${file} is not a results file. Students save their results in the Exercises view.`;
}

function gradeFile(file: string, known: readonly Exercise[]): Promise<Found | UngradedTrace | string> {
  return withTraceReader(file, async (reader) => {
    const ask: TraceQueryFunction = (query, params) => reader.query(query, params);
    const { runId, isMissingEvents } = await ask('info', {});
    if (isMissingEvents) return { file, isMissingEvents };
    const id = await findExerciseId(ask);
    if (id === undefined) return `${file} is not an exercise attempt: no exercise was started in this run.`;
    const exercise = findTracedExercise(known, id) ?? findRevision(known, id);
    if (exercise === undefined)
      return `${file} is an attempt at "${id}", which is not a built-in exercise. Specify its file with --exercise.`;
    if (exercise.problem !== undefined) return `${file} was not graded. ${exercise.problem}`;
    return { file, runId, ...withWording(await gradeTrace(exercise, ask), exercise) };
  });
}

/** Finds the built-in exercise of which a teacher's copy changed only such texts as the hints. */
function findRevision(known: readonly Exercise[], id: string): Exercise | undefined {
  const found = known.find((one) => id.endsWith(`-${hashRevision(one)}`));
  return found && { ...found, id };
}

const MARKS: Readonly<Record<GradedObjective['verdict'], string>> = {
  met: 'met',
  'not-yet': 'not yet',
  failed: 'failed',
};

export function formatGrade(title: string, graded: AttemptGrade): string {
  const { solved, objectives, bonus, understood } = graded;
  const finals = listFinalAnswers(graded).length;
  const formatObjective = ({ verdict, text, reason, atNs }: GradedObjective): string => {
    const when = atNs === null ? '' : ` at ${formatTimestamp(atNs, 3)}`;
    return `${MARKS[verdict]}${when}: ${text}${verdict === 'met' ? '' : `\n    ${reason}`}`;
  };
  return [
    `${title}: ${solved ? 'solved' : 'not solved'}`,
    ...objectives.map((one) => `  ${formatObjective(one)}`),
    ...bonus.map((one) => `  bonus, ${formatObjective(one)}`),
    ...(finals === 0
      ? []
      : [
          `  ${finals === 1 ? 'final question' : `${finals} final questions`}: ${understood ? 'understood' : 'not understood'}, attempts: ${countFinalAnswers(graded)}`,
        ]),
  ].join('\n');
}
