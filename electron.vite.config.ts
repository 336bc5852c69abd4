import { readFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import tailwindcss from '@tailwindcss/vite';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'electron-vite';
import { build, normalizePath, type InlineConfig, type Plugin, type Rolldown } from 'vite';
import { precomputeModule, PRECOMPUTED_MODULE } from './src-main/desktop/launcher/precompute.ts';
import { hashTrialSources } from './src-main/experiments/trials/code-identity.ts';

const root = import.meta.dirname;
const source = (file: string) => path.join(root, file);

/** The lab needs Node.js 26, but the Electron that the tests fall back to includes this version. */
const NODE = 'node24';
/** The pages also open in users' own browsers, which can be older than Electron's Chromium. */
const BROWSER = 'chrome130';

/**
 * The entry points of the main process and its child processes. Each is built to a file of this name in
 * `out/main`.
 */
const entries = {
  main: source('src-main/desktop/main.ts'),
  cli: source('src-main/cli/main.ts'),
  wire: source('src-main/systems/wire/main.ts'),
  exchange: source('src-main/exchange/main.ts'),
  reporter: source('src-main/report/main.ts'),
  'judge-worker': source('src-main/checks/judge/worker.ts'),
  restorer: source('src-main/node/restore/main.ts'),
  author: source('src-main/lab/authoring/main.ts'),
  forker: source('src-main/scenarios/forking/main.ts'),
  previewer: source('src-main/lab/documents/main.ts'),
  searcher: source('src-main/lab/changed-rules/main.ts'),
  experimenter: source('src-main/experiments/results/main.ts'),
  simulation: source('src-main/simulation/campaign/worker.ts'),
  trials: source('src-main/experiments/trials/worker.ts'),
  'split-votes': source('src-main/experiments/split-votes/worker.ts'),
};

/** Like `entries`, for the processes and threads that every run starts while the user waits. */
const standaloneEntries = {
  node: source('src-main/node/main.ts'),
  load: source('src-main/systems/load-main.ts'),
  recorder: source('src-main/trace/recorder/main.ts'),
  'event-writer': source('src-main/trace/recorder/event-writer.ts'),
  reader: source('src-main/trace/reader/main.ts'),
  writer: source('src-main/trace/writer/main.ts'),
  audit: source('src-main/checks/disks/main.ts'),
  checker: source('src-main/checks/trace/main.ts'),
};

/** An installed lab has no other dependency. */
const NATIVE_PACKAGE = 'better-sqlite3';
/** Keep the output flat, so that `import.meta.dirname` is `out/main` in every file. */
const MAIN_OUTPUT = {
  entryFileNames: '[name].js',
  chunkFileNames: '[name]-[hash].js',
  // Doc comments only make the packages larger. Licence comments stay.
  comments: { jsdoc: false },
};

/** The modules with which the most common commands start. None of them may have an effect when it is imported. */
const COMMON_STARTS = [
  'cli/program.ts',
  'cli/run-action.ts',
  'cli/run/scenarios.ts',
  'cli/exercise-list.ts',
  'cli/run/run.ts',
  'cli/runs.ts',
  'cli/traces/check.ts',
  'cli/traces/diagnose.ts',
  'cli/traces/report.ts',
  'explain/summary/opening/load-run-account.ts',
  'report/write-report.ts',
  'scenarios/run-simulated.ts',
].map((file) => normalizePath(source(`src-main/${file}`)));

/**
 * Returns a function that names a module's chunk after the `starts` that import it, directly or not. The bundler would
 * do the same for every entry and dynamic import, which leaves one command with hundreds of small chunks to load.
 */
function groupByImporters(starts: readonly string[]): Rolldown.CodeSplittingNameFunction {
  let imported: Set<string>[] | undefined;
  return (id, context) => {
    imported ??= starts.map((start) => {
      if (context.getModuleInfo(start) === null) throw new Error(`${start} is not part of the build.`);
      const found = new Set([start]);
      for (const one of found)
        for (const next of context.getModuleInfo(one)?.importedIds ?? []) found.add(next);
      return found;
    });
    const importers = imported.flatMap((found, at) => (found.has(id) ? [at.toString(36)] : []));
    return importers.length === 0 ? null : `shared-${importers.join('')}`;
  };
}

/** Bundles each entry by itself, because finding and linking shared chunks takes a quarter of its startup time. */
function withoutSharedChunks(inputs: Readonly<Record<string, string>>): Plugin {
  return {
    name: 'without-shared-chunks',
    async writeBundle({ dir = '' }) {
      for (const [name, file] of Object.entries(inputs)) {
        await build({
          configFile: false,
          logLevel: 'warn',
          publicDir: false,
          plugins: [precomputedModules(), requireExternals()],
          ssr: { noExternal: true, external: [NATIVE_PACKAGE] },
          build: {
            ssr: true,
            target: NODE,
            outDir: dir,
            emptyOutDir: false,
            rolldownOptions: {
              input: { [name]: file },
              checks: { bundlerTimings: false },
              output: { ...MAIN_OUTPUT, chunkFileNames: `${name}-[hash].js` },
            },
          },
        });
      }
    },
  };
}

/**
 * Loads Node.js's modules and SQLite as `require` does. An `import` evaluates every export, even those that are meant
 * to load on demand: importing `node:http` loads the whole client of `fetch`.
 */
function requireExternals(): Plugin {
  return {
    name: 'require-externals',
    renderChunk: {
      order: 'post',
      handler(code) {
        return code.replaceAll(
          /^import (?:([\w$]+),? )?(?:(\{[^}]*\}) )?from "([^".]+)";$/gm,
          (statement, whole: string | undefined, names: string | undefined, id: string) => {
            if (id !== NATIVE_PACKAGE && !isBuiltin(id)) return statement;
            const module = isBuiltin(id)
              ? `globalThis.process.getBuiltinModule("${id}")`
              : `globalThis.process.getBuiltinModule("node:module").createRequire(import.meta.url)("${id}")`;
            const patterns = [whole, names?.replaceAll(' as ', ': ')].filter((one) => one !== undefined);
            return `const ${patterns.map((pattern) => `${pattern} = ${module}`).join(', ')};`;
          },
        );
      },
    },
  };
}

/** Replaces each `*.precomputed.ts` with its results, so that no process parses shipped files to list them. */
function precomputedModules(): Plugin {
  return {
    name: 'precomputed-modules',
    load: { filter: { id: PRECOMPUTED_MODULE }, handler: precomputeModule },
  };
}

const FIGURE_FONT_PACKAGE = source('node_modules/@expo-google-fonts/arimo');
const WINDOW_FONT_LICENCES = {
  inter: source('node_modules/@fontsource-variable/inter/LICENSE'),
  'jetbrains-mono': source('node_modules/@fontsource-variable/jetbrains-mono/LICENSE'),
};

/** Emits the files that the command line reads from the folder of its scripts when it writes a PDF figure. */
function pdfFiles(): Plugin {
  const files = {
    'figure-font.ttf': path.join(FIGURE_FONT_PACKAGE, '400Regular/Arimo_400Regular.ttf'),
    // The character table of fontkit.
    'data.trie': source('node_modules/unicode-properties/data.trie'),
  };
  return {
    name: 'pdf-files',
    generateBundle() {
      for (const [fileName, file] of Object.entries(files))
        this.emitFile({ type: 'asset', fileName, source: readFileSync(file) });
    },
  };
}

/**
 * Emits the licences of fonts, because the bundler lists only those of scripts.
 *
 * @param files The licence file of each font.
 */
function fontLicences(files: Readonly<Record<string, string>>): Plugin {
  return {
    name: 'font-licences',
    generateBundle() {
      const source = Object.entries(files)
        .map(([font, file]) => `## ${font} (font)\n\n${readFileSync(file, 'utf8').trim()}\n`)
        .join('\n');
      this.emitFile({ type: 'asset', fileName: 'font-licences.md', source });
    },
  };
}

/** Builds one script of the replay page into `out/replay`, with everything that it imports inlined. */
async function buildReplayScript(name: string, entry: string, config: InlineConfig = {}): Promise<void> {
  await build({
    configFile: false,
    logLevel: 'warn',
    publicDir: false,
    ...config,
    // A classic script has no `import.meta`. SQLite uses its URL only to find files that the page embeds.
    define: { 'process.env.NODE_ENV': '"production"', 'import.meta.url': '"about:blank"' },
    build: {
      target: BROWSER,
      outDir: source('out/replay'),
      emptyOutDir: false,
      lib: { entry: source(entry), name, formats: ['iife'], fileName: () => `${name}.js`, cssFileName: name },
      ...config.build,
    },
  });
}

/** Emits SQLite's WebAssembly module and the licence notice at the top of its JavaScript. */
function sqliteModule(): Plugin {
  const NOTICE = /\/\* @preserve\n(\*\*\n\*\* LICENSE[^]*?)\*\//;
  const wasm = source('node_modules/@sqlite.org/sqlite-wasm/dist/sqlite3.wasm');
  return {
    name: 'sqlite-module',
    enforce: 'pre',
    transform(code) {
      const notice = NOTICE.exec(code)?.[1]?.replaceAll(/^\*\* ?/gm, '');
      if (notice === undefined) return undefined;
      this.emitFile({ type: 'asset', fileName: 'sqlite3.wasm', source: readFileSync(wasm) });
      this.emitFile({ type: 'asset', fileName: 'sqlite-licences.md', source: `## SQLite\n${notice}` });
      // Otherwise the bundler would inline every file that SQLite can load by URL, including the module.
      return code.replaceAll('import.meta.url', '"about:blank"');
    },
  };
}

/** Removes the fonts of scripts other than Latin. A replay page uses the system's fonts for those. */
const latinFontsOnly = {
  postcssPlugin: 'latin-fonts-only',
  Once(sheet: { walkAtRules(name: string, visit: (rule: { remove(): void }) => void): void }): void {
    sheet.walkAtRules('font-face', (rule) => {
      if (!String(rule).includes('-latin-wght-')) rule.remove();
    });
  },
};

/** Leaves out what a replay page does not offer: PDF figures, and views such as SQL with its large editor. */
function withoutLabViews(): Plugin {
  const EMPTY = '\0empty-view';
  return {
    name: 'without-lab-views',
    enforce: 'pre',
    resolveId: (id) =>
      /\/(?:(?:Home|Exercises|Stages|Experiments|Editor|Compare|Query)View\.vue|render-pdf\.ts)$/.test(id)
        ? EMPTY
        : undefined,
    load: (id) => (id === EMPTY ? 'export default {};' : undefined),
  };
}

/** Builds the viewer that `src-main/report/replay-page.ts` embeds in every replay page. */
function replayViewer(): Plugin {
  return {
    name: 'replay-viewer',
    apply: 'build',
    async writeBundle() {
      await buildReplayScript('loader', 'src-main/replay/loader.ts', { build: { emptyOutDir: true } });
      await buildReplayScript('worker', 'src-main/replay/worker.ts', {
        plugins: [sqliteModule()],
        build: { license: { fileName: 'worker-licences.md' } },
      });
      await buildReplayScript('window', 'src-renderer/main.ts', {
        root: source('src-renderer'),
        plugins: [withoutLabViews(), vue(), tailwindcss(), fontLicences(WINDOW_FONT_LICENCES)],
        css: { postcss: { plugins: [latinFontsOnly] } },
        build: { license: { fileName: 'window-licences.md' } },
      });
    },
  };
}

export default defineConfig({
  main: {
    plugins: [precomputedModules(), requireExternals(), withoutSharedChunks(standaloneEntries), pdfFiles()],
    define: { BUNDLED_CODE_IDENTITY: JSON.stringify(hashTrialSources(source('src-main'))) },
    build: {
      target: NODE,
      // Bundle these packages. Otherwise each child process would resolve and compile hundreds of files at
      // every start. It also leaves better-sqlite3 as the only dependency of an installed lab.
      externalizeDeps: {
        exclude: [
          '@exodus/bytes',
          'commander',
          'csv-parse',
          'fontkit',
          'jsep',
          'msgpackr',
          'pdfkit',
          'pino',
          'string-width',
          'tar',
          'uuid',
          'ws',
          'yaml',
          'yauzl',
          'zod',
        ],
      },
      license: { fileName: 'licences.md' },
      rolldownOptions: {
        // The standalone entries are replaced afterwards. They are here so that their packages' licences are listed.
        input: { ...entries, ...standaloneEntries },
        // Otherwise every build would warn that the precomputed modules take a few seconds.
        checks: { bundlerTimings: false },
        preserveEntrySignatures: 'allow-extension',
        output: {
          ...MAIN_OUTPUT,
          codeSplitting: {
            includeDependenciesRecursively: false,
            groups: [{ name: groupByImporters(COMMON_STARTS) }],
          },
        },
      },
    },
  },
  preload: {
    build: {
      target: NODE,
      // A sandboxed preload script can require only Electron.
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: source('src-main/desktop/preload/preload.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: source('src-renderer'),
    // A placeholder that the host replaces each time it serves the page. See src-main/lab/files/ui-files.ts.
    html: { cspNonce: 'NONCE-OF-THIS-LOAD' },
    plugins: [
      vue(),
      tailwindcss(),
      fontLicences({ ...WINDOW_FONT_LICENCES, arimo: path.join(FIGURE_FONT_PACKAGE, 'LICENSE_FONT') }),
      replayViewer(),
    ],
    build: {
      target: BROWSER,
      license: { fileName: 'licences.md' },
      minify: true,
      chunkSizeWarningLimit: 2_000,
      // Do not inline fonts and pictures, because the content security policy forbids data: URLs for fonts.
      assetsInlineLimit: 0,
      rolldownOptions: { input: source('src-renderer/index.html') },
    },
  },
});
