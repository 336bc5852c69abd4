/** Checks that rewording a built-in file does not separate it from what a release stored. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it } from 'vitest';
import { parseCourse } from '../../../src-main/exercises/course.ts';
import { RELEASES_FOLDER } from '../../released/stored-releases.ts';

const release = path.join(RELEASES_FOLDER, '4c86a97e');
const exercises = JSON.parse(
  gunzipSync(readFileSync(path.join(release, 'exercises.json.gz'))).toString(),
) as Record<string, string>;

it.each(Object.keys(exercises))('a released copy of %s keeps the id that results refer to', (file) => {
  const course = parseCourse(file, exercises[file] ?? '');
  expect(course.exercises.map(({ id }) => id)).toEqual([path.basename(file, '.yaml')]);
});
