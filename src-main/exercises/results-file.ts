/**
 * The results file that a student submits. It contains every graded attempt, a random code that identifies
 * the student's computer (the seat code) and an optional name. It holds no other personal or machine data.
 */
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';
import { FileError } from '../scenarios/text-file.ts';
import { parseStoredJson } from '../trace/stored-json.ts';
import { readYaml } from '../scenarios/yaml-file.ts';
import type { Exercise } from './exercise-fields.ts';
import type { AttemptGrade } from './model/graded.ts';
import { submissionSchema, type StudentSubmission } from './model/results.ts';
import { getRightChoice, type ChoiceQuestion } from './quiz.ts';

const FORMAT = 'quorum-lab/exercise-results';

const resultsSchema = z.strictObject({
  format: z.literal(FORMAT, `a results file must start with "format": "${FORMAT}"`),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 results'),
  ...submissionSchema.shape,
});

/**
 * Parses a student's results file. `file` is used only in error messages. Throws a `FileError` with the line
 * and column.
 */
export function parseStudentResults(file: string, text: string): StudentSubmission {
  // The lab writes these files, so a syntax error is damage, and not a mistake that the teacher could correct.
  if (parseStoredJson(text) === undefined)
    throw new FileError(`${file} is incomplete or damaged. Ask the student to send it again.`);
  const { format: _, version: __, ...student } = readYaml(file, text, resultsSchema).value;
  return student;
}

function toText({ ask, choices }: Omit<ChoiceQuestion, 'id'>): { ask: string; choices: readonly string[] } {
  return { ask, choices: choices.map(({ say }) => say) };
}

/** Adds the text of the answered questions. The other questions, and which choice is correct, stay secret. */
export function withWording<Grade extends AttemptGrade>(
  graded: Grade,
  { title, questions, quiz }: Exercise,
): Grade {
  const answered = questions.filter(
    ({ id }) =>
      graded.questions.some((one) => one.id === id && one.answer !== null) ||
      graded.finals?.some((one) => one.id === id && one.answers.length > 0),
  );
  const wording = {
    title,
    questions: answered.map((question) => ({ id: question.id, ...toText(question) })),
    ...(quiz !== undefined && graded.quiz?.answers[0] !== undefined && { quiz: toText(quiz) }),
  };
  return { ...graded, wording };
}

/** Adds the text that results from earlier releases lack, for the exercises that are known here. */
export function fillMissingWording(
  student: StudentSubmission,
  known: readonly Exercise[],
): StudentSubmission {
  const attempts = student.attempts.map((attempt) => {
    const exercise = known.find(({ id }) => id === attempt.exercise);
    return attempt.wording !== undefined || exercise === undefined ? attempt : withWording(attempt, exercise);
  });
  return { ...student, attempts };
}

/** Prepares results for the teacher: adds missing text and the correct choices, for the exercises that are known here. */
export function withAnswerKey(student: StudentSubmission, known: readonly Exercise[]): StudentSubmission {
  const attempts = fillMissingWording(student, known).attempts.map((attempt) => {
    const exercise = known.find(({ id }) => id === attempt.exercise);
    if (exercise === undefined || attempt.wording === undefined) return attempt;
    const { title, questions, quiz } = attempt.wording;
    const wording = {
      title,
      questions: questions.map((text) =>
        markRight(
          text,
          exercise.questions.find(({ id }) => id === text.id),
        ),
      ),
      ...(quiz && { quiz: markRight(quiz, exercise.quiz) }),
    };
    return { ...attempt, wording };
  });
  return { ...student, attempts };
}

/** Adds the correct choice, unless the student saw another version of the question. */
function markRight<Text extends ReturnType<typeof toText>>(
  text: Text,
  question: Omit<ChoiceQuestion, 'id'> | undefined,
): Text {
  if (question === undefined || getRightChoice(question) === 0) return text;
  const isSame = isDeepStrictEqual(toText(question), { ask: text.ask, choices: text.choices });
  return isSame ? { ...text, right: getRightChoice(question) } : text;
}

export function serializeStudentResults({ lab, seat, name, attempts }: StudentSubmission): string {
  const head = JSON.stringify({ format: FORMAT, version: 1, lab, seat, name });
  return `${head.slice(0, -1)},"attempts":[\n${attempts.map((one) => JSON.stringify(one)).join(',\n')}\n]}\n`;
}
