import { mkdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/**
 * Atomically replaces a small file, so that readers see either the old or the new text. If the write fails,
 * it throws and leaves no temporary file.
 */
export function writeFileAtomically(file: string, text: string): void {
  const fresh = `${file}.${process.pid}`;
  mkdirSync(path.dirname(file), { recursive: true });
  try {
    writeFileSync(fresh, text);
    renameSync(fresh, file);
  } catch (error) {
    rmSync(fresh, { force: true });
    // A failed write has no path, without which a full disk cannot be named.
    (error as NodeJS.ErrnoException).path ??= file;
    throw error;
  }
}
