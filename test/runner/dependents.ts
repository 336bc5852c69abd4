/** Finds the files that load given files: through imports, as the script of a process or thread, or as text. */
import { existsSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { CHILD_SOURCES } from '../../src-main/processes/child-entries.ts';
import { importsOf, sourcesUnder } from '../lint/graph.ts';

const ALL_SOURCES = /^src-/;
const ALL_FILES = /./;
/** Matches the manual with its pictures, and all other Markdown files. */
export const DOCUMENTS = /^resources\/docs\/|\.md$/;
const MANUAL = /^resources\/docs\//;

/** Files that load or read others without naming each one, with a pattern for those others. */
export const INDIRECT_LOADS: Readonly<Record<string, RegExp>> = {
  'src-main/runtime/manual.ts': MANUAL,
  'src-renderer/features/inspector/inspector-registry.ts':
    /^src-renderer\/features\/inspector\/\w+Inspector\.vue$/,
  'src-renderer/views/available.ts': /^src-renderer\/views\/\w+View\.vue$/,
  'test/cluster/edited-checkout.slow.test.ts': /^src-main\/.*\.ts$/,
  'test/cluster/json-reference.slow.test.ts': /^src-main\/.*\.ts$/,
  'test/cluster/released-data.slow.test.ts': /^src-main\/.*\.ts$/,
  'test/twins/twins.ts': /\.twin\.ts$/,
  'test/unit/causes/printed-commands.test.ts': ALL_SOURCES,
  'test/unit/lint/configuration.test.ts': ALL_FILES,
  'test/unit/lint/docs-links.test.ts': ALL_FILES,
  'test/unit/lint/docs-of-setup.test.ts': ALL_SOURCES,
  'test/unit/lint/folder-overviews.test.ts': ALL_SOURCES,
  'test/unit/lint/layering.test.ts': ALL_SOURCES,
  'test/unit/lint/loaded-at-start.test.ts': /^src-main\//,
  'test/unit/lint/portability.test.ts': /^test\//,
  'test/unit/runner/ci-run.slow.test.ts': /\.test\.ts$/,
  'test/unit/runner/dependents.slow.test.ts': /^src-main\//,
  'test/unit/runner/features.test.ts': ALL_FILES,
  'test/unit/runner/named-files.test.ts': ALL_FILES,
  'test/unit/scenarios/rejections.test.ts': /^src-main\//,
  'test/unit/trace/recorder/process.slow.test.ts': /^src-main\/trace\/\w+\/main\.ts$/,
  'test/unit/window/stores/command-keys.test.ts': /^src-renderer\//,
};

const PROCESSES = 'src-main/processes';
const STARTS_CHILD = /\b(?:new SupervisedChildProcess|runChildTask|childEntryPath)[<(]/;
const STARTS_WORKERS = /\brunWorkerPool[<(]/;
/** Matches a quoted path, such as the script of a thread, but not an import, a test or a key. */
const NAMED_FILE = /(?<!from )'([\w./-]+\.(?:ts|vue|[cm]?js|css))(?<!\.test\.ts)'(?!:)/g;
/** Matches a string that names a Markdown file or the folder of the manual, outside a comment. */
const NAMES_DOCUMENT = /^(?!\s*\/?[*/]).*(?:\.md['`]|resources\/docs)/m;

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

/** Lists what `file` loads directly. The list may have paths that do not exist. */
function listLoaded(root: string, file: string, known: readonly string[]): string[] {
  const text = readFileSync(path.join(root, file), 'utf8');
  const imported = importsOf(root, file).flatMap(({ target, typeOnly }) => (typeOnly ? [] : (target ?? [])));
  const readsDocuments = file.startsWith('test/') && NAMES_DOCUMENT.test(text);
  const patterns = [INDIRECT_LOADS[file] ?? [], readsDocuments ? DOCUMENTS : []].flat();
  const matched = patterns.flatMap((pattern) => known.filter((other) => pattern.test(other)));
  return [...imported, ...listScripts(file, text), ...matched];
}

/**
 * Returns `files` and every file that loads one of them, directly or indirectly. Paths are relative to `root`, and
 * may name deleted files. An import of types loads nothing.
 */
export function findDependents(root: string, files: readonly string[]): Set<string> {
  const code = ['src-main', 'src-renderer', 'test'].flatMap((tree) => sourcesUnder(root, tree));
  const known = [...code, ...files];
  const loads = code.flatMap((from) => listLoaded(root, from, known).map((to) => ({ from, to })));
  const loaders = Map.groupBy(loads, ({ to }) => to);
  const found = new Set(files);
  for (const file of found) for (const { from } of loaders.get(file) ?? []) found.add(from);
  return found;
}

/** Returns `file` and every existing file that it loads, directly or indirectly. Paths are relative to `root`. */
export function findLoaded(root: string, file: string): Set<string> {
  const found = new Set([file]);
  for (const one of found)
    for (const next of listLoaded(root, one, [])) if (existsSync(path.join(root, next))) found.add(next);
  return found;
}
