/** Finds the source files that a module can load: through imports, or as the script of a process or thread. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CHILD_SOURCES } from '../../../src-main/processes/child-entries.ts';
import { importsOf } from '../../lint/graph.ts';

const PROCESSES = 'src-main/processes';
const STARTS_CHILD = /\b(?:new SupervisedChildProcess|runChildTask|childEntryPath)[<(]/;
const STARTS_WORKERS = /\brunWorkerPool[<(]/;
/** Matches a quoted path, such as the script of a thread, but not an import, a test or a key. */
const NAMED_FILE = /(?<!from )'([\w./-]+\.(?:ts|vue|[cm]?js|css))(?<!\.test\.ts)'(?!:)/g;

/** Lists the scripts that a file can start as a process or thread. */
function listScripts(file: string, text: string): string[] {
  const folder = path.posix.dirname(file);
  // These files name every kind of child, but start only the kind that their caller passes.
  if (file.startsWith(`${PROCESSES}/child`)) return [];
  const named = [...text.matchAll(NAMED_FILE)].flatMap(([, name = '']) => [
    name,
    path.posix.join(folder, name),
  ]);
  const children = Object.entries(STARTS_CHILD.test(text) ? CHILD_SOURCES : {})
    .filter(([kind]) => text.includes(`'${kind}'`))
    .map(([, script]) => path.posix.join(PROCESSES, script));
  return [...named, ...children, ...(STARTS_WORKERS.test(text) ? [`${folder}/worker.ts`] : [])];
}

/** Returns `entry` and every file that it loads, directly or indirectly. Paths are relative to `root`. */
export function findLoaded(root: string, entry: string): Set<string> {
  const found = new Set([entry]);
  for (const file of found) {
    const imported = importsOf(root, file).flatMap(({ target, typeOnly }) =>
      typeOnly ? [] : (target ?? []),
    );
    for (const next of [...imported, ...listScripts(file, readFileSync(path.join(root, file), 'utf8'))])
      if (existsSync(path.join(root, next))) found.add(next);
  }
  return found;
}
