import { readdirSync } from 'node:fs';
import path from 'node:path';
import { Linter } from 'eslint';
import tseslint from 'typescript-eslint';
import { beforeAll, describe, expect, it } from 'vitest';
import { layering } from '../../lint/layering.ts';
import {
  findCycles,
  findFolderCycles,
  importsOf,
  reachableFrom,
  sourcesUnder,
  type ImportEdge,
} from '../../lint/graph.ts';
import { forbiddenFile, forbiddenPackage, layerOf, layers } from '../../lint/layers.ts';

const root = path.resolve(import.meta.dirname, '../../..');

/** Returns the rule's messages for `code`, as if it were in `file` (relative to the repository root). */
function lint(file: string, code: string): string[] {
  const linter = new Linter({ cwd: root });
  const messages = linter.verify(
    code,
    {
      files: ['**/*.ts'],
      languageOptions: { parser: tseslint.parser as Linter.Parser },
      plugins: { quorum: { rules: { layering } } },
      rules: { 'quorum/layering': 'error' },
    },
    path.join(root, file),
  );
  return messages.map((message) => message.message);
}

describe('the import rule', () => {
  it('allows imports from any lower layer', () => {
    expect(lint('src-main/lab/lab.ts', "import { a } from '../cluster/supervisor.ts';")).toEqual([]);
    expect(lint('src-main/node/main.ts', "import { a } from '../consensus/raft/raft.ts';")).toEqual([]);
    expect(lint('src-main/cli/main.ts', "import { a } from '../trace/model/events.ts';")).toEqual([]);
  });

  it('rejects an import from a higher layer, in every import syntax', () => {
    const forms = [
      "import { a } from '../lab/lab.ts';",
      "import type { A } from '../lab/lab.ts';",
      "export { a } from '../lab/lab.ts';",
      "export * from '../lab/lab.ts';",
      "const a = await import('../lab/lab.ts');",
      "let a: import('../lab/lab.ts').A;",
    ];
    for (const form of forms) {
      const messages = lint('src-main/cluster/supervisor.ts', form);
      expect(messages, form).toHaveLength(1);
      expect(messages[0]).toContain('src-main/cluster may not import src-main/lab');
    }
  });

  it('rejects an import between folders of the same group', () => {
    expect(lint('src-main/desktop/main.ts', "import { a } from '../browser/server.ts';")).toHaveLength(1);
    expect(lint('src-main/simulation/run.ts', "import { a } from '../cluster/supervisor.ts';")).toHaveLength(
      1,
    );
  });

  it('allows a live system to import the parsers of logs, but no importer', () => {
    const check = (target: string) => lint('src-main/systems/a.ts', `import type { A } from '../${target}';`);
    for (const target of ['server-logs/lines/a.ts', 'server-logs/facts/a.ts', 'formats/etcd-raft/a.ts'])
      expect(check(target), target).toEqual([]);
    for (const target of ['server-logs/a.ts', 'server-logs/inference/a.ts', 'exchange/etcd/a.ts'])
      expect(check(target), target).toHaveLength(1);
    for (const parser of ['src-main/server-logs/facts/a.ts', 'src-main/server-logs/lines/a.ts'])
      expect(lint(parser, "import { a } from '../reading/a.ts';"), parser).toHaveLength(1);
  });

  it('keeps a node, the checks and the importers apart', () => {
    expect(lint('src-main/node/a.ts', "import { a } from '../checks/model/a.ts';")).toHaveLength(1);
    expect(lint('src-main/checks/a.ts', "import { a } from '../exchange/a.ts';")).toHaveLength(1);
  });

  it('allows consensus to import no other folder, package or Node module', () => {
    const file = 'src-main/consensus/raft/raft.ts';
    expect(lint(file, "import type { Input } from '../replica.ts';")).toEqual([]);
    expect(lint(file, "import type { E } from '../../trace/model/events.ts';")).toHaveLength(1);
    expect(lint(file, "import { z } from 'zod';")).toHaveLength(1);
    expect(lint(file, "import { hash } from 'node:crypto';")).toHaveLength(1);
  });

  it('allows the trace and checks models to import only models and consensus', () => {
    expect(
      lint('src-main/trace/model/events.ts', "import type { Term } from '../../consensus/replica.ts';"),
    ).toEqual([]);
    expect(lint('src-main/trace/model/events.ts', "import { open } from '../sqlite.ts';")).toHaveLength(1);
    expect(
      lint('src-main/checks/model/history.ts', "import type { E } from '../../trace/model/events.ts';"),
    ).toEqual([]);
    expect(
      lint('src-main/checks/model/history.ts', "import { run } from '../../trace/reader/queries.ts';"),
    ).toHaveLength(1);
  });

  it('allows the API to import only types from consensus', () => {
    expect(lint('src-main/api/calls.ts', "import type { Term } from '../consensus/replica.ts';")).toEqual([]);
    expect(
      lint('src-main/api/calls.ts', "import { type Term } from '../consensus/replica.ts';"),
      'an inline type import still loads the module',
    ).toHaveLength(1);
    expect(lint('src-main/api/calls.ts', "import { hash } from '../consensus/chain.ts';")).toHaveLength(1);
    expect(lint('src-main/api/calls.ts', "import { z } from 'zod';")).toEqual([]);
    expect(lint('src-main/api/calls.ts', "import fs from 'node:fs';")).toHaveLength(1);
  });

  it('allows the renderer to import only the API from src-main', () => {
    const file = 'src-renderer/stores/run.ts';
    expect(lint(file, "import type { Call } from '../../src-main/api/calls.ts';")).toEqual([]);
    expect(lint(file, "import text from '../../resources/docs/keys.md?raw';")).toEqual([]);
    expect(lint(file, "import { ref } from 'vue';")).toEqual([]);
    expect(lint(file, "import type { E } from '../../src-main/trace/model/events.ts';")).toHaveLength(1);
    expect(lint(file, "import path from 'path';")).toHaveLength(2);
  });

  it('applies layers to the window too', () => {
    const file = 'src-renderer/features/inspector/NodeMoment.ts';
    expect(lint(file, "import { a } from '../faults/draft.ts';")).toEqual([]);
    expect(lint(file, "import { a } from '../../wording/time.ts';")).toEqual([]);
    expect(
      lint(file, "import { a } from '../timeline/scope.ts';"),
      'a folder in the same group',
    ).toHaveLength(1);
    expect(lint(file, "import { a } from '../../views/available.ts';")).toHaveLength(1);
    expect(lint(file, "import { a } from '../../App.vue';")).toHaveLength(1);
    expect(
      lint('src-renderer/stores/run.ts', "import { a } from '../features/faults/draft.ts';"),
    ).toHaveLength(1);
    expect(lint('src-main/explain/wording/time.ts', "import { ref } from 'vue';")).toHaveLength(1);
  });

  it('rejects imports of tests, and imports without a file extension', () => {
    expect(lint('src-main/lab/lab.ts', "import { a } from '../../test/lint/graph.ts';")).toHaveLength(1);
    expect(lint('src-main/lab/lab.ts', "import { a } from './runs';")).toEqual([
      "'./runs' must include the file extension, because Node runs the sources directly.",
    ]);
  });
});

/** The only allowed cycle. Raft's handlers are mutually recursive: a commit can end a leadership, for example. */
const RAFT_CORE = [
  'commit',
  'election',
  'membership',
  'persistence',
  'proposals',
  'reads',
  'replication',
  'roles',
  'snapshot-sending',
  'transfer',
].map((name) => `src-main/consensus/raft/${name}.ts`);
const FILES_PER_FOLDER_MAX = 32;

describe('the current sources', () => {
  const sources: string[] = [];
  const imports: ImportEdge[] = [];
  const broken: string[] = [];

  beforeAll(() => {
    for (const tree of ['src-main', 'src-renderer']) sources.push(...sourcesUnder(root, tree));
    for (const file of sources) {
      for (const { source, target, typeOnly } of importsOf(root, file)) {
        const reason = target ? forbiddenFile(file, target, typeOnly) : forbiddenPackage(file, source);
        if (reason) broken.push(`${file}: ${reason}`);
        if (target) imports.push([file, target]);
      }
    }
  });

  it('have a layer for each folder', () => {
    const stray = sources.filter((file) => {
      const layer = layerOf(file);
      return !layer || (layer.path === 'src-renderer' && path.posix.dirname(file) !== layer.path);
    });
    expect(stray).toEqual([]);
  });

  it(`have at most ${FILES_PER_FOLDER_MAX} files directly in a folder`, () => {
    const crowded = [...new Set(sources.map((file) => path.posix.dirname(file)))].filter((folder) => {
      const entries = readdirSync(path.join(root, folder), { withFileTypes: true });
      return entries.filter((entry) => entry.isFile() && entry.name[0] !== '.').length > FILES_PER_FOLDER_MAX;
    });
    expect(crowded).toEqual([]);
  });

  it('follow the layer order, with no cycle between folders', () => {
    expect(broken).toEqual([]);
    for (const folder of [
      'src-main',
      'src-main/checks/model',
      'src-main/checks/model/linearizability',
      'src-renderer',
      'src-renderer/features',
    ])
      expect(findFolderCycles(imports, folder), folder).toEqual([]);
  });

  it('have no cycle between files outside the Raft core, even through types', () => {
    expect(findCycles(imports)).toEqual([RAFT_CORE]);
  });

  it('would fail with a new cycle, or with another file in the cycle of the Raft core', () => {
    const state = 'src-main/consensus/raft/state.ts';
    const cycles = findCycles([
      ...imports.filter(([from]) => from.startsWith('src-main/consensus/')),
      ['a.ts', 'b.ts'],
      ['b.ts', 'c.ts'],
      ['c.ts', 'a.ts'],
      ['c.ts', state],
      [state, RAFT_CORE[0]!],
    ]);
    expect(cycles).toContainEqual(['a.ts', 'b.ts', 'c.ts']);
    expect(cycles).toContainEqual(expect.arrayContaining([...RAFT_CORE, state]));
  });

  it('would fail with a cycle between folders whose files form none', () => {
    const planted = [
      ['src-main/lab/a.ts', 'src-main/node/a.ts'],
      ['src-main/node/b.ts', 'src-main/trace/a.ts'],
      ['src-main/trace/b.ts', 'src-main/lab/b.ts'],
      ['src-main/trace/b.ts', 'src-main/api/a.ts'],
    ] as const;
    expect(findFolderCycles(planted.slice(0, 2), 'src-main')).toEqual([]);
    expect(findFolderCycles(planted, 'src-main')).toEqual([['lab', 'node', 'trace']]);
  });

  it('would fail if any layer of src-main imported the window, even for a type', () => {
    const [inMain, inWindow] = ['src-main/', 'src-renderer'].map((tree) =>
      layers.filter((layer) => layer.path.startsWith(tree)).map((layer) => `${layer.path}/a.ts`),
    );
    expect(inMain).toContain('src-main/report/a.ts');
    expect(inWindow).toContain('src-renderer/wording/a.ts');
    expect(inMain!.filter((from) => inWindow!.some((to) => !forbiddenFile(from, to, true)))).toEqual([]);
  });

  it.each(['api', 'replay'])('reach no Node module from %s, even indirectly', (folder) => {
    const entries = sourcesUnder(root, `src-main/${folder}`);
    const reached = reachableFrom(root, entries);
    expect(reached.packages.filter((name) => name.startsWith('node:'))).toEqual([]);
  });
});
