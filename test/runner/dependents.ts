/** Finds the files that load given files: through imports, or as the script of a process or thread. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { importsOf, sourcesUnder } from '../lint/graph.ts';

const ALL_SOURCES = /^src-/;
const ALL_CODE = /./;

/** Files that load or read others without naming each one, with a pattern for those others. */
export const INDIRECT_LOADS: Readonly<Record<string, RegExp>> = {
  'src-main/runtime/worker-pool.ts': /^src-main\/.*\/worker\.ts$/,
  'src-renderer/views/available.ts': /^src-renderer\/views\/\w+View\.vue$/,
  'test/twins/twins.ts': /\.twin\.ts$/,
  'test/unit/lint/configuration.test.ts': ALL_CODE,
  'test/unit/lint/docs-links.test.ts': ALL_CODE,
  'test/unit/lint/folder-overviews.test.ts': ALL_SOURCES,
  'test/unit/lint/layering.test.ts': ALL_SOURCES,
  'test/unit/lint/loaded-at-start.test.ts': /^src-main\//,
  'test/unit/lint/portability.test.ts': /^test\//,
  'test/unit/scenarios/rejections.test.ts': /^src-main\//,
  'test/unit/trace/recorder/process.slow.test.ts': /^src-main\/trace\/\w+\/main\.ts$/,
  'test/unit/window/stores/command-keys.test.ts': /^src-renderer\/.*-commands\.ts$/,
};

/** Matches a quoted path, such as the script of a child process, but not an import, a test or a key. */
const NAMED_FILE = /(?<!from )'([\w./-]+\.(?:ts|vue|[cm]js|css))(?<!\.test\.ts)'(?!:)/g;

/** Lists what `file` loads directly. The list may have paths that do not exist. */
function listLoaded(root: string, file: string, all: readonly string[]): string[] {
  const imported = importsOf(root, file).flatMap(({ target, typeOnly }) => (typeOnly ? [] : (target ?? [])));
  const named = [...readFileSync(path.join(root, file), 'utf8').matchAll(NAMED_FILE)].flatMap(
    ([, name = '']) => [name, path.posix.join(path.posix.dirname(file), name)],
  );
  const pattern = INDIRECT_LOADS[file];
  return [...imported, ...named, ...(pattern ? all.filter((other) => pattern.test(other)) : [])];
}

/**
 * Returns `files` and every file that loads one of them, directly or indirectly. Paths are relative to `root`.
 * An import of types loads nothing.
 */
export function findDependents(root: string, files: readonly string[]): Set<string> {
  const all = ['src-main', 'src-renderer', 'test'].flatMap((tree) => sourcesUnder(root, tree));
  const loads = all.flatMap((from) => listLoaded(root, from, all).map((to) => ({ from, to })));
  const loaders = Map.groupBy(loads, ({ to }) => to);
  const found = new Set(files);
  for (const file of found) for (const { from } of loaders.get(file) ?? []) found.add(from);
  return found;
}
