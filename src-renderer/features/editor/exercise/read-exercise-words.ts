/** Reads the words of an exercise file for its page. The file need not be valid, because a field can still be empty. */
import { parse } from 'yaml';
import type { YamlPath } from '../../../../src-main/api/edit-yaml.ts';
import { pluralizePlain } from '../../../../src-main/api/index.ts';

export interface TextField {
  readonly path: YamlPath;
  /** The field's name for screen readers and messages, such as `Choice 2 of question 1`. */
  readonly label: string;
  readonly text: string;
  readonly maxLength: number;
  readonly isOptional: boolean;
}

export interface StepWords {
  readonly id: string;
  readonly path: YamlPath;
  readonly text: TextField;
  readonly hints: readonly TextField[];
  readonly isBonus: boolean;
  /** The explanation of a bonus step. */
  readonly explain: TextField | undefined;
}

export interface QuestionWords {
  readonly id: string;
  readonly path: YamlPath;
  /** Such as `question 2`. The questions are numbered in the order of the page. */
  readonly name: string;
  /** The index of the step that follows the question, or {@link AT_END}. */
  readonly place: number;
  /** False if the file may depend on the question's place. */
  readonly isMovable: boolean;
  readonly ask: TextField;
  readonly choices: readonly { readonly path: YamlPath; readonly say: TextField; readonly why: TextField }[];
  /** The index of the choice that is marked as correct, or -1. */
  readonly right: number;
  /** True if conditions on the student's run decide which choice is correct. */
  readonly isDecidedByRun: boolean;
}

export interface ExerciseWords extends Readonly<
  Record<'title' | 'summary' | 'explain' | 'source' | 'goal', TextField>
> {
  /** The size of the cluster and the duration, such as `3 nodes, 5 min.` */
  readonly setting: string;
  readonly steps: readonly StepWords[];
  readonly questions: readonly QuestionWords[];
  readonly hints: readonly TextField[];
  readonly fields: readonly TextField[];
  /** The rest of the file, on which a check depends. A check holds for as long as this stays the same. */
  readonly checkKey: string;
}

export const AT_END = Number.MAX_SAFE_INTEGER;

/** Returns undefined if the text is not YAML or has no steps. */
export function readExerciseWords(text: string): ExerciseWords | undefined {
  const data = parseOrSkip(text);
  const fields: TextField[] = [];
  const get = (...path: YamlPath): unknown =>
    path.reduce((value: unknown, key) => (value as Record<string, unknown> | null)?.[key], data);
  const list = (...path: YamlPath): YamlPath[] => {
    const items = get(...path);
    return Array.isArray(items) ? items.map((_, at) => [...path, at]) : [];
  };
  const getText = (...path: YamlPath): string => {
    const value = get(...path) ?? '';
    return typeof value === 'object' ? '' : collapseSpaces(String(value));
  };
  const read = (path: YamlPath, label: string, options?: Partial<TextField>): TextField => {
    const field = { path, label, text: getText(...path), maxLength: 400, isOptional: false, ...options };
    fields.push(field);
    return field;
  };

  const steps = list('objectives').map((path, at): StepWords => {
    const isBonus = get(...path, 'bonus') === true;
    return {
      id: getText(...path, 'id'),
      path,
      text: read([...path, 'text'], `Step ${at + 1}`),
      hints: list(...path, 'hints').map((hint, number) => read(hint, `Hint ${number + 1} of step ${at + 1}`)),
      isBonus,
      explain: isBonus ? read([...path, 'explain'], `Explanation of step ${at + 1}`) : undefined,
    };
  });
  if (steps.length === 0) return undefined;

  function findPlace(path: YamlPath): number {
    if (path[0] === 'quiz' || get(...path, 'final') === true) return AT_END;
    const findStep = (field: string): number => steps.findIndex(({ id }) => id === get(...path, field));
    return Math.max(findStep('before'), findStep('after') + 1);
  }

  function readQuestion(path: YamlPath, index: number): QuestionWords {
    const name = `question ${index + 1}`;
    const choices = list(...path, 'choices');
    const isQuiz = path[0] === 'quiz';
    const right = choices.findIndex((choice) => get(...choice, 'right') === true);
    return {
      id: getText(...path, 'id'),
      path,
      name,
      place: findPlace(path),
      isMovable: !isQuiz && right >= 0 && get(...path, 'after') === undefined,
      ask: read([...path, 'ask'], `Question ${index + 1}`),
      choices: choices.map((choice, at) => ({
        path: choice,
        say: read([...choice, 'say'], `Choice ${at + 1} of ${name}`),
        why: read([...choice, 'why'], `Feedback on choice ${at + 1} of ${name}`, { isOptional: !isQuiz }),
      })),
      right,
      isDecidedByRun: choices.some((choice) => get(...choice, 'when') !== undefined),
    };
  }

  const nodes = get('setup', 'cluster', 'nodes');
  return {
    setting: `${typeof nodes === 'number' ? `${pluralizePlain(nodes, 'node')}, ` : ''}${getText('minutes')} min.`,
    title: read(['title'], 'Title', { maxLength: 80 }),
    summary: read(['summary'], 'Summary', { isOptional: true }),
    steps,
    questions: [...list('questions'), ...(get('quiz') === undefined ? [] : [['quiz']])]
      .sort((a, b) => findPlace(a) - findPlace(b))
      .map(readQuestion),
    hints: list('hints').map((hint, at) => read(hint, `Hint ${at + 1} for every step`)),
    explain: read(['explain'], 'Explanation', { maxLength: 4_000 }),
    source: read(['source'], 'Further reading'),
    goal: read(['goal'], 'Main point'),
    fields,
    checkKey: JSON.stringify({
      ...omit(data, ['title', 'summary', 'explain', 'source', 'goal', 'hints', 'quiz']),
      objectives: steps.map(({ path }) => omit(get(...path), ['text', 'hints', 'explain'])),
      questions: list('questions')
        .filter((path) => (get(...path, 'before') ?? get(...path, 'final')) === undefined)
        .map((path) => get(...path)),
    }),
  };
}

/** Returns a text as the student's page shows it. */
export function collapseSpaces(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}

function omit(fields: unknown, names: readonly string[]): object {
  return Object.fromEntries(Object.entries(fields ?? {}).filter(([name]) => !names.includes(name)));
}

function parseOrSkip(text: string): unknown {
  try {
    // JSON rejects a value that contains itself through an alias.
    return JSON.parse(JSON.stringify(parse(text, { logLevel: 'error' })));
  } catch {
    return undefined;
  }
}
