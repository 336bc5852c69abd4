/** Finds each student's first answers, and counts them for a class. */
import type { GradedRun } from './graded.ts';
import type { AnswerTally, FirstAnswer, StudentResultRow } from './results.ts';
import { findFirstAnswered, listFinalAnswers, listFinalQuestionIds, QUIZ_ID } from './understanding.ts';

/** @param attempts One student's own attempts at one exercise, oldest first. */
export function listFirstAnswers(attempts: readonly GradedRun[]): FirstAnswer[] {
  const ids = new Set(attempts.flatMap(({ questions }) => questions.map(({ id }) => id)));
  return [
    ...[...ids].flatMap((id) => findFirstGuess(attempts, id) ?? []),
    ...listFinalQuestionIds(attempts).flatMap((id) => findFirstFinalAnswer(attempts, id) ?? []),
  ];
}

/** Only the first attempt with an answer counts, because the student knows the outcome afterwards. */
function findFirstGuess(attempts: readonly GradedRun[], id: string): FirstAnswer | undefined {
  const all = attempts
    .flatMap((attempt) => attempt.questions.map((one, index) => ({ ...one, index, attempt })))
    .filter((one) => one.id === id);
  const first = all.find(({ answer }) => answer !== null);
  if (first === undefined || first.answer === null) return undefined;
  const { answer: choice, index, attempt } = first;
  const {
    ask = null,
    choices = [],
    right = null,
  } = attempt.wording?.questions.find((one) => one.id === id) ?? {};
  // The student may have started again before the cluster showed the outcome.
  const revealed = all.find((one) => one.attempt.drawn === attempt.drawn && one.truth !== null);
  const correctChoice = first.truth ?? revealed?.truth ?? right;
  const isCorrect = first.right ?? (correctChoice === null ? null : choice === correctChoice);
  return { kind: 'question', index, ask, choices, choice, isCorrect, correctChoice, runId: attempt.runId };
}

function findFirstFinalAnswer(attempts: readonly GradedRun[], id: string): FirstAnswer | undefined {
  const first = findFirstAnswered(attempts, id);
  const choice = first?.answers[0];
  if (first === undefined || choice === undefined) return undefined;
  const { wording, runId } = first.attempt;
  const text = id === QUIZ_ID ? wording?.quiz : wording?.questions.find((one) => one.id === id);
  const { ask = null, choices = [], right = null } = text ?? {};
  const found = attempts.flatMap(listFinalAnswers).find((one) => one.id === id && one.isCorrect);
  const correctChoice = found?.answers.at(-1) ?? right;
  const index = listFinalAnswers(first.attempt).findIndex((one) => one.id === id);
  return {
    kind: 'quiz',
    index,
    ask,
    choices,
    choice,
    isCorrect: choice === correctChoice,
    correctChoice,
    runId,
  };
}

export function getChoiceText({ choices }: FirstAnswer, number: number): string {
  return choices[number - 1] ?? `Choice ${number}`;
}

/** Returns the question as a line of text, such as `Final question: Who leads?`. */
export function formatQuestion({ kind, ask }: AnswerTally): string {
  return `${kind === 'quiz' ? 'Final question' : 'Question'}: ${ask ?? 'its text was not recorded.'}`;
}

/** Keeps one item per run and question, because several students can submit the same run. */
export function dropRepeatedRuns<Item extends { readonly runId: string; readonly index?: number }>(
  items: readonly Item[],
): Item[] {
  return [...new Map(items.map((item) => [`${item.runId} ${item.index}`, item])).values()];
}

/**
 * Returns the title of each exercise, by id, in the order of the students' pack. Exercises that share a title
 * are numbered in the order in which students first tried them.
 */
export function getExerciseTitles(rows: readonly StudentResultRow[]): Map<string, string> {
  const rank = ({ packPosition }: StudentResultRow): number => packPosition ?? Number.MAX_SAFE_INTEGER;
  const titles = new Map<string, string>();
  for (const { exercise, title } of rows.toSorted((a, b) => rank(a) - rank(b)))
    if (!titles.has(exercise) || title !== exercise) titles.set(exercise, title);
  // Run ids start with a timestamp, so this sorts by time.
  const tried = rows.toSorted((a, b) => (a.runId < b.runId ? -1 : 1));
  const firstRuns = [...Map.groupBy(tried, ({ exercise }) => exercise)].map(([id, [row]]) => ({
    id,
    runId: row?.runId ?? '',
  }));
  return new Map(
    [...titles].map(([id, title]) => {
      const revisions = firstRuns.filter((one) => titles.get(one.id) === title);
      const at = revisions.findIndex((one) => one.id === id);
      return [
        id,
        revisions.length === 1
          ? title
          : `${title} (revision ${at + 1}${describeStart(revisions[at]?.runId ?? '')})`,
      ];
    }),
  );
}

/** A run id is a UUID of version 7, which begins with the milliseconds since 1970. */
function describeStart(runId: string): string {
  const [, high, low] = /^([\da-f]{8})-([\da-f]{4})-7/.exec(runId) ?? [];
  return high === undefined
    ? ''
    : `, tried from ${new Date(Number.parseInt(high + low, 16)).toISOString().slice(0, 10)}`;
}

/** Counts the first answers to each question. Versions of a question whose text differs are counted separately. */
export function tallyAnswers(rows: readonly StudentResultRow[]): AnswerTally[] {
  return [...getExerciseTitles(rows)].flatMap(([exercise, title]) => {
    const questions = new Map<string, [FirstAnswer, ...FirstAnswer[]]>();
    for (const answer of rows.flatMap((row) => (row.exercise === exercise ? row.answers : []))) {
      const key = JSON.stringify([answer.kind, answer.index, answer.ask, answer.choices]);
      questions.set(key, [answer, ...(questions.get(key) ?? [])]);
    }
    return [...questions.values()].map((submitted): AnswerTally => {
      const [sample] = submitted;
      const answers = dropRepeatedRuns(submitted);
      const correct = new Set(submitted.flatMap(({ correctChoice }) => correctChoice ?? []));
      const judge = (number: number): boolean | null => {
        if (correct.size === 1) return correct.has(number);
        const wasRejected = answers.some(({ choice, isCorrect }) => choice === number && isCorrect === false);
        return correct.size === 0 && wasRejected ? false : null;
      };
      const numbers = new Set([
        ...sample.choices.map((_, at) => at + 1),
        ...answers.map(({ choice }) => choice),
      ]);
      const choices = [...numbers]
        .sort((a, b) => a - b)
        .map((number) => ({
          number,
          say: getChoiceText(sample, number),
          count: answers.filter(({ choice }) => choice === number).length,
          isCorrect: judge(number),
        }));
      return { exercise, title, kind: sample.kind, ask: sample.ask, answered: answers.length, choices };
    });
  });
}
