/** Identifies the code that can affect a trial, so that trials of different code are never mixed. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';

/** The build defines this as {@link hashTrialSources} of the sources that it bundles. */
declare const BUNDLED_CODE_IDENTITY: string | undefined;

/** The modules that run a trial, and the entry files of the threads and processes that they start. */
const ENTRIES = [
  'experiments/trials/run-experiment.ts',
  'experiments/trials/worker.ts',
  'node/main.ts',
  'systems/load-main.ts',
  'systems/wire/main.ts',
  'trace/recorder/main.ts',
  'trace/recorder/event-writer.ts',
  'trace/reader/main.ts',
  'trace/writer/main.ts',
  'checks/disks/main.ts',
  'checks/trace/main.ts',
  'checks/judge/worker.ts',
];
const RELATIVE_IMPORT = /\b(?:from|import)[ (]['"](\.[^'"]+)['"]/g;

let loaded: string | undefined;

/** Returns the identity of the code that this process runs. */
export function getCodeIdentity(): string {
  return (loaded ??= readCodeIdentity());
}

/** Returns the identity of the code that a new thread or process would load. In a checkout, an edit changes it. */
export function readCodeIdentity(): string {
  return typeof BUNDLED_CODE_IDENTITY === 'string'
    ? BUNDLED_CODE_IDENTITY
    : hashTrialSources(path.resolve(import.meta.dirname, '../..'));
}

/** @param folder The path of `src-main`. */
export function hashTrialSources(folder: string): string {
  const hash = createHash('sha256');
  for (const text of listTrialSources(folder).values()) hash.update(`${text}\0`);
  return hash.digest('hex').slice(0, 16);
}

/** Returns the text of each entry and of every source file that the entries import, by its path. */
export function listTrialSources(folder: string): Map<string, string> {
  const sources = new Map<string, string>();
  const add = (file: string): unknown => sources.set(file, readFileSync(file, 'utf8'));
  for (const entry of ENTRIES) add(path.resolve(folder, entry));
  for (const [file, text] of sources)
    for (const [, name = ''] of text.matchAll(RELATIVE_IMPORT)) {
      const imported = path.resolve(file, '..', name);
      // An import in a comment may name a deleted file.
      if (!sources.has(imported) && existsSync(imported)) add(imported);
    }
  return sources;
}
