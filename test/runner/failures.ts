/** The location of the traces and screenshots of failed tests. The workflows upload them. */
import path from 'node:path';
import type { RunnerTestCase } from 'vitest';

export const FAILURES_FOLDER = path.resolve(import.meta.dirname, '../.results/failures');

export function getFailureFolder({ file, name, id }: Pick<RunnerTestCase, 'file' | 'name' | 'id'>): string {
  // Two tests can have the same name. The end of the id is the test's position in its file.
  const title = `${name.replaceAll(/\W+/g, '-').slice(0, 40)}${id.slice(file.id.length)}`;
  return path.join(FAILURES_FOLDER, path.basename(file.name, '.test.ts'), title);
}
