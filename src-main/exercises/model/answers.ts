/** Finds each student's first answers, and counts them for a class. */
import type { GradedRun } from './graded.ts';
import type { AnswerTally, FirstAnswer, StudentResultRow } from './results.ts';
import { findFirstAnsweredAttempt } from './understanding.ts';

/** @param attempts One student's own attempts at one exercise, oldest first. */
export function listFirstAnswers(attempts: readonly GradedRun[]): FirstAnswer[] {
  const answers: FirstAnswer[] = [];
  // Only the first attempt with an answer counts, because the student knows the outcome afterwards.
  const guessed = attempts.find(({ questions }) => questions.some(({ answer }) => answer !== null));
  if (guessed !== undefined)
    for (const { id, answer: choice, right, truth } of guessed.questions) {
      // The student may have started again before the cluster showed the outcome.
      const revealed = attempts
        .flatMap(({ drawn, questions }) => (drawn === guessed.drawn ? questions : []))
        .find((one) => one.id === id && one.truth !== null);
      const correctChoice = truth ?? revealed?.truth ?? null;
      const isCorrect = right ?? (correctChoice === null ? null : choice === correctChoice);
      const { ask = null, choices = [] } = guessed.wording?.questions.find((one) => one.id === id) ?? {};
      if (choice !== null)
        answers.push({
          kind: 'question',
          ask,
          choices,
          choice,
          isCorrect,
          correctChoice,
          runId: guessed.runId,
        });
    }
  const final = findFirstAnsweredAttempt(attempts);
  const choice = final?.quiz?.answers[0];
  if (final?.quiz && choice !== undefined) {
    const { ask = null, choices = [] } = final.wording?.quiz ?? {};
    const correctChoice = attempts.find(({ quiz }) => quiz?.isCorrect)?.quiz?.answers.at(-1) ?? null;
    const isCorrect = choice === correctChoice;
    answers.push({ kind: 'quiz', ask, choices, choice, isCorrect, correctChoice, runId: final.runId });
  }
  return answers;
}

export function getChoiceText({ choices }: FirstAnswer, number: number): string {
  return choices[number - 1] ?? `Choice ${number}`;
}

/** Returns the question as a line of text, such as `Final question: Who leads?`. */
export function formatQuestion({ kind, ask }: AnswerTally): string {
  return `${kind === 'quiz' ? 'Final question' : 'Question'}: ${ask ?? 'its text was not recorded.'}`;
}

/** Keeps one item per run, because several students can submit the same run. */
export function dropRepeatedRuns<Item extends { readonly runId: string }>(items: readonly Item[]): Item[] {
  return [...new Map(items.map((item) => [item.runId, item])).values()];
}

/** Returns the title of each exercise, by id. Exercises that share a title are told apart by their ids. */
export function getExerciseTitles(rows: readonly StudentResultRow[]): Map<string, string> {
  const titles = new Map<string, string>();
  for (const { exercise, title } of rows)
    if (!titles.has(exercise) || title !== exercise) titles.set(exercise, title);
  const all = [...titles.values()];
  return new Map(
    [...titles].map(([id, title]) => [
      id,
      all.indexOf(title) === all.lastIndexOf(title) ? title : `${title} (${id})`,
    ]),
  );
}

/** Counts the first answers to each question. Versions of a question whose text differs are counted separately. */
export function tallyAnswers(rows: readonly StudentResultRow[]): AnswerTally[] {
  return [...getExerciseTitles(rows)].flatMap(([exercise, title]) => {
    const questions = new Map<string, [FirstAnswer, ...FirstAnswer[]]>();
    for (const answer of rows.flatMap((row) => (row.exercise === exercise ? row.answers : []))) {
      const key = JSON.stringify([answer.kind, answer.ask, answer.choices]);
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
