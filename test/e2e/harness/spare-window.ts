/**
 * Passes the desktop app from one test to the next, because starting it costs more CPU time than most tests. The
 * next test gets a new page and a lab without runs or settings. An app that has stored anything else is closed instead, and the
 * exhaustive campaign starts a new app for every test.
 */
import { readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { test, type RunnerTask } from 'vitest';
import type { RunSummary } from '../../../src-main/api/contract.ts';
import { isFullSize } from '../../support/full-size.ts';
import { callLab } from './call-lab.ts';
import { keepFailure } from './keep-failure.ts';
import { launch, prepareDesktop, type LabWindow, type LaunchOptions, type WindowKind } from './launch.ts';

const SETTINGS = ['folders.json', 'settings.json'];
/** The entries of a data folder that cannot affect the next test, once the runs and settings are deleted. */
const HARMLESS = [
  'catalogue.json',
  'desktop',
  'foreign',
  'logs',
  'recordings',
  'runs',
  ...SETTINGS,
  'trash',
  'window.json',
];

let spare: { readonly window: LabWindow; readonly address: string } | undefined;

const withCleanup = test.extend('spareWindow', { scope: 'worker' }, ({}, { onCleanup }) => {
  onCleanup(() => spare?.window.close());
});

/** Closes the spare app when this worker ends. Call it in each `describe` that returns windows. */
export function closeSpareWindowAtEnd(): void {
  withCleanup.beforeAll(({ spareWindow }) => spareWindow);
}

/** Like `launch`, but uses the spare app if there is one. */
export async function borrowWindow(kind: WindowKind, options: LaunchOptions = {}): Promise<LabWindow> {
  if (spare === undefined || kind !== 'desktop' || options.home !== undefined) return launch(kind, options);
  const { window, address } = spare;
  spare = undefined;
  window.problems.clear();
  for (const name of SETTINGS) rmSync(path.join(window.home, name), { force: true });
  await window.page.goto(address);
  await prepareDesktop(window, options);
  if (options.open !== undefined) await openInRunningApp(window, ...options.open);
  return window;
}

/** Ends a test's use of a window, even if its page has crashed, and returns the problems that it reported. */
export async function returnWindow(window: LabWindow, task: RunnerTask): Promise<string[]> {
  const problems = await window.problems
    .all()
    .catch((error: unknown) => [`cannot collect problems from the page: ${String(error)}`]);
  const isSound = task.result?.state !== 'fail' && problems.length === 0;
  try {
    await keepFailure(task, window, problems);
    if (isSound && window.kind === 'desktop' && spare === undefined && !isFullSize) await keepIfClean(window);
  } finally {
    if (spare?.window !== window) await window.close();
  }
  return problems;
}

async function keepIfClean(window: LabWindow): Promise<void> {
  const { page, home, electron } = window;
  const isClean = (): boolean => readdirSync(home).every((name) => HARMLESS.includes(name));
  if (!isClean()) return;
  const address = page.url().replace(/\?.*$/, '');
  const { runs } = (await callLab(page, 'listRuns', {})) as { runs: RunSummary[] };
  for (const { runId, status } of runs) {
    if (status === 'live') await callLab(page, 'stopRun', { runId });
    await callLab(page, 'deleteRun', { runId });
  }
  await window.zoom(1);
  await page.mouse.move(0, 0);
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  await electron?.evaluate(({ session }) =>
    session.defaultSession.clearStorageData({ storages: ['localstorage'] }),
  );
  if (isClean()) spare = { window, address };
}

/** Opens traces or links as a second instance of the app would. */
export async function openInRunningApp({ electron }: LabWindow, ...files: string[]): Promise<void> {
  if (electron === undefined) throw new Error('a browser cannot open a local file by path');
  await electron.evaluate(
    ({ app }, given) => app.emit('second-instance', {}, ['quorum-lab', ...given], '/'),
    files,
  );
}
