/** Prepares an exercise's questions for the window: shuffled, and without anything that reveals the answer. */
import type { FinalQuestion, ShownQuestion, StepQuestion } from '../../api/exercise-types.ts';
import type { Exercise } from '../../exercises/exercise-fields.ts';
import type { AttemptGrade, GradedRun } from '../../exercises/model/graded.ts';
import { findFirstAnswered, listFinalAnswers } from '../../exercises/model/understanding.ts';
import { placeQuestions } from '../../exercises/questions.ts';
import {
  getRightChoice,
  listFinalQuestions,
  shuffleChoices,
  type ChoiceQuestion,
} from '../../exercises/quiz.ts';

/** Only the choices whose numbers are in `explained` keep their explanation. */
export function showQuestion(
  exercise: Exercise,
  { id, ask, choices }: ChoiceQuestion,
  seat: string,
  explained: readonly (number | null)[],
): ShownQuestion {
  const shown = choices.map(({ say, why = null }, at) => ({
    number: at + 1,
    say,
    why: explained.includes(at + 1) ? why : null,
  }));
  return { id, ask, choices: shuffleChoices(shown, `${seat}/${exercise.id}/${id}`) };
}

export function showStepQuestions(exercise: Exercise, seat: string, graded: AttemptGrade): StepQuestion[] {
  const met = [...graded.objectives, ...graded.bonus].filter(({ verdict }) => verdict === 'met').length;
  return placeQuestions(exercise).flatMap((question) => {
    const given = graded.questions.find(({ id }) => id === question.id);
    if (given === undefined || met < question.askedAt) return [];
    const { answer, latest = answer, truth } = given;
    const isPrediction = question.after === undefined;
    // The conditions of a repeated question may never hold, so it must not hide the explanation.
    if (graded.solved && given.isOpen && !isPrediction && getRightChoice(question) === 0) return [];
    const hasOutcome = met >= question.revealedAt && answer !== null && truth !== null;
    const tried = isPrediction ? [] : [latest];
    return {
      ...given,
      ...showQuestion(exercise, question, seat, hasOutcome ? [answer, truth] : tried),
      isPrediction,
      isBonus: question.revealedAt > graded.objectives.length,
      stepsBefore: question.askedAt,
      stepsSinceOutcome: hasOutcome ? met - question.revealedAt : null,
    };
  });
}

/** @param attempts All of the student's attempts at the exercise. */
export function showFinalQuestions(
  exercise: Exercise,
  seat: string,
  run: GradedRun,
  attempts: readonly GradedRun[],
): FinalQuestion[] {
  return listFinalQuestions(exercise).flatMap((question) => {
    const given = listFinalAnswers(run).find(({ id }) => id === question.id);
    if (given === undefined) return [];
    const first = findFirstAnswered(attempts, question.id)?.attempt ?? run;
    return {
      ...given,
      ...showQuestion(exercise, question, seat, given.answers),
      isPractice: first.runId !== run.runId,
    };
  });
}
