import { readdirSync, readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseExercise } from '../../../../src-main/exercises/exercise.ts';
import {
  AT_END,
  readExerciseWords,
} from '../../../../src-renderer/features/editor/exercise/read-exercise-words.ts';
import { Random } from '../../../twins/random.ts';
import { editPageRandomly } from '../../exercises/draft/random-page-edits.ts';

const readResource = (file) => readFileSync(`resources/${file}`, 'utf8').replaceAll('\r', '');
const FILES = readdirSync('resources/exercises').filter((file) => file.endsWith('.yaml'));

it.each(FILES)('%s stays valid after edits on the page, and keeps its comments and its setup', (file) => {
  const text = readResource(`exercises/${file}`);
  const edited = editPageRandomly(text, new Random(FILES.indexOf(file) + 1).next, 2);
  expect(parseExercise(file, edited)).not.toEqual(parseExercise(file, text));
  for (const kept of text.match(/# .*|^(?:setup|solution|decoys):\n(?: .*\n)+/gm))
    expect(edited).toContain(kept);
});

it('needs a new check for a changed task, but not for words and questions', () => {
  const text = readResource('templates/exercise.yaml');
  const { checkKey } = readExerciseWords(text);
  expect(readExerciseWords(editPageRandomly(text, new Random(1).next, 8)).checkKey).toBe(checkKey);
  for (const part of ['nodes: 3', 'when: leader elected', 'wait: leader elected', 'kill: follower'])
    expect(readExerciseWords(text.replace(part, `${part}1`)).checkKey).not.toBe(checkKey);
});

it('lists the questions in the order in which the student gets them', () => {
  const { questions } = readExerciseWords(`
objectives: [{ id: a }, { id: b }]
quiz: { ask: quiz }
questions: [{ ask: final, final: true }, { ask: before, before: b }, { ask: first }]`);
  expect(questions.map(({ ask, place }) => [ask.text, place])).toEqual([
    ['first', 0],
    ['before', 1],
    ['final', AT_END],
    ['quiz', AT_END],
  ]);
});

it.each(['', 'x', 'objectives: [', 'objectives: 3', 'objectives: &a [*a]'])('%j has no page', (text) => {
  expect(readExerciseWords(text)).toBeUndefined();
});
