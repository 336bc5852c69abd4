/** Helpers for a user's first steps with an installed lab: running a command and opening the window. */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { setTimeout as wait } from 'node:timers/promises';
import { promisify } from 'node:util';
import { chromium, type Page } from 'playwright';

const PAINTED_MS_MAX = 60_000;

type Environment = Readonly<Record<string, string | undefined>>;

/** Runs the `leader-crash` scenario, and throws unless it passes on real processes. */
export async function runLeaderCrash(command: string, environment: Environment): Promise<void> {
  // On Windows the command is a batch file, which needs a shell.
  const shell = process.platform === 'win32';
  const { stdout } = await promisify(execFile)(
    shell ? `"${command}"` : command,
    ['run', 'leader-crash', '--json'],
    { env: environment as NodeJS.ProcessEnv, shell },
  );
  const answer = JSON.parse(stdout) as { ok: boolean; engine: string };
  if (!answer.ok || answer.engine !== 'process') throw new Error(`leader-crash did not pass:\n${stdout}`);
}

/**
 * Opens the window, waits for its first paint, calls `look`, and then stops the app. Returns the time to
 * first paint in milliseconds.
 */
export async function openWindow(
  program: string,
  switches: readonly string[],
  environment: Environment,
  look: (page: Page) => Promise<void>,
): Promise<number> {
  const startedMs = performance.now();
  const app = spawn(program, ['--remote-debugging-port=0', ...switches], {
    env: environment as NodeJS.ProcessEnv,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const ended = new Promise((resolve) => app.once('close', resolve));
  try {
    const browser = await chromium.connectOverCDP(await debuggingAddress(app));
    const page = await firstPage(() => browser.contexts()[0]?.pages()[0]);
    await page.waitForFunction(
      () => performance.getEntriesByName('first-contentful-paint').length > 0,
      null,
      {
        timeout: PAINTED_MS_MAX,
      },
    );
    const paintedMs = performance.now() - startedMs;
    await look(page);
    return paintedMs;
  } finally {
    // Kill the app, which also closes the debugging connection. Closing the connection first can take half a
    // minute.
    app.kill();
    await ended;
  }
}

function debuggingAddress(app: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let said = '';
    app.once('error', reject);
    app.once('exit', (code) => reject(new Error(`The app exited with code ${String(code)}:\n${said}`)));
    app.stderr?.setEncoding('utf8').on('data', (text: string) => {
      said += text;
      const address = /DevTools listening on (ws:\S+)/.exec(said)?.[1];
      if (address !== undefined) resolve(address);
    });
  });
}

async function firstPage(find: () => Page | undefined): Promise<Page> {
  for (const startedMs = performance.now(); performance.now() - startedMs < PAINTED_MS_MAX; await wait(50)) {
    const page = find();
    if (page !== undefined) return page;
  }
  throw new Error(`No window opened within ${PAINTED_MS_MAX / 1_000} s`);
}

/** Navigates to the licences as a user does, and returns the title of Chromium's licence page. */
export async function readLicences(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Help', exact: true }).first().click();
  await page.getByRole('button', { name: 'Licences', exact: true }).click();
  const opened = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Chromium and its components' }).click();
  const licences = await opened;
  // Wait only for the title, because the full text can take a minute to load on a busy machine.
  let title = '';
  for (const startedMs = performance.now(); title === ''; await wait(50)) {
    if (performance.now() - startedMs > PAINTED_MS_MAX)
      throw new Error("Chromium's licence page did not load.");
    title = await licences.title();
  }
  return title;
}
