import path from 'node:path';
import vue from '@vitejs/plugin-vue';
import { defineConfig } from 'vitest/config';
import { compileCacheFolder } from '../src-main/processes/compile-cache.ts';
import { FILES_AT_ONCE, WINDOWS_AT_ONCE } from './runner/files-at-once.ts';
import { LongestFirst } from './runner/longest-first.ts';
import { ALONE } from './runner/named-files.ts';
import { TEST_SEED } from './support/seed.ts';

const root = path.resolve(import.meta.dirname, '..');
/** These files mock modules, so each needs its own module instances. */
const mocked = 'test/unit/**/*.mocked*.test.ts';
/**
 * A cluster under continuous client load uses every CPU, so it would slow down other tests and be slowed down
 * by them.
 */
const live = 'test/e2e/gallery-live.campaign.test.ts';
/** By default Vitest leaves one CPU free, which is half of a small machine. */
const maxWorkers = '100%';

/** These files import components and pages of the manual, which only Vite can load. */
const ofWindow = 'test/unit/window/**/*.test.ts';
/**
 * Lets Node run the sources directly, using its compile cache. This is faster than Vite's module runner,
 * which adds a lookup to every call of an imported function.
 */
const natively = { experimental: { viteModuleRunner: false, nodeLoader: false } } as const;

/** Ends a test or hook that hangs. It is far above their usual durations, so that a busy machine fails none. */
const TIMEOUT_MS = 240_000;

const inProcess = { isolate: false, maxWorkers } as const;
const onProcesses = { ...natively, pool: 'forks' } as const;

const slowInWindows = 'test/e2e/**/*.{slow,nightly,campaign}.test.ts';
const inWindows = {
  ...natively,
  globalSetup: 'test/e2e/setup.ts',
  pool: 'forks',
  // A window shows an update a few frames later, which can take a while on a busy machine.
  expect: { poll: { timeout: 10_000, interval: 100 } },
} as const;

/**
 * The projects say how files run; `test/run.ts` selects which files run.
 * - `unit`: in-process and parallel. Files share their loaded modules, because loading is most of the work. `unit-window` loads them through
 *   Vite, and `unit-mocked` does not share them.
 * - `cluster`: real processes, sockets and disks, three files at a time. Their assertions hold on a busy machine. `cluster-alone` runs one file
 *   at a time.
 * - `e2e`: real windows over a build, up to three files at a time, each on its own display. `e2e-live` runs one file at a time, and
 *   `e2e-quick` downloads no Electron.
 * - `package`: builds and installs the packages.
 * - `bench`: measures speed and cost. It is in no suite, because the results mean little on a busy machine.
 */
export default defineConfig({
  root,
  plugins: [vue()],
  test: {
    runner: path.join(root, 'test/runner/file-sandbox.ts'),
    testTimeout: TIMEOUT_MS,
    hookTimeout: TIMEOUT_MS,
    // With its cache, Vitest would order the files by the results of the previous run.
    cache: false,
    sequence: { sequencer: LongestFirst },
    env: {
      // Hundreds of processes and threads start from the same sources. Compiling them once halves their CPU
      // time.
      NODE_COMPILE_CACHE: compileCacheFolder,
      // A run without a seed would draw one, whether a command, the API or a window starts it.
      QUORUM_LAB_RUN_SEED: String(TEST_SEED),
    },
    // On CPUs with memory protection keys, V8 sometimes loses track of code that threads compile
    // concurrently, and crashes the process (nodejs/node#64500).
    execArgv: process.platform === 'linux' ? ['--no-memory-protection-keys'] : [],
    // The summary of a test run prints only the message of a failed assertion, so that must show the values.
    chaiConfig: { truncateThreshold: 1_000 },
    projects: [
      {
        extends: true,
        test: {
          name: 'unit',
          include: ['test/unit/**/*.test.ts'],
          exclude: [mocked, ofWindow],
          ...inProcess,
          ...natively,
        },
      },
      { extends: true, test: { name: 'unit-window', include: [ofWindow], exclude: [mocked], ...inProcess } },
      {
        extends: true,
        test: { name: 'unit-mocked', include: [mocked], maxWorkers },
      },
      {
        extends: true,
        test: {
          name: 'cluster',
          include: ['test/cluster/**/*.test.ts'],
          exclude: ALONE,
          maxWorkers: FILES_AT_ONCE,
          sequence: { groupOrder: 2 },
          // Share loaded modules between test files, because reloading the lab's sources would cost half a
          // second per file.
          isolate: false,
          // This limits only the tests that are marked as concurrent.
          maxConcurrency: 2,
          ...onProcesses,
        },
      },
      {
        extends: true,
        test: {
          name: 'cluster-alone',
          include: ALONE,
          fileParallelism: false,
          sequence: { groupOrder: 1 },
          ...onProcesses,
        },
      },
      {
        extends: true,
        test: {
          name: 'e2e-quick',
          include: ['test/e2e/**/*.test.ts'],
          exclude: [slowInWindows],
          ...inWindows,
        },
      },
      {
        extends: true,
        test: {
          name: 'e2e',
          include: [slowInWindows],
          exclude: [live],
          maxWorkers: WINDOWS_AT_ONCE,
          // Share loaded modules between test files, because reloading the window driver would cost half a
          // second per file.
          isolate: false,
          ...inWindows,
        },
      },
      {
        extends: true,
        test: {
          name: 'e2e-live',
          include: [live],
          fileParallelism: false,
          sequence: { groupOrder: 1 },
          ...inWindows,
        },
      },
      {
        extends: true,
        test: {
          name: 'package',
          include: ['test/package/**/*.test.ts'],
          pool: 'forks',
          ...natively,
          maxWorkers,
        },
      },
      {
        extends: true,
        test: {
          name: 'bench',
          include: ['test/bench/**/*.bench.test.ts'],
          globalSetup: ['test/e2e/setup.ts'],
          pool: 'forks',
          fileParallelism: false,
          // Benchmarks need what users get: a newly started app, with its animations.
          env: { QUORUM_LAB_FULL_SIZE: '1' },
          testTimeout: 400_000,
        },
      },
    ],
  },
});
