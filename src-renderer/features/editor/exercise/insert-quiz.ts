import type { TextEdit } from '../text-edit.ts';

export interface NewQuiz {
  ask: string;
  /** A choice whose `say` is empty is left out. */
  choices: { say: string; why: string }[];
  /** The index of the correct choice. */
  right: number;
}

/** Returns the edit that adds a final question to a valid exercise that has none. */
export function insertQuiz(text: string, { ask, choices, right }: NewQuiz): TextEdit {
  const filled = choices
    .map(({ say, why }, at) => ({
      say,
      ...(at === right && { right: true }),
      why: why || (at === right ? 'Well done.' : 'Think about what the cluster did.'),
    }))
    .filter(({ say }) => say !== '');
  const [start = '', indent = '', brace] = /^(?:(?:[ \t]*(?:#.*)?|---.*|%.*)\n)*( *)(\{)?/.exec(text) ?? [];
  if (brace !== undefined)
    return {
      from: start.length,
      to: start.length,
      insert: `"quiz": ${JSON.stringify({ ask, choices: filled })},`,
    };
  const lines = [
    '# The student answers this question after the last objective.',
    'quiz:',
    // A JSON string is also a YAML string, whatever it contains.
    `  ask: ${JSON.stringify(ask)}`,
    '  choices:',
    ...filled.flatMap((choice) =>
      Object.entries(choice).map(
        ([key, value], at) => `    ${at === 0 ? '-' : ' '} ${key}: ${JSON.stringify(value)}`,
      ),
    ),
  ];
  const end = /^\.\.\.(?:\s|$)/m.exec(text)?.index ?? text.length;
  return { from: end, to: end, insert: `\n${lines.map((line) => `${indent}${line}\n`).join('')}` };
}
