/**
 * Takes the manual's screenshots in the real window. Only `npm run rewrite -- pictures` writes the image files; the
 * full test campaign just checks that the views still open. Writing them needs Debian's `pngquant`.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { chooseLoad } from './harness/cluster-view.ts';
import { saveDownload } from './harness/downloads.ts';
import { freezeAndKill, startEtcd, stepUntilHeld } from './harness/etcd-window.ts';
import { inWindow } from './harness/every-window.ts';
import { waitForFrames } from './harness/frames.ts';
import { startCluster } from './harness/home.ts';
import { chooseInRunMenu } from './harness/navigation.ts';
import { leaderAfter } from './harness/person.ts';
import { openSample, startSampleTour } from './harness/sample.ts';

const FOLDER = path.resolve(import.meta.dirname, '../../resources/docs/images');
const areWritten = process.env['QUORUM_LAB_PICTURES'] === 'manual';
const WAIT_MS = 30_000;
/** The smallest supported window, so that its text stays legible at the width of a Help page. */
const SIZE = { width: 1024, height: 700 };

/** Waits until a node's log has reached the index, so that the time bar shows a while with a leader. */
async function waitForLogIndex(page: Page, index: number): Promise<void> {
  const readLastIndex = async (): Promise<number> => {
    const texts = await page.getByText(/^#\d+$/).allTextContents();
    return Math.max(0, ...texts.map((text) => Number(text.trim().slice(1))));
  };
  await expect.poll(readLastIndex, { timeout: WAIT_MS }).toBeGreaterThanOrEqual(index);
}

/** Saves `<name>.png` and `<name>-dark.png`. Help shows the one that matches its theme. */
async function takeBothThemes(page: Page, name: string): Promise<void> {
  if (!areWritten) return;
  await page.getByText(/^verifying/).waitFor({ state: 'hidden', timeout: WAIT_MS });
  mkdirSync(FOLDER, { recursive: true });
  for (const theme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme: theme });
    await waitForFrames(page, 10);
    // A palette of 256 colours looks the same, and every package ships these pictures.
    const input = await page.screenshot();
    const picture = execFileSync('pngquant', ['--nofs', '--speed', '1', '--strip', '-'], { input });
    writeFileSync(path.join(FOLDER, `${name}${theme === 'dark' ? '-dark' : ''}.png`), picture);
  }
}

inWindow('browser', 'the screenshots of the manual', (open) => {
  it('show a live cluster after a failover', async () => {
    const { page } = await open({ size: SIZE });
    await startCluster(page);
    const first = await leaderAfter(page, 0);
    await chooseLoad(page, 'Light');
    await waitForLogIndex(page, 200);
    await page.keyboard.press(String(first.number));
    await page.keyboard.press('k');
    const second = await leaderAfter(page, first.term);
    await page.getByRole('button', { name: 'Replay the election' }).waitFor({ timeout: WAIT_MS });
    await waitForLogIndex(page, 500);
    await page.keyboard.press(String(second.number));
    await takeBothThemes(page, 'cluster');
  });

  it('show the election of the sample run as an animation, for the README', async () => {
    const window = await open();
    const { page } = window;
    await openSample(page);
    await chooseInRunMenu(page, /^Export image/);
    await page.getByRole('radio', { name: 'Animated GIF' }).click();
    // Drawing a hundred frames takes a while on a busy machine.
    page.setDefaultTimeout(4 * WAIT_MS);
    const submit = () => page.getByRole('button', { name: 'Export', exact: true }).click();
    await saveDownload(window, submit, path.join(areWritten ? FOLDER : window.home, 'election.gif'));
  });

  it('show a leader that is killed and replaced', async () => {
    const { page } = await open({ size: SIZE });
    await startSampleTour(page);
    await page.getByText('leads five nodes').first().waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Close the tour' }).click();
    await page.getByRole('img', { name: /^Timeline from/ }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('0');
    await takeBothThemes(page, 'timeline');
  });

  it('show a stepped election of a real etcd', async (context) => {
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
    const { page } = await open({ size: SIZE });
    await freezeAndKill(page, (await startEtcd(page)).number);
    await stepUntilHeld(page, 'RequestVote');
    await page
      .getByTestId('held')
      .getByText(/ would vote for /)
      .first()
      .waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'etcd-stepping');
  });

  it('show the Summary of the sample incident', async () => {
    const { page } = await open({ size: SIZE });
    await page.getByRole('button', { name: 'Sample', exact: true }).click({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Show on the Timeline' }).first().waitFor({ timeout: WAIT_MS });
    await takeBothThemes(page, 'summary');
  });
});
