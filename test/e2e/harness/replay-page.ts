/** Writes replay pages and opens them from `file://`. */
import { execFile } from 'node:child_process';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { Browser, Page } from 'playwright';
import { waitAfterActions, waitForIdle } from './idle.ts';
import { watchProblems, type Problems } from './problems.ts';

const CLI = path.resolve(import.meta.dirname, '../../../out/main/cli.js');

export interface OpenReplayPage {
  readonly page: Page;
  readonly problems: Problems;
  /** The URLs that the page requested, apart from its own file and data that it embeds. */
  readonly requests: readonly string[];
}

/** Writes the replay page of a closed trace next to it, and returns the page's path. */
export async function writeReplayPage(traceFile: string): Promise<string> {
  const file = `${traceFile}.html`;
  const env = { ...process.env, QUORUM_LAB_HOME: `${traceFile}.home` };
  await promisify(execFile)(
    process.execPath,
    [CLI, 'report', traceFile, '--format', 'replay', '--out', file],
    { env },
  );
  return file;
}

/** Opens a page and waits until it shows its run. */
export async function openReplayPage(browser: Browser, file: string): Promise<OpenReplayPage> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const problems = watchProblems(page);
  waitAfterActions(page);
  const url = pathToFileURL(file).href;
  const requests: string[] = [];
  page.on('request', (request) => {
    if (!/^(blob|data):/.test(request.url()) && !request.url().startsWith(url)) requests.push(request.url());
  });
  await page.goto(url);
  await page.locator('main > *').first().waitFor();
  await waitForIdle(page);
  return { page, problems, requests };
}
