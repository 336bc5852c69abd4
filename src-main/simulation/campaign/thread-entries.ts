/**
 * Locates the entry files of worker threads. Their paths depend on whether the program runs from source or
 * from a bundle, and only this module needs to know that.
 */
import { existsSync } from 'node:fs';
import path from 'node:path';

const runsFromSource = import.meta.filename.endsWith('.ts');

/**
 * Returns the path of a worker thread's entry file.
 *
 * @param source The entry's path in the sources.
 * @param bundled The entry's name in the desktop build.
 */
export function resolveThreadEntryPath(source: string, bundled: string): string {
  if (runsFromSource) return source;
  // In a bundle, all entry files are in one folder, but the bundler may have put this module in a subfolder
  // of it.
  const beside = path.join(import.meta.dirname, `${bundled}.js`);
  return existsSync(beside) ? beside : path.resolve(import.meta.dirname, '..', `${bundled}.js`);
}

export function getWorkerEntryPath(): string {
  return resolveThreadEntryPath(path.join(import.meta.dirname, 'worker.ts'), 'simulation');
}
