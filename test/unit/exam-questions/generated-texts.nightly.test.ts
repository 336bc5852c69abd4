/** Tests that an exam text is read whole, or not judged. */
import { expect, it } from 'vitest';
import { ask } from './ask.ts';
import { writePaxosText } from './generated-paxos-texts.ts';
import { writeRaftText } from './generated-raft-texts.ts';
import { createDice } from './generated-texts.ts';
import { enumerateClusters } from './raft-roles-model.ts';

const listStates = enumerateClusters();
const texts = Array.from({ length: 1_000 }, (_, at) =>
  at % 2 ? writePaxosText(at + 1) : writeRaftText(at + 1, listStates),
);

/** True if the message quotes a part of the text. */
function quotesText(problem: string, text: string): boolean {
  const toLetters = (some: string) => some.replaceAll(/[^\p{L}\d]/gu, '');
  const [, quoted = ''] = /“(.*?)”/.exec(problem) ?? [];
  return toLetters(quoted) !== '' && toLetters(text).includes(toLetters(quoted));
}

it('gives each of 1,000 texts the verdict of its state, or quotes what it does not understand', () => {
  const results = texts.map((one) => ({ ...one, answer: ask(one.tab, one.text) }));
  const wrong = results.filter(({ answer, isRight, text }) =>
    answer.problem === undefined ? !isRight(answer) : !quotesText(answer.problem, text),
  );
  expect(wrong.map(({ text, answer }) => ({ text, answer }))).toEqual([]);
  expect(results.filter(({ answer }) => answer.title).length).toBeGreaterThanOrEqual(900);
  const counts = [...Map.groupBy(results, ({ tab, kind }) => `${tab}, ${kind}`)].map(
    ([kind, some]) => `${kind}: ${some.filter(({ answer }) => answer.title).length} of ${some.length} judged`,
  );
  expect(counts.sort()).toMatchInlineSnapshot(`
    [
      "paxos, foreign remark: 0 of 31 judged",
      "paxos, partial: 127 of 127 judged",
      "paxos, states: 230 of 230 judged",
      "paxos, steps: 112 of 112 judged",
      "raft, foreign remark: 0 of 27 judged",
      "raft, last entries: 71 of 71 judged",
      "raft, logs: 158 of 158 judged",
      "raft, roles: 166 of 166 judged",
      "raft, unknown logs: 77 of 78 judged",
    ]
  `);
});

it('never drops an unknown word, wherever it is inserted', () => {
  const { pick } = createDice(1);
  const dropped = texts.flatMap(({ tab, text }) =>
    Array.from({ length: 2 }, () => {
      const { index } = pick([...text.matchAll(/^|\s|$/gm)]);
      const changed = `${text.slice(0, index)}${pick([' zork ', ' (zork) ', '\nzork\n', ' # zork\n', ', zork '])}${text.slice(index)}`;
      const answer = ask(tab, changed);
      // The word can also become a name or a value, which the answer shows.
      return answer.problem === undefined && !JSON.stringify(answer).includes('zork') ? changed : [];
    }).flat(),
  );
  expect(dropped).toEqual([]);
});
