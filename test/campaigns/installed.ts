/**
 * `npm run campaign -- installed PACKAGE.deb [STARTS] [--bare]`: run as root. Installs the package, uses it
 * as a new unprivileged user with Chromium's sandbox on, upgrades it while a cluster runs, removes it, and
 * checks for leftovers. It also starts the app STARTS more times, to check that the window always appears.
 *
 * The script needs Xvfb. With `--bare`, it runs in a minimal new Debian system in a separate folder, which
 * needs `debootstrap`.
 */
import { copyFileSync, existsSync, rmSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { open, PAINTED_MS_MAX, quit } from '../installed/app.ts';
import { inBareDebian, mountSystem } from '../installed/bare-debian.ts';
import { checkNoLeftovers } from '../installed/leftovers.ts';
import { reportCheck, Machine, USER } from '../installed/machine.ts';
import {
  checkUpgradeWhileRunning,
  checkInstalledApp,
  checkInstalledCommands,
} from '../installed/user-journey.ts';

/** The Debian packages that any desktop system has for its application menu, file types and URL handlers. */
const OF_A_DESKTOP = ['libglib2.0-bin', 'shared-mime-info', 'desktop-file-utils'];
const USAGE = 'As root: npm run campaign -- installed PACKAGE.deb [STARTS] [--bare]';

/** Reports an error without stopping, so that the cleanup still runs. */
function tell(error: unknown): void {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}

async function startOften(machine: Machine, starts: number): Promise<void> {
  const times: number[] = [];
  for (let start = 0; start < starts; start++) {
    const opened = await open(machine);
    times.push(opened.paintedMs);
    await quit(machine, opened);
  }
  const slowest = Math.round(Math.max(...times));
  reportCheck(`${starts} starts, the slowest ${slowest} ms`, slowest < PAINTED_MS_MAX);
}

async function tryOn(machine: Machine, file: string, starts: number): Promise<void> {
  copyFileSync(file, machine.path('/tmp/quorum-lab.deb'));
  machine.install('/tmp/quorum-lab.deb');
  machine.addUser();
  try {
    checkInstalledCommands(machine);
    machine.install(...OF_A_DESKTOP);
    await machine.startDisplay();
    await checkInstalledApp(machine);
    if (starts > 0) await startOften(machine, starts);
    await checkUpgradeWhileRunning(machine, file);
  } catch (error) {
    tell(error);
  } finally {
    machine.stopDisplay();
    for (const name of ['quorum-lab.deb', 'quorum-lab-next.deb'])
      rmSync(machine.path(`/tmp/${name}`), { force: true });
    for (const { pid } of machine.appProcesses()) process.kill(pid, 'SIGKILL');
    machine.asRoot('apt-get', 'purge', '--yes', '--quiet', 'quorum-lab');
    try {
      checkNoLeftovers(machine);
    } finally {
      machine.asRoot('userdel', '--remove', USER);
    }
  }
}

async function main(): Promise<void> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: { bare: { type: 'boolean' }, root: { type: 'string' } },
  });
  const [file, starts = '0'] = positionals;
  if (file === undefined || !existsSync(file) || process.getuid?.() !== 0) throw new Error(USAGE);
  if (values.bare) {
    process.exitCode = inBareDebian((root) => [import.meta.filename, file, starts, '--root', root]);
    return;
  }
  if (values.root !== undefined) mountSystem(values.root);
  await tryOn(new Machine(values.root ?? '/'), file, Number(starts));
}

try {
  await main();
} catch (error) {
  tell(error);
}
