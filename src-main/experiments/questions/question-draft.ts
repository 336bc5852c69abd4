/** What the user has entered in the form. An entry that does not fit the current question waits until it fits again. */
import { createQuestion, type QuestionChoices } from './create-question.ts';
import { getSharedSize } from './question-cases.ts';
import { listNamedValues } from './question-options.ts';
import { splitIds, type Question } from './question.ts';

/** It can be stored as JSON. Everything that it omits follows the defaults of the question. */
export interface QuestionDraft
  extends Pick<Question, 'measure' | 'parameter'>, Omit<QuestionChoices, 'values' | 'size'> {
  /** The typed values, by their parameter. Those of a fault's size are kept by its quantity, such as a length or a rate. */
  readonly values?: Readonly<Record<string, string>>;
  /** The typed sizes of a fault, by their quantity. */
  readonly sizes?: Readonly<Record<string, string>>;
}

export type QuestionEdit = QuestionChoices & Partial<Pick<Question, 'measure' | 'parameter'>>;

export function toQuestion({
  measure,
  parameter,
  values: typed,
  sizes,
  ...choices
}: QuestionDraft): Question {
  const create = (more: QuestionChoices): Question =>
    createQuestion(measure, parameter, { ...choices, ...more });
  const plain = create({});
  const wanted = typed?.[getValuesKey(plain)];
  const offered = listNamedValues(plain)?.map(({ id }) => id);
  const values = offered && splitIds(wanted ?? '').some((id) => !offered.includes(id)) ? undefined : wanted;
  return create({ values, size: sizes?.[getSizeKey(create({ values }))] });
}

export function editDraft(
  draft: QuestionDraft,
  { values, size, setup, ...fields }: QuestionEdit,
): QuestionDraft {
  const shown = toQuestion(draft);
  return {
    ...draft,
    // Another measure keeps the parameter that the form shows, and another event keeps the subject.
    parameter: shown.parameter,
    ...(fields.event && { who: shown.who }),
    ...fields,
    ...(setup && { setup: { ...draft.setup, ...setup } }),
    ...(values !== undefined && { values: { ...draft.values, [getValuesKey(shown)]: values } }),
    ...(size !== undefined && { sizes: { ...draft.sizes, [getSizeKey(shown)]: size } }),
  };
}

function getValuesKey(question: Question): string {
  return question.parameter === 'size' ? `size ${getSizeKey(question)}` : question.parameter;
}

function getSizeKey(question: Question): string {
  return getSharedSize(question)?.quantity ?? '';
}
