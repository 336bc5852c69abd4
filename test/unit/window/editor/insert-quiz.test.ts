import { expect, it } from 'vitest';
import { parse } from 'yaml';
import { quizSchema } from '../../../../src-main/exercises/quiz.ts';
import { insertQuiz } from '../../../../src-renderer/features/editor/exercise/insert-quiz.ts';

it.each(['title: A', '# Mine\n\n  title: A\n', '---\ntitle: >-\n  A\n...\n', '{ "title": "A" }'])(
  'A question with any text can be added to %j',
  (text) => {
    const ask = 'Who: "n1" # or \\n2?';
    const choices = ['3', '', '- no'].map((say) => ({ say, why: '' }));
    const { from, to, insert } = insertQuiz(text, { ask, choices, right: 2 });
    const { title, quiz } = parse(text.slice(0, from) + insert + text.slice(to)) as Record<string, unknown>;
    expect(title).toBe('A');
    expect(quizSchema.parse(quiz)).toMatchObject({
      ask,
      choices: [
        { say: '3', right: false },
        { say: '- no', right: true },
      ],
    });
  },
);
