/** Checks that rewording a built-in file does not separate it from what a release stored. */
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { gunzipSync } from 'node:zlib';
import { expect, it, onTestFinished } from 'vitest';
import { parseCourse } from '../../../src-main/exercises/course.ts';
import { readBuiltInClaims } from '../../../src-main/experiments/claims/claim-file.ts';
import { findOrCreateOutputFolder } from '../../../src-main/experiments/claims/run-claims.ts';
import { RELEASES_FOLDER } from '../../released/stored-releases.ts';

const release = path.join(RELEASES_FOLDER, '4c86a97e');
const exercises = JSON.parse(
  gunzipSync(readFileSync(path.join(release, 'exercises.json.gz'))).toString(),
) as Record<string, string>;

it.each(Object.keys(exercises))('a released copy of %s keeps the id that results refer to', (file) => {
  const course = parseCourse(file, exercises[file] ?? '');
  expect(course.exercises.map(({ id }) => id)).toEqual([path.basename(file, '.yaml')]);
});

it('resumes a run of all claims that a release began', () => {
  const root = mkdtempSync(path.join(tmpdir(), 'quorum-lab-claims-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const interrupted = path.join(root, 'interrupted');
  mkdirSync(interrupted);
  copyFileSync(path.join(release, 'asked.sha256'), path.join(interrupted, 'asked.sha256'));
  const claims = readBuiltInClaims();
  expect(findOrCreateOutputFolder(root, claims)).toBe(interrupted);
  expect(findOrCreateOutputFolder(root, claims.slice(1))).not.toBe(interrupted);
});
