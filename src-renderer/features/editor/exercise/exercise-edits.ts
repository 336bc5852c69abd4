/** The changes that the exercise page makes to words, hints and questions. The lab changes the steps. */
import type { YamlEdit, YamlPath } from '../../../../src-main/api/edit-yaml.ts';
import {
  collapseSpaces,
  type ExerciseWords,
  type QuestionWords,
  type StepWords,
  type TextField,
} from './read-exercise-words.ts';

export function setText({ path, isOptional }: TextField, typed: string): YamlEdit[] {
  const text = collapseSpaces(typed);
  return [{ path, value: text === '' && isOptional ? undefined : text }];
}

export function addHint({ path, hints }: StepWords): YamlEdit[] {
  return [{ path: [...path, 'hints', hints.length], value: '' }];
}

/** Adds an empty question at the end of the exercise. */
export function addQuestion({ questions }: ExerciseWords): YamlEdit[] {
  const ids = new Set(questions.map(({ id }) => id));
  let number = 1;
  while (ids.has(`question-${number}`)) number++;
  const choices = [{ say: '', right: true }, { say: '' }];
  return [
    {
      path: ['questions', countListed(questions)],
      value: { id: `question-${number}`, final: true, ask: '', choices },
    },
  ];
}

/** Moves a question before a step, or to the end. */
export function moveQuestion({ path }: QuestionWords, before: StepWords | undefined): YamlEdit[] {
  return [
    { path: [...path, 'before'], value: before?.id },
    { path: [...path, 'final'], value: before === undefined ? true : undefined },
  ];
}

export function removeQuestion({ questions }: ExerciseWords, { path }: QuestionWords): YamlEdit[] {
  return path[0] === 'quiz' ? [{ path, value: undefined }] : removeItem(path, countListed(questions));
}

export function addChoice({ path, choices }: QuestionWords): YamlEdit[] {
  return [{ path: [...path, 'choices', choices.length], value: { say: '' } }];
}

export function markRight({ choices }: QuestionWords, index: number): YamlEdit[] {
  return choices.map(({ path }, at) => ({ path: [...path, 'right'], value: at === index || undefined }));
}

/** Removes an item from a list of `length` items. The list goes with its last item. */
export function removeItem(path: YamlPath, length: number): YamlEdit[] {
  return [{ path: length === 1 ? path.slice(0, -1) : path, value: undefined }];
}

function countListed(questions: readonly QuestionWords[]): number {
  return questions.filter(({ path }) => path[0] === 'questions').length;
}
