/** The import graph of the sources, read with Vite's parser. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { builtinModules } from 'node:module';
import { parseSync } from 'vite';

interface ImportFound {
  /** The specifier as written, except that Node's built-in modules always have the `node:` prefix. */
  readonly source: string;
  /** The imported file, relative to the repository root and with forward slashes. Undefined for a package. */
  readonly target: string | undefined;
  readonly typeOnly: boolean;
  /** True for a dynamic `import()`. */
  readonly later: boolean;
}

const builtin = new Set(builtinModules);
const isSource = /\.(ts|vue)$/;

/**
 * Lists all source files under `folder`, relative to `root`. Returns an empty list if the folder does not
 * exist.
 */
export function sourcesUnder(root: string, folder: string): string[] {
  if (!existsSync(path.join(root, folder))) return [];
  return readdirSync(path.join(root, folder), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && isSource.test(entry.name))
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)).split(path.sep).join('/'))
    .sort();
}

function scriptOf(file: string, text: string): string {
  if (!file.endsWith('.vue')) return text;
  return [...text.matchAll(/<script[^>]*>([\s\S]*?)<\/script>/g)].map((match) => match[1] ?? '').join('\n');
}

const importsByPath = new Map<string, readonly ImportFound[]>();

/** The static imports, re-exports and literal dynamic imports of `file`. Each file is parsed only once. */
export function importsOf(root: string, file: string): readonly ImportFound[] {
  const key = path.join(root, file);
  const imports = importsByPath.get(key) ?? parseImports(root, file);
  importsByPath.set(key, imports);
  return imports;
}

function parseImports(root: string, file: string): ImportFound[] {
  const text = scriptOf(file, readFileSync(path.join(root, file), 'utf8'));
  const { module } = parseSync(file, text, { lang: 'ts', sourceType: 'module' });
  const found: ImportFound[] = [];

  function add(written: string, typeOnly: boolean, later = false): void {
    const bare = written.replace(/\?.*$/, '');
    if (bare.startsWith('.')) {
      const target = path.posix.join(path.posix.dirname(file), bare);
      found.push({ source: written, target, typeOnly, later });
    } else {
      const source = builtin.has(bare) && !bare.startsWith('node:') ? `node:${bare}` : bare;
      found.push({ source, target: undefined, typeOnly, later });
    }
  }

  // Only `import type` and `export type` are erased completely. `import { type A }` still loads the module.
  const isTypeOnly = (start: number, end: number): boolean => /^\w+ type\b/.test(text.slice(start, end));
  for (const { moduleRequest, start, end } of module.staticImports)
    add(moduleRequest.value, isTypeOnly(start, end));
  for (const { entries, start, end } of module.staticExports) {
    const source = entries[0]?.moduleRequest?.value;
    if (source !== undefined) add(source, isTypeOnly(start, end));
  }
  for (const { moduleRequest } of module.dynamicImports) {
    const source = /^'([^']+)'$/.exec(text.slice(moduleRequest.start, moduleRequest.end))?.[1];
    if (source !== undefined) add(source, false, true);
  }
  return found;
}

export type ImportEdge = readonly [from: string, to: string];

/** Returns each group of files or folders that import each other, directly or indirectly. Groups are sorted. */
export function findCycles(imports: readonly ImportEdge[]): string[][] {
  const edges = Map.groupBy(imports, ([from]) => from);
  const reached = new Map<string, Set<string>>();
  for (const [start, direct] of edges) {
    const found = new Set(direct.map(([, to]) => to));
    for (const file of found) for (const [, to] of edges.get(file) ?? []) found.add(to);
    reached.set(start, found);
  }
  return [...reached].flatMap(([start, found]) => {
    const group = [...found].filter((file) => reached.get(file)?.has(start)).sort();
    return group[0] === start ? [group] : [];
  });
}

/** Returns the cycles among the direct children of `folder`, where each subfolder counts as one unit. */
export function findFolderCycles(imports: readonly ImportEdge[], folder: string): string[][] {
  const partOf = (file: string) => file.slice(folder.length + 1).split('/')[0] ?? '';
  return findCycles(
    imports
      .filter((pair) => pair.every((file) => file.startsWith(`${folder}/`)))
      .map(([from, to]) => [partOf(from), partOf(to)] as const)
      .filter(([from, to]) => from !== to),
  );
}

/**
 * Returns every file and package that `entries` load, directly or indirectly. Type imports load nothing.
 *
 * @param atOnce If true, dynamic imports are ignored.
 */
export function reachableFrom(
  root: string,
  entries: readonly string[],
  atOnce = false,
): { files: string[]; packages: string[] } {
  const files = new Set(entries);
  const packages = new Set<string>();
  for (const file of files) {
    if (!isSource.test(file)) continue;
    for (const { source, target, typeOnly, later } of importsOf(root, file)) {
      if (typeOnly || (atOnce && later)) continue;
      if (target) files.add(target);
      else packages.add(source);
    }
  }
  return { files: [...files], packages: [...packages] };
}
