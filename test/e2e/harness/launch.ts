/**
 * Launches the real window: either the desktop app in Electron, or a browser connected to `quorum-lab serve`.
 * Each gets its own data folder, and both show the same page.
 */
import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { createRequire } from 'node:module';
import os from 'node:os';
import path from 'node:path';
import { _electron, chromium, type Browser, type Page } from 'playwright';
import { inject } from 'vitest';
import type { Missing } from '../../runner/missing.ts';
import { isFullSize } from '../../support/full-size.ts';
import { waitAfterActions } from './idle.ts';
import { LISTENER, mainProcess, type MainProcess } from './main-process.ts';
import { watchProblems, type Problems } from './problems.ts';
import './provided.ts';
import { controlViewport } from './viewport.ts';

export type WindowKind = 'desktop' | 'browser';

export interface LaunchOptions {
  /** Traces and links to pass as command-line arguments. */
  readonly open?: readonly string[];
  /** An existing data folder for the lab to use. It is not removed when the window closes. */
  readonly home?: string;
  /** The page size in CSS pixels, before zoom. */
  readonly size?: { readonly width: number; readonly height: number };
  /** Keeps the animations, which the suites otherwise turn off because they cost CPU time. */
  readonly animated?: boolean;
}

export interface LabWindow {
  readonly kind: WindowKind;
  readonly page: Page;
  readonly problems: Problems;
  /** The lab's data folder. */
  readonly home: string;
  /** The id of the process that hosts the lab. */
  readonly pid: number;
  /** Set only for the desktop app. */
  readonly electron: MainProcess | undefined;
  /** Resizes the window, and waits until the page is laid out at that size. */
  resize(width: number, height: number): Promise<void>;
  /** Sets the browser zoom, and waits likewise. A factor of 1.5 makes everything 50% larger in the same window. */
  zoom(factor: number): Promise<void>;
  /** Takes a PNG screenshot of the page. */
  screenshot(): Promise<Buffer>;
  /** Shuts down the page and the lab gracefully, and removes the temporary data folder. */
  close(): Promise<void>;
}

const root = path.resolve(import.meta.dirname, '../../..');
const SIZE = { width: 1280, height: 800 };
const SHOWN = '#app > *';
const CLOSE_MS_MAX = 20_000;
/**
 * Playwright's loader, which delays the app until Playwright has attached. Without it, the app and Playwright
 * race and occasionally deadlock.
 */
const DRIVER = path.join(
  path.dirname(createRequire(import.meta.url).resolve('playwright-core/package.json')),
  'lib/server/electron/loader.js',
);

/** Returns the reason why this kind of window cannot be opened on this machine, or undefined if it can. */
export function findMissingRequirement(kind: WindowKind): Missing | undefined {
  const found = inject(kind === 'desktop' ? 'electron' : 'chromium');
  return found.available ? undefined : found;
}

export function launch(kind: WindowKind, options: LaunchOptions = {}): Promise<LabWindow> {
  return kind === 'desktop' ? launchDesktop(options) : launchBrowser(options);
}

/**
 * Keeps Chromium's GPU process from exiting at startup, because the window then occasionally never paints. That
 * process exits if there is no GPU, and if it cannot load the software GL that Playwright turns on. The fallback
 * Electron lacks those libraries.
 */
const NO_GRAPHICS_CARD = ['--disable-gpu', '--disable-software-rasterizer'];

/**
 * On Linux, Chromium's sandbox cannot start as root or without user namespaces. Tests may disable it, but the
 * launcher never does so automatically.
 */
const sandboxSwitches = () => (process.platform === 'linux' ? ['--no-sandbox'] : []);

async function dataRoot(given: string | undefined): Promise<{ home: string; remove(): Promise<void> }> {
  if (given) return { home: given, remove: () => Promise.resolve() };
  const home = await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-e2e-'));
  // Retry, because Chromium's processes may still be writing their last files.
  return { home, remove: () => rm(home, { recursive: true, force: true, maxRetries: 10, retryDelay: 100 }) };
}

/** Returns the `DISPLAY` variable for the worker that runs this test file. */
function ownDisplay(): Record<string, string> {
  const displays = inject('displays');
  const name = displays[(Number(process.env['VITEST_POOL_ID'] ?? 1) - 1) % displays.length];
  return name ? { DISPLAY: name } : {};
}

export async function launchDesktop(options: LaunchOptions = {}): Promise<LabWindow> {
  const runtime = inject('electron');
  if (!runtime.available) throw new Error(runtime.reason);
  const { home, remove } = await dataRoot(options.home);
  const socketFolder = await mkdtemp(path.join(os.tmpdir(), 'main-'));
  // On Windows, a local socket is a named pipe.
  const socket = path.join(process.platform === 'win32' ? '\\\\?\\pipe' : '', socketFolder, 'socket');
  const application = await _electron.launch({
    executablePath: runtime.executable,
    args: ['-r', LISTENER, ...sandboxSwitches(), ...NO_GRAPHICS_CARD, root, ...(options.open ?? [])],
    env: {
      ...definedEnvironment(),
      ...ownDisplay(),
      QUORUM_LAB_HOME: home,
      QUORUM_LAB_TEST_DRIVER: DRIVER,
      QUORUM_LAB_TEST_SOCKET: socket,
    },
    timeout: 30_000,
  });
  const { pid } = application.process();
  if (pid === undefined) throw new Error('Electron has no process id');
  const page = await application.firstWindow();
  const electron = await mainProcess(application, socket);
  const problems = watchProblems(page);
  waitAfterActions(page);
  const viewport = controlViewport(page, options.size ?? SIZE, (wanted) =>
    electron.evaluate(({ BrowserWindow }, { width, height, zoom }) => {
      const [shown] = BrowserWindow.getAllWindows();
      shown?.setContentSize(width, height);
      shown?.webContents.setZoomFactor(zoom);
      return { width, height, ...shown?.getContentBounds(), zoom };
    }, wanted),
  );
  const window: LabWindow = {
    kind: 'desktop',
    page,
    problems,
    home,
    pid,
    electron,
    ...viewport,
    // Use Electron's `capturePage`, because Playwright's screenshots ignore resizing and keep the window's
    // initial size.
    async screenshot() {
      const png = await electron.evaluate(async ({ BrowserWindow }) => {
        const image = await BrowserWindow.getAllWindows()[0]?.webContents.capturePage();
        return image?.toPNG().toString('base64');
      });
      return Buffer.from(png ?? '', 'base64');
    },
    async close() {
      await inTime(application.close(), 'the desktop app', () => application.process().kill('SIGKILL'));
      await rm(socketFolder, { recursive: true, force: true });
      await remove();
    },
  };
  await prepareDesktop(window, options);
  return window;
}

const motionOf = ({ animated = isFullSize }: LaunchOptions) => (animated ? 'no-preference' : 'reduce');

/** Applies the options for the window's appearance, and waits until the page is shown. */
export async function prepareDesktop({ page, resize }: LabWindow, options: LaunchOptions): Promise<void> {
  const { width, height } = options.size ?? SIZE;
  await page.emulateMedia({ colorScheme: 'light', reducedMotion: motionOf(options) });
  await page.waitForSelector(SHOWN);
  await resize(width, height);
}

export function launchChromium(): Promise<Browser> {
  const found = inject('chromium');
  if (!found.available) throw new Error(found.reason);
  return chromium.launch({
    executablePath: found.executable,
    args: [...sandboxSwitches(), ...NO_GRAPHICS_CARD],
  });
}

async function launchBrowser(options: LaunchOptions = {}): Promise<LabWindow> {
  const { home, remove } = await dataRoot(options.home);
  const server = await serveLab(home, options.open ?? []);
  const browser = await launchChromium();
  const size = options.size ?? SIZE;
  const context = await browser.newContext({ viewport: size, reducedMotion: motionOf(options) });
  const page = await context.newPage();
  const problems = watchProblems(page);
  waitAfterActions(page);
  await page.goto(server.address);
  await page.waitForSelector(SHOWN);
  const devtools = await context.newCDPSession(page);
  const viewport = controlViewport(page, size, async ({ width, height, zoom }) => {
    await devtools.send('Emulation.setDeviceMetricsOverride', {
      width: Math.round(width / zoom),
      height: Math.round(height / zoom),
      deviceScaleFactor: zoom,
      mobile: false,
    });
    return { width, height, zoom };
  });
  return {
    kind: 'browser',
    page,
    problems,
    home,
    pid: server.pid,
    electron: undefined,
    ...viewport,
    // Playwright's own screenshot would restore the size that the page started with.
    screenshot: async () => Buffer.from((await devtools.send('Page.captureScreenshot')).data, 'base64'),
    async close() {
      await browser.close();
      await inTime(server.stop(), 'quorum-lab serve', () => process.kill(server.pid, 'SIGKILL'));
      await remove();
    },
  };
}

/** Waits for a process to exit. If it does not exit in time, kills it and fails the test. */
async function inTime(leaving: Promise<void>, who: string, kill: () => void): Promise<void> {
  let late: NodeJS.Timeout | undefined;
  const deadline = new Promise<boolean>((resolve) => {
    late = setTimeout(resolve, CLOSE_MS_MAX, true);
  });
  const wasLate = await Promise.race([leaving.then(() => false), deadline]);
  clearTimeout(late);
  if (!wasLate) return;
  kill();
  throw new Error(`${who} did not exit within ${CLOSE_MS_MAX / 1000} s of being asked to`);
}

interface Served {
  readonly address: string;
  readonly pid: number;
  stop(): Promise<void>;
}

/**
 * Starts `quorum-lab serve` on a free port. Uses the built CLI, which needs half as much CPU time to start as
 * the sources do.
 */
function serveLab(home: string, open: readonly string[]): Promise<Served> {
  return startServer(home, ['out/main/cli.js', 'serve', ...open]);
}

/** Starts a server and resolves once it has printed its URL. */
export function startServer(home: string, [file = '', ...args]: readonly string[]): Promise<Served> {
  const child = spawn(process.execPath, [path.join(root, file), ...args], {
    cwd: root,
    env: { ...process.env, QUORUM_LAB_HOME: home },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const ended = new Promise<void>((resolve) => child.once('exit', () => resolve()));
  return new Promise((resolve, reject) => {
    let said = '';
    const hear = (chunk: Buffer) => {
      said += chunk.toString();
      const address = /http:\/\/127\.0\.0\.1:\d+\/\S*/.exec(said)?.[0];
      const { pid } = child;
      if (!address || pid === undefined) return;
      resolve({
        address,
        pid,
        stop() {
          child.kill('SIGTERM');
          return ended;
        },
      });
    };
    child.stdout.on('data', hear);
    child.stderr.on('data', hear);
    child.once('error', reject);
    child.once('exit', (code) => reject(new Error(`${file} exited with code ${code}:\n${said}`)));
  });
}

function definedEnvironment(): Record<string, string> {
  return Object.fromEntries(
    Object.entries(process.env).filter((entry): entry is [string, string] => entry[1] !== undefined),
  );
}
