/** Writes replay pages and opens them from `file://`. */
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { Browser, Page } from 'playwright';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { renderReplayPage } from '../../../src-main/report/replay-page.ts';
import { compactTrace } from '../../../src-main/trace/compact.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { watchProblems, type Problems } from './problems.ts';

export interface OpenReplayPage {
  readonly page: Page;
  readonly problems: Problems;
  /** The URLs that the page requested, apart from its own file and data that it embeds. */
  readonly requests: readonly string[];
}

/** Writes the replay page of a closed trace next to it, and returns the page's path. */
export async function writeReplayPage(traceFile: string): Promise<string> {
  const compact = `${traceFile}.compact`;
  copyFileSync(traceFile, compact);
  compactTrace(compact);
  const trace = openTrace(traceFile);
  const info = trace.query('info', {});
  trace.close();
  const check = await checkTrace(traceFile);
  const file = `${traceFile}.html`;
  writeFileSync(file, renderReplayPage({ compactTrace: gzipSync(readFileSync(compact)), info, check }));
  return file;
}

/** Opens a page and waits until it shows its run. */
export async function openReplayPage(browser: Browser, file: string): Promise<OpenReplayPage> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  const problems = watchProblems(page);
  const url = pathToFileURL(file).href;
  const requests: string[] = [];
  page.on('request', (request) => {
    if (!/^(blob|data):/.test(request.url()) && !request.url().startsWith(url)) requests.push(request.url());
  });
  await page.goto(url);
  await page.locator('main > *').first().waitFor();
  return { page, problems, requests };
}
