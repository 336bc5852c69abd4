/** Starts the installed app as a desktop environment would, and drives it as a user would. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { chromium, type Browser, type Page } from 'playwright';
import { reportCheck, HOME, until, type AppProcess, type Machine } from './machine.ts';

const ENTRY = '/usr/share/applications/quorum-lab.desktop';
const OWN_ENTRIES = `${HOME}/.local/share/applications`;
const PORT = 9_333;
export const PAINTED_MS_MAX = 10_000;
/**
 * The number of distinct colours on screen above which the page counts as loaded. Before that, the window
 * shows little more than its background colour.
 */
const COLOURS_MIN = 50;
const ELECTED_MS_MAX = 10_000;

export interface OpenedApp {
  readonly browser: Browser;
  readonly page: Page;
  readonly paintedMs: number;
  /** The errors logged to the page's console. */
  readonly errors: readonly string[];
}

/**
 * Returns the command that launches a `.desktop` file as a desktop environment would, detached from the
 * parent process.
 */
const launch = (entry: string) => `gio launch ${entry} >>~/said 2>&1`;

const isWindow = ({ args }: AppProcess) =>
  !args.some((argument) => argument.startsWith('--type=') || argument.endsWith('.js'));

/**
 * Starts the unmodified menu entry. It has no debugging port, so the only way to see the window is to inspect
 * the screen.
 */
export async function startFromMenu(machine: Machine): Promise<void> {
  const startedMs = performance.now();
  machine.asUser(launch(ENTRY));
  await until('a painted window', () => machine.coloursShown() > COLOURS_MIN);
  const paintedMs = Math.round(performance.now() - startedMs);
  reportCheck(`the menu entry shows a window after ${paintedMs} ms`, paintedMs < PAINTED_MS_MAX);
  await end(machine);
}

/**
 * Opens the app and connects to its window. The inspector fuse is off, so the window is driven through
 * Chromium's debugging port. A temporary per-user copy of the menu entry, which takes precedence over the
 * installed one, enables the port.
 *
 * @param start A shell command that makes the desktop start the app.
 */
export async function open(
  machine: Machine,
  start = launch(`${OWN_ENTRIES}/quorum-lab.desktop`),
): Promise<OpenedApp> {
  const entry = readFileSync(machine.path(ENTRY), 'utf8');
  machine.asUser(`mkdir -p ${OWN_ENTRIES}`);
  const driven = entry.replace(' %U', ` --remote-debugging-port=${PORT} %U`);
  writeFileSync(machine.path(`${OWN_ENTRIES}/quorum-lab.desktop`), driven);
  machine.asUser(`update-desktop-database ${OWN_ENTRIES}`);
  const startedMs = performance.now();
  machine.asUser(start);
  let browser: Browser | undefined;
  await until('the debugging port', async () => {
    browser = await chromium.connectOverCDP(`http://127.0.0.1:${PORT}`).catch(() => undefined);
    return browser !== undefined;
  });
  rmSync(machine.path(OWN_ENTRIES), { recursive: true });
  if (browser === undefined) throw new Error('Cannot connect to the browser');
  const pages = () => browser?.contexts()[0]?.pages() ?? [];
  await until('a page', () => pages().length > 0);
  const [page] = pages();
  if (page === undefined) throw new Error('The browser has no page');
  const errors: string[] = [];
  page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
  page.on('pageerror', (error) => errors.push(error.message));
  await page.getByRole('button', { name: 'Home' }).first().waitFor();
  return { browser, page, errors, paintedMs: performance.now() - startedMs };
}

async function end(machine: Machine): Promise<void> {
  const [window] = machine.appProcesses().filter(isWindow);
  if (window === undefined) throw new Error('The app is not running.');
  process.kill(window.pid, 'SIGTERM');
  await until("the app's processes to exit", () => machine.appProcesses().length === 0, 20_000);
}

export async function quit(machine: Machine, { browser, errors }: OpenedApp): Promise<void> {
  reportCheck(`the page's console has no errors ${errors.join('; ')}`.trim(), errors.length === 0);
  await end(machine);
  await browser.close().catch(() => undefined);
}

/**
 * Checks that renderer processes are sandboxed: restricted by seccomp to a few safe system calls, and in
 * their own PID namespace.
 */
export async function checkSandbox({ browser }: OpenedApp): Promise<void> {
  // Ask Chromium, because a renderer can have the same command line as the zygote that forked it.
  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const pages = processInfo.filter(({ type }) => type === 'renderer').map(({ id }) => id);
  const isConfined = (pid: number) =>
    /^Seccomp:\s*2$/m.test(readFileSync(`/proc/${pid}/status`, 'utf8')) &&
    /^NSpid:\s*\d+\s+\d+/m.test(readFileSync(`/proc/${pid}/status`, 'utf8'));
  reportCheck("the page is in Chromium's sandbox", pages.length > 0 && pages.every(isConfined));
}

const LEADER = 'button[data-role="leader"][data-status="running"]';

export async function startCluster(page: Page): Promise<void> {
  await page
    .getByRole('button', { name: /^Start .*cluster$/ })
    .first()
    .click();
  await page.locator(LEADER).first().waitFor({ timeout: 60_000 });
}

/** Kills the leader and waits for a new one. */
export async function killLeader(page: Page, when = ''): Promise<void> {
  const first = (await page.locator(LEADER).first().getAttribute('data-node')) ?? '';
  await page.locator(`button[data-node="${first}"]`).click();
  await page.keyboard.press('k');
  const killedMs = performance.now();
  await page.locator(`${LEADER}:not([data-node="${first}"])`).first().waitFor({ timeout: ELECTED_MS_MAX });
  const tookMs = Math.round(performance.now() - killedMs);
  reportCheck(`${when}the leader ${first} was killed, and a new leader was elected after ${tookMs} ms`, true);
}

export const currentRunId = (page: Page) => new URL(page.url()).searchParams.get('run') ?? '';
