/**
 * The source layers and their allowed imports (see `resources/docs/architecture.md`). Both the lint rule and
 * the import graph test use this data.
 */

/**
 * A folder with its own import rules. The longest matching path wins, so `trace/model` is separate from
 * `trace`.
 */
interface Layer {
  /** The path relative to the repository root, with forward slashes. */
  readonly path: string;
  /** Paths of the layers that may be imported, besides the layer itself. */
  readonly mayImport: readonly string[];
  /** Layers from which only types may be imported. */
  readonly typesOnlyFrom?: readonly string[];
  /** The packages that may be imported. Node's built-in modules count as the package `node:`. */
  readonly packages: 'any' | readonly string[];
}

const main = (folder: string) => `src-main/${folder}`;
const inWindow = (folder: string) => `src-renderer/${folder}`;

/**
 * Groups of folders, from the highest layer to the lowest. A folder may import from any later group, but not
 * from another folder in its own group.
 */
const groups: readonly (readonly string[])[] = [
  // `cli` is above both `desktop` and `browser`, because it starts a host (`quorum-lab serve`) and checks the
  // machine's requirements for both (`quorum-lab doctor`).
  ['cli'],
  ['desktop', 'browser'],
  ['lab'],
  // `report` writes replay pages, and `replay` is the code that runs inside one.
  ['report', 'replay'],
  ['exercises'],
  ['experiments', 'bench'],
  ['scenarios'],
  ['control'],
  ['cluster', 'simulation'],
  ['systems'],
  ['trace-tasks'],
  ['processes'],
  // A node must not depend on the code that judges it.
  ['node', 'checks', 'exchange'],
  ['server-logs'],
  ['server-logs/facts'],
  ['server-logs/lines'],
  ['formats'],
  ['trace'],
  ['runtime'],
  ['text'],
  ['consensus'],
];

/** Pure modules inside a layer's folder. Any code that may import that folder may import them too. */
const pureParts: Readonly<Record<string, readonly string[]>> = {
  trace: ['trace/model', 'trace/wording'],
  formats: ['formats/model'],
  checks: ['checks/model'],
  experiments: ['experiments/figure', 'experiments/statistics', 'experiments/model', 'experiments/questions'],
  exercises: ['exercises/model'],
  scenarios: ['scenarios/given-logs'],
  runtime: ['runtime/error-message.ts', 'runtime/quantile.ts'],
  consensus: [
    'consensus/members.ts',
    'consensus/unsupported-commands.ts',
    'consensus/kv/command.ts',
    'consensus/changed-rules',
  ],
};

/**
 * Lower layers that a folder may not import. A live system uses the parsers of its log, but a change to an
 * importer must not change what a live run records.
 */
const skipped: Readonly<Record<string, readonly string[]>> = { systems: ['exchange', 'server-logs'] };

const speaksApi = new Set(['desktop', 'browser', 'cli', 'lab', 'report', 'replay']);

function chainLayer(folder: string, behind: readonly string[]): Layer {
  if (folder === 'consensus')
    return { path: main(folder), mayImport: (pureParts[folder] ?? []).map(main), packages: [] };
  // This layer needs zod to word the errors of a schema, string-width for Unicode's widths, yaml for edits, and
  // @exodus/bytes for byte order marks.
  if (folder === 'text')
    return { path: main(folder), mayImport: [], packages: ['zod', 'string-width', 'yaml', '@exodus/bytes'] };
  const inner = [folder, ...behind].flatMap((name) => [name, ...(pureParts[name] ?? [])]);
  const mayImport = inner.filter((name) => name !== folder && !skipped[folder]?.includes(name)).map(main);
  return {
    path: main(folder),
    mayImport: speaksApi.has(folder) ? [...mayImport, main('explain'), main('api')] : mayImport,
    packages: 'any',
  };
}

/**
 * The groups of folders in `src-renderer`, from the highest layer to the lowest. Code that two features share
 * must be in a lower group than both.
 */
const windowGroups: readonly (readonly string[])[] = [
  // The shell surrounds every page, so it imports the views.
  ['shell'],
  ['views'],
  // Search is above all other features, because it searches their contents.
  ['features/search'],
  ['features/editor'],
  ['features/home', 'features/what-if', 'features/given-logs', 'features/changed-rules'],
  ['features/runs', 'features/exam-questions', 'features/gallery', 'features/time-bar', 'features/storage'],
  ['features/compare', 'features/summary', 'features/images', 'features/tour'],
  [
    'features/timeline',
    'features/cluster',
    'features/latency',
    'features/ranges',
    'features/experiments',
    'features/inspector',
    'features/help',
    'features/query',
  ],
  [
    'features/exercises',
    'features/stages',
    'features/faults',
    'features/fork',
    'features/playback',
    'features/notes',
    'features/exchange',
    'features/ending',
  ],
  // A link can point to a finding.
  ['features/places'],
  // Lost writes are found by the checks.
  ['features/incidents'],
  ['features/checks', 'features/cluster-settings'],
  ['features/following', 'features/why'],
  ['components'],
  ['commands'],
  ['stores'],
  ['wording', 'bridge'],
];

function windowLayer(folder: string, behind: readonly string[]): Layer {
  return {
    path: inWindow(folder),
    mayImport: [...behind.map(inWindow), main('explain'), main('api')],
    // `wording` may not import any package, not even Vue.
    packages: folder === 'wording' ? [] : 'any',
  };
}

/** The pure layers that `api` and `explain` are built on. */
const belowApi = [
  main('trace/model'),
  main('trace/wording'),
  main('formats/model'),
  main('text'),
  main('checks/model'),
  main('experiments/statistics'),
  main('experiments/model'),
  main('experiments/figure'),
  main('experiments/questions'),
  main('exercises/model'),
  main('scenarios/given-logs'),
  main('runtime/error-message.ts'),
  main('runtime/quantile.ts'),
  main('consensus'),
  main('consensus/members.ts'),
  main('consensus/changed-rules'),
];

export const layers: readonly Layer[] = [
  ...groups.flatMap((group, at) => group.map((folder) => chainLayer(folder, groups.slice(at + 1).flat()))),
  ...(pureParts['consensus'] ?? []).map((file) => ({
    path: main(file),
    mayImport: [main('consensus')],
    typesOnlyFrom: [main('consensus')],
    packages: file === 'consensus/changed-rules' ? ['jsep'] : [],
  })),
  {
    path: main('trace/model'),
    mayImport: [
      main('consensus/changed-rules'),
      main('runtime/quantile.ts'),
      main('text'),
      main('consensus'),
      main('consensus/members.ts'),
      main('consensus/unsupported-commands.ts'),
      main('consensus/kv/command.ts'),
    ],
    typesOnlyFrom: [main('consensus')],
    // This layer needs zod, because one schema validates faults from both the UI and scenarios.
    packages: ['zod'],
  },
  ...['trace/wording', 'formats/model'].map((folder) => ({
    path: main(folder),
    mayImport: [
      main('trace/model'),
      main('text'),
      main('consensus'),
      main('consensus/changed-rules'),
      main('consensus/members.ts'),
      main('consensus/kv/command.ts'),
    ],
    typesOnlyFrom: [main('consensus')],
    packages: [],
  })),
  {
    path: main('checks/model'),
    mayImport: [
      main('trace/model'),
      main('trace/wording'),
      main('runtime/quantile.ts'),
      main('text'),
      main('consensus'),
      main('consensus/changed-rules'),
      main('consensus/members.ts'),
      main('consensus/kv/command.ts'),
    ],
    packages: [],
  },
  { path: main('runtime/error-message.ts'), mayImport: [], packages: [] },
  { path: main('runtime/quantile.ts'), mayImport: [], packages: [] },
  { path: main('experiments/statistics'), mayImport: [main('runtime/quantile.ts')], packages: [] },
  {
    path: main('experiments/model'),
    mayImport: [main('text'), main('formats/model')],
    typesOnlyFrom: [main('formats/model')],
    packages: ['zod'],
  },
  {
    path: main('experiments/figure'),
    mayImport: [
      main('experiments/model'),
      main('experiments/statistics'),
      main('runtime/quantile.ts'),
      main('text'),
    ],
    packages: ['fontkit', 'pdfkit'],
  },
  {
    path: main('experiments/questions'),
    mayImport: [
      main('experiments/model'),
      main('experiments/statistics'),
      main('text'),
      main('consensus'),
      main('consensus/changed-rules'),
    ],
    typesOnlyFrom: [main('consensus')],
    packages: [],
  },
  { path: main('exercises/model'), mayImport: [main('trace/model'), main('text')], packages: ['zod'] },
  {
    path: main('scenarios/given-logs'),
    mayImport: [main('text'), main('consensus'), main('trace/model')],
    typesOnlyFrom: [main('consensus')],
    packages: [],
  },
  {
    path: main('explain'),
    mayImport: [main('api'), ...belowApi],
    typesOnlyFrom: [main('consensus')],
    packages: [],
  },
  {
    path: main('api'),
    mayImport: belowApi,
    typesOnlyFrom: [main('consensus')],
    packages: ['zod'],
  },
  ...windowGroups.flatMap((group, at) =>
    group.map((folder) => windowLayer(folder, windowGroups.slice(at + 1).flat())),
  ),
  // The entry files that assemble the window. No other layer imports them.
  {
    path: 'src-renderer',
    mayImport: [...windowGroups.flat().map(inWindow), main('explain'), main('api')],
    packages: 'any',
  },
];

/** The layers of `src-main` that the window loads. They must not import Node's built-in modules. */
const loadedByWindow = new Set([
  main('replay'),
  main('explain'),
  main('api'),
  ...belowApi,
  main('consensus/unsupported-commands.ts'),
]);

const holds = (folder: string, file: string) => file === folder || file.startsWith(`${folder}/`);

/** Returns the layer of `file` (relative to the repository root, with forward slashes), if it has one. */
export function layerOf(file: string): Layer | undefined {
  return layers
    .filter((layer) => holds(layer.path, file))
    .reduce<Layer | undefined>(
      (best, layer) => (best && best.path.length >= layer.path.length ? best : layer),
      undefined,
    );
}

/**
 * Returns why `from` may not import the file `to`, or undefined if it may. Both paths are relative to the
 * repository root. Only code has layers, so resources and root configuration files are generally importable.
 */
export function forbiddenFile(from: string, to: string, typeOnly: boolean): string | undefined {
  const layer = layerOf(from);
  if (!layer) return undefined;
  if (holds('test', to)) return `${layer.path} may not import tests`;
  // The index loads over 200 modules, and hides from this rule which layer a name comes from.
  if (to === main('api/index.ts') && holds('src-main', from))
    return 'Only the window may import api/index.ts. Import from the module that defines the name';
  const target = layerOf(to);
  if (!target) {
    return holds('src-main', to) || layer.packages.length === 0
      ? `${layer.path} may not import ${to}, which is not in a layer`
      : undefined;
  }
  if (target === layer) return undefined;
  if (!layer.mayImport.includes(target.path)) return `${layer.path} may not import ${target.path}`;
  if (!typeOnly && layer.typesOnlyFrom?.includes(target.path)) {
    return `${layer.path} may import only types from ${target.path}`;
  }
  return undefined;
}

/** Returns why `from` may not import the package or built-in module `name`, or undefined if it may. */
export function forbiddenPackage(from: string, name: string): string | undefined {
  const layer = layerOf(from);
  if (!layer) return undefined;
  if (name.startsWith('node:') && (holds('src-renderer', layer.path) || loadedByWindow.has(layer.path))) {
    return `${layer.path} is loaded by a window and may not import ${name}`;
  }
  if (layer.packages === 'any') return undefined;
  const bare = name.startsWith('@') ? name.split('/').slice(0, 2).join('/') : (name.split('/')[0] ?? name);
  return layer.packages.includes(bare) ? undefined : `${layer.path} may not import the package ${bare}`;
}
