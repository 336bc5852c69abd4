import path from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { parseCourse, serializePack } from '../../../src-main/exercises/course.ts';
import {
  findUserExercise,
  importUserExercise,
  listUserExercises,
} from '../../../src-main/exercises/user-exercises.ts';
import { ExercisePackStore } from '../../../src-main/lab/teaching/courses.ts';
import { writeFileAtomically } from '../../../src-main/runtime/atomic-write.ts';
import { writeTree } from '../../support/write-tree.ts';
import { EXERCISE_TEXT } from './exercise-fixtures.ts';

const root = writeTree({});
const EDITED = EXERCISE_TEXT.replace('did: kill', 'did: restart');
let home = '';
let homes = 0;

function useNewDataFolder(): void {
  home = path.join(root, String(homes++));
  vi.stubEnv('QUORUM_LAB_HOME', home);
}
beforeEach(useNewDataFolder);
afterEach(() => vi.unstubAllEnvs());

/** Saves an exercise, and returns its id. */
function save(name: string, text = EXERCISE_TEXT): string | undefined {
  const file = path.join(home, 'exercises', name);
  writeFileAtomically(file, text);
  return listUserExercises().find((one) => one.file === file)?.exercise?.id;
}

it('gives an exercise a new id only when its task changes', () => {
  const id = save('mine.yaml')!;
  // Stored results refer to this id.
  expect(id).toMatchInlineSnapshot(`"a-test-60c1ea59"`);
  expect(save('mine.yaml', `# A note\n${EXERCISE_TEXT}hints: [Look]\n`)).toBe(id);
  expect(save('mine.yaml', EDITED)).not.toBe(id);
  for (const earlier of [id, 'mine-60c1ea59']) expect(findUserExercise(earlier)?.name).toBe('mine');
});

it('gives valid and distinct ids to long titles and to the titles of built-in exercises', () => {
  const ids = ['duel', `${'a'.repeat(59)}1`, `${'a'.repeat(59)}2`].map((name, at) =>
    save(`${name}.yaml`, EXERCISE_TEXT.replace('A test', name).replace('Do it', `Do it ${at}`)),
  );
  expect(new Set([...ids, 'duel']).size).toBe(4);
  for (const id of ids) expect(id).toMatch(/^[a-z0-9-]{1,64}$/);
  expect(findUserExercise('duel')).toBeUndefined();
});

it('lists an invalid file with its problem, and does not pack it', () => {
  save('bad.yaml', EXERCISE_TEXT.replace('did: kill', 'did: explode'));
  expect(listUserExercises()[0]?.problem).toMatch(/^bad\.yaml:\d+.*explode/);
  expect(() => serializePack({ title: 'A', showAfterMinutes: 0, exercises: ['bad'] })).toThrow(/explode/);
});

it('saves a pack that has the same exercises in another data folder', () => {
  save('a.yaml', `${EXERCISE_TEXT}offers: { w: { label: W, do: { put: { key: k, value: 007 } } } }\n`);
  save('b.yaml');
  const [a, b] = listUserExercises().map(({ exercise }) => exercise);
  const { file, text } = serializePack({
    title: 'No: 1',
    showAfterMinutes: 5,
    exercises: ['b', 'duel', 'a'],
  });
  useNewDataFolder();
  save('a.yaml', EDITED);
  expect(parseCourse(file, text)).toMatchObject({
    title: 'No: 1',
    showAfterMs: 300_000,
    exercises: [b, { id: 'duel' }, a],
  });
});

it('lets a hand-written pack name an exercise file, and follows its edits', () => {
  importUserExercise('My Test.yaml', EXERCISE_TEXT);
  expect(() => importUserExercise('My Test.yaml', EDITED)).toThrow(/differs/);
  const store = new ExercisePackStore(path.join(home, 'course.yaml'));
  store.open('a.yaml', 'format: quorum-lab/pack\nversion: 1\ntitle: A\nexercises: [My Test.yaml]');
  const id = save('my-test.yaml', EDITED);
  expect(store.current.exercises).toMatchObject([{ id }]);
});
