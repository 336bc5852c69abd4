/**
 * `npm start`: opens the desktop app. If Electron cannot start, it prints the reason and a fix, and serves
 * the UI to a browser instead.
 *
 * The Electron checks run in parallel with the build.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import path from 'node:path';
import { exitWhenNpmExits } from '../../runtime/npm.ts';
import { parseArguments, USAGE, type StartArguments } from './arguments.ts';
import { ensureBuilt } from './build.ts';
import {
  checkElectronBinary,
  checkDisplay,
  checkSandbox,
  localSystemInfo,
  type StartupProblem,
} from './startup-checks.ts';
import { downloadElectron, findElectron } from './electron-binary.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const say = (line: string) => console.error(line);

/**
 * If Electron fails within this time after launch, the launcher assumes that it never showed a usable window.
 */
const EARLY_MS = 10_000;

type Decision = { readonly executable: string } | StartupProblem;

/**
 * Decides whether Electron can start. The checks run from cheapest to most expensive, so that Electron is not
 * downloaded on a machine that cannot run it.
 */
async function decide(given: StartArguments, installed = findElectron(root)): Promise<Decision> {
  const noDisplay = checkDisplay(localSystemInfo);
  if (noDisplay) return noDisplay;
  if (installed && !installed.found) return installed;
  if (!given.noSandbox) {
    const noSandbox = await checkSandbox(localSystemInfo, installed?.executable);
    if (noSandbox) return noSandbox;
  }
  if (installed) return (await checkElectronBinary(localSystemInfo, installed.executable)) ?? installed;
  // Some checks of the sandbox need the binary, so all checks run again after the download.
  return decide(given, await downloadElectron(root, say));
}

/** True once this process has been asked to stop. The browser fallback is then skipped. */
let isStopping = false;

/** Forwards signals to the child and resolves with its exit code. */
function follow(child: ChildProcess): Promise<number> {
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      isStopping = true;
      child.kill(signal);
    });
  }
  return new Promise((resolve, reject) => {
    child.once('error', reject);
    child.once('exit', (code) => resolve(isStopping ? 0 : (code ?? 1)));
  });
}

async function openDesktop(executable: string, given: StartArguments): Promise<number> {
  const switches = [...(given.noSandbox ? ['--no-sandbox'] : []), ...given.switches];
  const files = given.open.map((item) => (item.includes('://') ? item : path.resolve(item)));
  return follow(spawn(executable, [...switches, root, ...files], { stdio: 'inherit' }));
}

function serveToBrowser(given: StartArguments): Promise<number> {
  const command = [path.join(root, 'src-main/cli/main.ts'), 'serve', ...given.open];
  // Give the child an IPC channel so that it never outlives this process: it exits when the channel closes.
  return follow(spawn(process.execPath, command, { stdio: ['inherit', 'inherit', 'inherit', 'ipc'] }));
}

const reportFallback = ({ reason, remedy }: StartupProblem) =>
  say(
    `Cannot open the desktop window: ${reason}. To fix this, ${remedy}. Serving the window to a browser instead.`,
  );

async function main(): Promise<number> {
  const given = parseArguments(process.argv.slice(2));
  if (given.help) {
    console.log(USAGE);
    return 0;
  }
  const built = ensureBuilt(root, say);
  // Avoid an unhandled rejection while `decide` is running. The failure is reported by the `await` below.
  built.catch(() => undefined);
  const decision = given.browser ? undefined : await decide(given);
  await built;
  if (decision && 'executable' in decision) {
    const startedAt = performance.now();
    const code = await openDesktop(decision.executable, given);
    if (code === 0 || isStopping || performance.now() - startedAt > EARLY_MS) return code;
    reportFallback({
      reason: `Electron exited with code ${code} right after it started`,
      remedy: 'see its output above',
    });
  } else if (decision) {
    reportFallback(decision);
  }
  return serveToBrowser(given);
}

exitWhenNpmExits('start');
try {
  process.exitCode = await main();
} catch (error) {
  say(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
