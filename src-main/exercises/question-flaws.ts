/** Checks that each question of an exercise has its own id, one place, and one way to find the correct choice. */
import type { FieldFlaw } from '../scenarios/problems/flaw.ts';
import type { ExerciseFields, Question } from './exercise-fields.ts';
import { QUIZ_ID } from './model/understanding.ts';
import { ONE_RIGHT_CHOICE } from './quiz.ts';

export function* findQuestionFlaws({ questions, quiz }: ExerciseFields): Generator<FieldFlaw> {
  for (const [at, question] of questions.entries()) {
    const { id, before, after, final } = question;
    if (id === QUIZ_ID && (quiz !== undefined || final === true))
      yield { path: ['questions'], message: `the id "${QUIZ_ID}" is reserved for the final question` };
    if (questions.findIndex((one) => one.id === id) < at)
      yield { path: ['questions', at, 'id'], message: `another question already has the id "${id}"` };
    if ([before, after, final].filter(Boolean).length > 1)
      yield {
        path: ['questions', at],
        message: 'a question can have only one of "before", "after" and "final"',
      };
    const message = describeChoicesFlaw(question);
    if (message !== undefined) yield { path: ['questions', at, 'choices'], message };
  }
}

function describeChoicesFlaw({ before, final, choices }: Question): string | undefined {
  const marked = choices.filter(({ right }) => right).length;
  if (choices.some(({ when }) => when !== undefined)) {
    if (final === true)
      return 'a final question needs "right: true" on its correct choice, in place of "when"';
    return marked > 0 ? 'the choices of one question can use "right" or "when", but not both' : undefined;
  }
  // A question without these fields may be a poll, which has no correct choice.
  const needsMark =
    before !== undefined || final === true || choices.some(({ right }) => right !== undefined);
  return needsMark && marked !== 1 ? ONE_RIGHT_CHOICE : undefined;
}
