/**
 * Locates the entry-point scripts of child processes. This is the only place that needs to know whether the
 * app runs from source or from a bundle.
 */
import path from 'node:path';

export type ChildKind =
  | 'node'
  | 'load'
  | 'wire'
  | 'recorder'
  | 'reader'
  | 'writer'
  | 'exchange'
  | 'reporter'
  | 'audit'
  | 'checker'
  | 'restorer'
  | 'author'
  | 'forker'
  | 'previewer'
  | 'searcher'
  | 'experimenter';

/** The source file of each kind of child, relative to this folder. */
export const CHILD_SOURCES: Record<ChildKind, string> = {
  node: '../node/main.ts',
  load: '../systems/load-main.ts',
  wire: '../systems/wire/main.ts',
  recorder: '../trace/recorder/main.ts',
  reader: '../trace/reader/main.ts',
  writer: '../trace/writer/main.ts',
  exchange: '../exchange/main.ts',
  reporter: '../report/main.ts',
  audit: '../checks/disks/main.ts',
  checker: '../checks/trace/main.ts',
  restorer: '../node/restore/main.ts',
  author: '../lab/authoring/main.ts',
  forker: '../scenarios/forking/main.ts',
  previewer: '../lab/documents/main.ts',
  searcher: '../lab/changed-rules/main.ts',
  experimenter: '../experiments/results/main.ts',
};

const runsFromSource = import.meta.filename.endsWith('.ts');

/**
 * Returns the absolute path of the script for a child process. In the desktop build, all such scripts are in
 * one folder. When the app runs from source, `QUORUM_LAB_CHILDREN` can name a build folder to use instead.
 * That speeds up the tests, which start about a thousand child processes, because built scripts start in
 * half the time.
 */
export function childEntryPath(kind: ChildKind): string {
  const built = process.env['QUORUM_LAB_CHILDREN'];
  if (runsFromSource && built) return path.join(built, `${kind}.js`);
  if (runsFromSource) return path.resolve(import.meta.dirname, CHILD_SOURCES[kind]);
  return path.join(import.meta.dirname, `${kind}.js`);
}
