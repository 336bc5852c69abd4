/**
 * Exercises the installed lab as a user would, from the menu entry to an upgrade while a cluster is running.
 */
import { cpSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { goTo } from '../e2e/harness/navigation.ts';
import { KEPT_RUNS, readRuns } from '../servers/causes/stored-runs.ts';
import {
  checkSandbox,
  killLeader,
  open,
  PAINTED_MS_MAX,
  quit,
  currentRunId,
  startCluster,
  startFromMenu,
  type OpenedApp,
} from './app.ts';
import { HOME, reportCheck, until, type Machine } from './machine.ts';
import { nextVersion } from './next-version.ts';

export async function checkInstalledApp(machine: Machine): Promise<void> {
  await startFromMenu(machine);
  const opened = await open(machine);
  const { page } = opened;
  reportCheck(
    `the window is painted after ${Math.round(opened.paintedMs)} ms`,
    opened.paintedMs < PAINTED_MS_MAX,
  );
  await checkSandbox(opened);
  await page.getByRole('heading', { name: /^Run a real cluster/ }).waitFor();
  reportCheck('the window opens on Home', true);
  await startCluster(page);
  await killLeader(page);

  const run = currentRunId(page);
  reportCheck(
    'a second instance defers to the first and exits with code 0',
    machine.asUser('quorum-lab; echo $?').endsWith('0'),
  );
  machine.asUser('quorum-lab run leader-crash --engine simulation --trace ~/incident.qlab --json 2>>~/said');
  machine.asUser('gio open incident.qlab >>~/said 2>&1');
  await until('the trace to open', () => !page.url().includes(run));
  reportCheck('a double-click on a trace opens it in the window', true);
  machine.asUser(`gio open 'quorum-lab://run/${run}/cluster' >>~/said 2>&1`);
  await until('the link to open', () => page.url().includes(run));
  reportCheck('a link opens its run', true);
  await dropLogs(machine, opened);
  await quit(machine, opened);
  reportCheck('no process remains after quitting', true);

  const withTrace = await open(machine, 'gio open incident.qlab >>~/said 2>&1');
  await until('the trace to open', () => currentRunId(withTrace.page) !== '');
  reportCheck('a double-click on a trace starts the app with it', currentRunId(withTrace.page) !== run);
  await quit(machine, withTrace);
}

/** Writes the logs of an etcd cluster whose leader had a slow disk, and returns their paths. */
function writeLogs(machine: Machine): string[] {
  const [stored] = readRuns(path.join(KEPT_RUNS, 'etcd-3.4-json-slow-disk-leader'));
  return Object.entries(stored?.logs ?? {}).map(([member, text]) => {
    writeFileSync(machine.path(`${HOME}/${member}.log`), text);
    return `${HOME}/${member}.log`;
  });
}

export function checkInstalledCommands(machine: Machine): void {
  const result = machine.asUser('quorum-lab run leader-crash --json 2>>~/said');
  reportCheck('a new user runs a scenario on real processes', (JSON.parse(result) as { ok: boolean }).ok);
  const sample = machine.asUser('quorum-lab diagnose samples/etcd-slow-disk 2>>~/said || true');
  reportCheck('the sample logs are diagnosed by name', /slow\s+disk/.test(sample));
  const logs = writeLogs(machine).join(' ');
  const diagnosis = machine.asUser(`cat ${logs} | quorum-lab diagnose - 2>>~/said || true`);
  reportCheck('piped logs are diagnosed', /slow\s+disk/.test(diagnosis));
  const answer = machine.asUser(`quorum-lab what-if ${logs} 2>>~/said`);
  reportCheck(`what-if answers: ${answer.split('\n')[0]}`, /five members/i.test(answer));
}

/** Drags the logs of an etcd cluster from the user's home folder onto the window, and waits for their cause. */
async function dropLogs(machine: Machine, { page }: OpenedApp): Promise<void> {
  const files = writeLogs(machine);
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files, dragOperationsMask: 1 };
  for (const type of ['dragEnter', 'dragOver', 'drop'] as const)
    await devtools.send('Input.dispatchDragEvent', { type, x: 400, y: 300, data });
  const headline = page.getByRole('heading', { name: /had no leader.*slow disk/ });
  reportCheck(`dropped logs are diagnosed: ${await headline.innerText()}`, true);
}

/** Upgrades the package while a cluster is running, and checks that the open window keeps working. */
export async function checkUpgradeWhileRunning(machine: Machine, file: string): Promise<void> {
  const work = mkdtempSync(path.join(tmpdir(), 'quorum-lab-next-'));
  try {
    const opened = await open(machine);
    const { page } = opened;
    await startCluster(page);
    const before = currentRunId(page);
    const next = await nextVersion(file, work);
    cpSync(next.file, machine.path('/tmp/quorum-lab-next.deb'));
    machine.install('/tmp/quorum-lab-next.deb');
    reportCheck(`${next.version} is installed`, machine.asUser('quorum-lab --version') === next.version);
    await killLeader(page, 'after the upgrade ');
    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor();
    await page.getByRole('button', { name: 'Home' }).click();
    await startCluster(page);
    reportCheck('the window from before the upgrade starts another cluster', currentRunId(page) !== before);
    const second = currentRunId(page);
    machine.asUser('gio open incident.qlab >>~/said 2>&1');
    await until('the trace to open', () => ![before, second].includes(currentRunId(page)));
    for (const view of ['Timeline', 'Latency', 'SQL', 'Experiments', 'Learn', 'Help']) await goTo(page, view);
    await page.getByRole('button', { name: 'Getting started' }).click();
    await page.getByRole('heading', { name: 'Getting started' }).first().waitFor();
    reportCheck('the same window opens a trace and every view', true);
    await quit(machine, opened);

    const again = await open(machine, `gio open 'quorum-lab://run/${before}/timeline' >>~/said 2>&1`);
    await until('the run from before the upgrade', () => currentRunId(again.page) === before);
    const log = machine.asUser('cat ~/.local/share/quorum-lab/logs/*');
    reportCheck(
      'the next start runs the new version, which has the runs of the old one',
      log.includes(next.version),
    );
    await quit(machine, again);
  } finally {
    rmSync(work, { recursive: true, force: true });
  }
}
