/** Lists the questions that the form offers, with their default values. */
import { createQuestion } from '../../src-main/experiments/questions/create-question.ts';
import {
  listQuestionEvents,
  listQuestionParameters,
  listQuestionWho,
} from '../../src-main/experiments/questions/question-options.ts';
import { QUESTION_MEASURES } from '../../src-main/experiments/questions/question.ts';

export const PAIRS = Object.keys(QUESTION_MEASURES).flatMap((measure) =>
  listQuestionParameters(measure).map((parameter) => [measure, parameter]),
);

/** Returns the questions of one pair with every "when" clause. */
export function listClauses(measure, parameter) {
  const events = parameter === 'event' ? [undefined] : listQuestionEvents({ measure, parameter });
  return events.flatMap((event) => {
    const hasWho = parameter !== 'who' && event !== 'nothing';
    return (hasWho ? listQuestionWho({ measure, parameter, event }) : [undefined]).map((who) =>
      createQuestion(measure, parameter, { who, event }),
    );
  });
}
