/**
 * Takes screenshots of every view of recorded runs for visual review. Also checks that nothing is clipped and
 * that axe finds no serious problems.
 */
import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { loadBuiltInScenario } from '../../src-main/scenarios/scenario.ts';
import { withRateLimit } from '../cluster/harness/scenario-folder.ts';
import { itInCampaign } from '../support/full-size.ts';
import { expectAccessible } from './harness/accessible.ts';
import { inWindow } from './harness/every-window.ts';
import { openRun } from './harness/home.ts';
import type { LabWindow } from './harness/launch.ts';
import { goTo } from './harness/navigation.ts';
import { checkAllSizes } from './harness/pictures.ts';
import { cli, recordedCrash } from './harness/recorded-crash.ts';
import { inOneWindow } from './harness/shared-window.ts';
import { simulatedTrace } from './harness/simulated-trace.ts';

const root = path.resolve(import.meta.dirname, '../..');
const WAIT_MS = 30_000;

let folder: string;
/** A complete trace of the leader-crash scenario. */
let crash: string;
/** A truncated trace of the same scenario, whose lab was killed during the run. */
let cutOff: string;

beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-gallery-'));
  cutOff = path.join(folder, 'cut-off.qlab');
  crash = await recordedCrash(3);
  await recordAndKill(cutOff);
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

/** Starts a run, and kills its lab as soon as the first leader is lost or a second one is elected. */
async function recordAndKill(trace: string): Promise<void> {
  const scenario = path.join(folder, 'leader-crash.yaml');
  writeFileSync(scenario, withRateLimit(loadBuiltInScenario('leader-crash').text));
  const lab: ChildProcess = spawn(process.execPath, [cli, 'run', scenario, '--trace', trace, '--json'], {
    cwd: root,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  await new Promise<void>((resolve) => {
    let told = '';
    lab.stderr?.setEncoding('utf8').on('data', (text: string) => {
      told += text;
      if (/no leader|is the leader.*is the leader/s.test(told)) lab.kill('SIGKILL');
    });
    lab.once('exit', () => resolve());
  });
  // The window has another data folder, so it cannot recover this run. Any command with the same folder does.
  await vi.waitFor(
    () => {
      const info = JSON.parse(
        execFileSync(process.execPath, [cli, 'trace', 'info', trace, '--json'], {
          encoding: 'utf8',
          stdio: 'pipe',
        }),
      );
      expect([info.status, info.isMissingEvents]).toEqual(['truncated', undefined]);
    },
    { timeout: WAIT_MS },
  );
}

/** Drops a file that is not a trace, and checks the error that the window shows. */
async function refusesNotes(window: LabWindow): Promise<void> {
  const { page } = window;
  await dropFile(page, 'no-trace.qlab', Buffer.from('this is a text, not a trace'));
  // The error differs in the desktop app, which opens files by path: a file that the page created has no
  // path.
  const reason = window.kind === 'desktop' ? /Only local files/ : /no-trace\.qlab/;
  await page.getByRole('alert').filter({ hasText: reason }).waitFor({ timeout: WAIT_MS });
  await checkAllSizes(window, 'home-refused');
  await page.getByRole('heading', { name: /^Run a real cluster/ }).waitFor();
}

inOneWindow('desktop', 'the gallery', (look) => {
  // Runs only in the exhaustive campaign, because the browser test below already covers a rejected file.
  itInCampaign('shows an empty Home, and the reason why a file was rejected', async () => {
    const window = await look();
    await window.page.getByRole('heading', { name: /^Run a real cluster/ }).waitFor({ timeout: WAIT_MS });
    await checkAllSizes(window, 'home-empty');
    await refusesNotes(window);
  });

  it('shows a saved run in Summary, Cluster, Timeline and Latency', async () => {
    const window = await look(crash);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    for (const view of ['Summary', 'Cluster', 'Timeline', 'Latency']) {
      await goTo(page, view);
      await page.keyboard.press('Home');
      await page.keyboard.press('E');
      await page.keyboard.press('E');
      await expectAccessible(page);
      await checkAllSizes(window, `${view.toLowerCase()}-replay`);
    }
    await page.keyboard.press('Control+K');
    await page.getByRole('listbox', { name: 'Results' }).waitFor();
    await checkAllSizes(window, 'palette');
    await page.keyboard.press('Escape');
    await page.keyboard.press('?');
    await page.getByRole('article', { name: 'Help' }).waitFor();
    await expectAccessible(page);
    await checkAllSizes(window, 'help');
    await page.getByRole('button', { name: 'Getting started' }).click();
    await page.getByRole('heading', { name: 'Getting started' }).waitFor();
    await page.getByRole('searchbox', { name: 'Search Help' }).fill('clock-drift');
    await page
      .getByRole('button', { name: /clock-drift/ })
      .first()
      .click();
    await page
      .getByRole('heading', { name: /clock-drift/ })
      .first()
      .waitFor();
    await page.getByRole('searchbox', { name: 'Search Help' }).fill('');
    await goTo(page, 'Home');
    await checkAllSizes(window, 'home');
  });

  it('marks a truncated run as truncated', async () => {
    const window = await look(cutOff);
    const { page } = window;
    await page.getByText('Truncated', { exact: true }).waitFor({ timeout: WAIT_MS });
    await goTo(page, 'Timeline');
    await expectAccessible(page);
    await checkAllSizes(window, 'timeline-cut-off');
  });
});

// This test runs in a browser, because the desktop app opens files by path and a file that the page creates
// has no path. The desktop tests pass files as command-line arguments instead.
inWindow('browser', 'a dropped file', (open) => {
  it('is rejected with a reason if it is not a trace, and otherwise opens and appears in the list of runs', async () => {
    const window = await open();
    const { page } = window;
    await page.getByRole('heading', { name: /^Run a real cluster/ }).waitFor({ timeout: WAIT_MS });
    await refusesNotes(window);
    const small = await simulatedTrace();
    await dropFile(page, 'small.qlab', readFileSync(small));
    rmSync(path.dirname(small), { recursive: true });
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await openRun(page, 'A leader cut off');
  });
});

async function dropFile(page: Page, name: string, bytes: Buffer): Promise<void> {
  const transfer = await page.evaluateHandle(
    ({ text, fileName }) => {
      const data = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
      const held = new DataTransfer();
      held.items.add(new File([data], fileName));
      return held;
    },
    { text: bytes.toString('base64'), fileName: name },
  );
  await page.dispatchEvent('body', 'dragover', { dataTransfer: transfer });
  await page.dispatchEvent('body', 'drop', { dataTransfer: transfer });
}
