/** Prepares an exercise's questions for the window: shuffled, and without anything that reveals the answer. */
import type { ShownQuestion } from '../../api/exercise-types.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import type { GradedQuiz } from '../../exercises/model/graded.ts';
import { QUIZ_ID, shuffleChoices } from '../../exercises/quiz.ts';

/** Returns the question that the student answers before or during the exercise, if it has one. */
export function showQuestion({ id, questions: [asked] }: Exercise, seat: string): ShownQuestion | null {
  if (asked === undefined) return null;
  const choices = asked.choices.map(({ say }, at) => ({ number: at + 1, say, why: null }));
  return { id: asked.id, ask: asked.ask, choices: shuffleChoices(choices, `${seat}/${id}/${asked.id}`) };
}

/** Returns the final question, if there is one. Only the choices in `answers` have their explanation. */
export function showQuiz(
  { id, quiz }: Exercise,
  seat: string,
  answers: GradedQuiz['answers'],
): ShownQuestion | null {
  if (quiz === undefined) return null;
  const choices = quiz.choices.map(({ say, why }, at) => ({
    number: at + 1,
    say,
    why: answers.includes(at + 1) ? why : null,
  }));
  return { id: QUIZ_ID, ask: quiz.ask, choices: shuffleChoices(choices, `${seat}/${id}/${QUIZ_ID}`) };
}
