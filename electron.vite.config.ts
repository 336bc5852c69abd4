import { readFileSync } from 'node:fs';
import path from 'node:path';
import tailwindcss from '@tailwindcss/vite';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'electron-vite';
import { build, type Plugin } from 'vite';

const root = import.meta.dirname;
const source = (file: string) => path.join(root, file);

/** What runs inside Electron keeps to what Electron 33 has, until the official binary is all that is tested. */
process.env['ELECTRON_MAJOR_VER'] = '33';
const NODE = 'node20.18';
const CHROMIUM = 'chrome130';

/** The main process and, beside it, the children that it forks; each is one file of `out/main` by this name. */
const entries = {
  main: source('src-main/desktop/main.ts'),
  cli: source('src-main/cli/main.ts'),
  node: source('src-main/node/main.ts'),
  load: source('src-main/node/client/main.ts'),
  recorder: source('src-main/trace/recorder/main.ts'),
  'event-writer': source('src-main/trace/recorder/event-writer.ts'),
  reader: source('src-main/trace/reader/main.ts'),
  writer: source('src-main/trace/writer/main.ts'),
  exchange: source('src-main/trace/exchange/main.ts'),
  audit: source('src-main/node/audit/main.ts'),
  checker: source('src-main/checks/trace/main.ts'),
  'judge-worker': source('src-main/checks/judge/worker.ts'),
  restorer: source('src-main/node/restore/main.ts'),
  forker: source('src-main/scenarios/forking/main.ts'),
  experimenter: source('src-main/experiments/results/main.ts'),
  simulation: source('src-main/simulation/campaign/worker.ts'),
  trials: source('src-main/experiments/trials/worker.ts'),
  'split-votes': source('src-main/experiments/split-votes/worker.ts'),
};

/** Every run starts them, and somebody waits for it. */
const STARTED_OFTEN: readonly (keyof typeof entries)[] = [
  'node',
  'load',
  'recorder',
  'reader',
  'checker',
  'audit',
  'writer',
];

/** Bundles each once more by itself: finding and linking the chunks that it shares with others takes a quarter of its start. */
function withoutSharedChunks(names: readonly string[]): Plugin {
  return {
    name: 'without-shared-chunks',
    async writeBundle({ dir = '' }) {
      for (const name of names) {
        await build({
          configFile: false,
          logLevel: 'warn',
          publicDir: false,
          build: {
            ssr: path.join(dir, `${name}.js`),
            target: NODE,
            outDir: dir,
            emptyOutDir: false,
            rolldownOptions: { output: { entryFileNames: '[name].js', chunkFileNames: `${name}-[hash].js` } },
          },
        });
      }
    },
  };
}

/** Fonts come through style sheets, of whose packages the bundler lists no licence. */
function fontLicences(): Plugin {
  const fonts = ['inter', 'jetbrains-mono'];
  return {
    name: 'font-licences',
    generateBundle() {
      const source = fonts
        .map((font) =>
          readFileSync(path.join(root, 'node_modules/@fontsource-variable', font, 'LICENSE'), 'utf8'),
        )
        .map((text, at) => `## ${fonts[at] ?? ''} (font)\n\n${text.trim()}\n`)
        .join('\n');
      this.emitFile({ type: 'asset', fileName: 'font-licences.md', source });
    },
  };
}

export default defineConfig({
  main: {
    plugins: [withoutSharedChunks(STARTED_OFTEN)],
    build: {
      target: NODE,
      // Children would look for the hundred files of some and compile them anew at each start, and an installed lab needs better-sqlite3 alone.
      externalizeDeps: { exclude: ['commander', 'msgpackr', 'pino', 'uuid', 'ws', 'yaml', 'zod'] },
      license: { fileName: 'licences.md' },
      rolldownOptions: {
        input: entries,
        // Flat, so that `import.meta.dirname` is `out/main` in every file.
        output: { entryFileNames: '[name].js', chunkFileNames: '[name]-[hash].js' },
      },
    },
  },
  preload: {
    build: {
      target: NODE,
      // A sandboxed preload script may require Electron and nothing else.
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: source('src-main/desktop/preload/preload.ts') },
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: source('src-renderer'),
    // Taken out and put in anew by whoever serves the page: see src-main/lab/ui-files.ts.
    html: { cspNonce: 'NONCE-OF-THIS-LOAD' },
    plugins: [vue(), tailwindcss(), fontLicences()],
    build: {
      target: CHROMIUM,
      license: { fileName: 'licences.md' },
      minify: true,
      chunkSizeWarningLimit: 2_000,
      // Fonts and pictures stay files: the content security policy allows no data: addresses for fonts.
      assetsInlineLimit: 0,
      rolldownOptions: { input: source('src-renderer/index.html') },
    },
  },
});
