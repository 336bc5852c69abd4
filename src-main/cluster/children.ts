/** Where the entry files of the lab's child processes are: the one place that knows sources from bundle. */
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
 * Absolute path of the file to fork. In the desktop build all entries and chunks lie side by side. `QUORUM_LAB_CHILDREN` names the
 * folder of a build whose children a lab takes that runs from the sources: they start in half the time, and `npm test` starts a thousand.
 */
export function childEntry(kind: ChildKind): string {
  const built = process.env['QUORUM_LAB_CHILDREN'];
  if (runsFromSource && built) return path.join(built, `${kind}.js`);
  if (runsFromSource) return path.resolve(import.meta.dirname, SOURCES[kind]);
  return path.join(import.meta.dirname, `${kind}.js`);
}
