/**
 * Locates the entry files of the lab's child processes. This is the only place that distinguishes sources
 * from a bundle.
 */
import path from 'node:path';

export type ChildKind =
  | 'node'
  | 'load'
  | 'recorder'
  | 'reader'
  | 'writer'
  | 'exchange'
  | 'audit'
  | 'checker'
  | 'restorer'
  | 'forker'
  | 'experimenter';

const SOURCES: Record<ChildKind, string> = {
  node: '../node/main.ts',
  load: '../node/client/main.ts',
  recorder: '../trace/recorder/main.ts',
  reader: '../trace/reader/main.ts',
  writer: '../trace/writer/main.ts',
  exchange: '../trace/exchange/main.ts',
  audit: '../node/audit/main.ts',
  checker: '../checks/trace/main.ts',
  restorer: '../node/restore/main.ts',
  forker: '../scenarios/forking/main.ts',
  experimenter: '../experiments/results/main.ts',
};

const runsFromSource = import.meta.filename.endsWith('.ts');

/**
 * Returns the absolute path of the file to fork. In the desktop build, all entries and chunks are in one
 * folder. When the lab runs from source, `QUORUM_LAB_CHILDREN` can name a build folder to use instead. Built
 * children start in half the time, and `npm test` starts about a thousand.
 */
export function childEntryPath(kind: ChildKind): string {
  const built = process.env['QUORUM_LAB_CHILDREN'];
  if (runsFromSource && built) return path.join(built, `${kind}.js`);
  if (runsFromSource) return path.resolve(import.meta.dirname, SOURCES[kind]);
  return path.join(import.meta.dirname, `${kind}.js`);
}
