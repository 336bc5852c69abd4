import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseCourse } from '../../../src-main/exercises/course.ts';
import { EXERCISE_TEXT } from './exercise-fixtures.ts';

const HEAD = 'format: quorum-lab/pack\nversion: 1\ntitle: An evening\n';

describe('a pack', () => {
  it('can list shipped exercises by name and define others inline', () => {
    const own = EXERCISE_TEXT.replace(/^/gm, '    ').trimStart();
    const course = parseCourse(
      'a.yaml',
      `${HEAD}minutes: 90\nshowAfter: 5m\nexercises:\n  - duel\n  - ${own}\n`,
    );
    expect(course).toMatchObject({ title: 'An evening', minutes: 90, showAfterMs: 300_000 });
    expect(course.exercises.map(({ id }) => id)).toEqual(['duel', 'a-test-60c1ea59']);
  });

  it.each([
    [
      'names an unknown exercise',
      'exercises: [duel, duell]',
      /a\.yaml:4:19: unknown exercise "duell".*"duel"/i,
    ],
    [
      'lists an exercise twice',
      'exercises: [duel, duel]',
      /a\.yaml:4:19: the exercise "duel" is listed twice/,
    ],
    ['is empty', 'exercises: []', /at least one exercise/],
    [
      'contains an invalid exercise',
      `exercises:\n  - ${EXERCISE_TEXT.replace('did: kill', 'did: explode').replace(/^/gm, '    ').trimStart()}`,
      /a\.yaml:\d+:\d+: .*explode/,
    ],
  ])('that %s is rejected with line and column', (_, text, message) => {
    expect(() => parseCourse('a.yaml', `${HEAD}${text}\n`)).toThrow(message);
  });

  it('gives distinct ids to exercises with non-Latin titles', () => {
    const titled = (title: string) =>
      EXERCISE_TEXT.replace('title: A test', `title: ${title}`).replace(/^/gm, '    ').trimStart();
    const text = `${HEAD}exercises:\n  - ${titled('Выборы лидера')}\n  - ${titled('Два лидера')}\n`;
    expect(new Set(parseCourse('a.yaml', text).exercises.map(({ id }) => id)).size).toBe(2);
  });

  it('gives a modified copy of a shipped exercise a new id, and an unmodified copy the same id', () => {
    const file = path.resolve(import.meta.dirname, '../../../resources/exercises/safe-write.yaml');
    const text = readFileSync(file, 'utf8');
    const idOf = (own: string) => parseCourse('safe-write.yaml', own).exercises[0]?.id;
    expect(idOf(text)).toBe('safe-write');
    const earlier = readFileSync(path.join(import.meta.dirname, 'safe-write-earlier.yaml'), 'utf8');
    expect(idOf(earlier)).toBe('safe-write');
    expect(idOf(text.replace('minutes: 8', 'minutes: 9'))).toMatch(/^when-is-a-write-safe-[0-9a-f]{8}$/);
  });

  it('can be a single exercise', () => {
    expect(parseCourse('mine.yaml', EXERCISE_TEXT).exercises.map(({ id }) => id)).toEqual([
      'a-test-60c1ea59',
    ]);
  });
});
