/** Keeps the traces and screenshots of failed tests. The workflows upload them. */
import { cpSync, globSync } from 'node:fs';
import path from 'node:path';
import type { RunnerTask } from 'vitest';

export const FAILURES_FOLDER = path.resolve(import.meta.dirname, '../.results/failures');

export function getFailureFolder({ file, name, id }: RunnerTask): string {
  // Two tests can have the same name. The end of the id is the test's position in its file.
  const title = `${name.replaceAll(/\W+/g, '-').slice(0, 40)}${id.slice(file.id.length)}`;
  return path.join(FAILURES_FOLDER, path.basename(file.name, '.test.ts'), title);
}

/** Copies the traces, spools and logs in a folder and its subfolders. */
export function copyTraces(from: string, to: string): void {
  for (const name of globSync('**/*.{qlab,qlab-wal,spool,log}', { cwd: from })) {
    try {
      cpSync(path.join(from, name), path.join(to, name));
    } catch (error) {
      // A running cluster may remove a file meanwhile, and that must not hide the test's own error.
      console.error(`Cannot keep ${name}: ${String(error)}`);
    }
  }
}
