/**
 * Tests how the window shows membership changes: a learner, the configurations, a snapshot and a leadership
 * transfer.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { writeMembershipRun } from '../../unit/trace/membership-run.ts';
import { sampleHeader } from '../../unit/trace/sample-run.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { chooseInRunMenu } from '../harness/navigation.ts';
import { takeScreenshot, takeThemeScreenshots } from '../harness/pictures.ts';
import { inOneWindow } from '../harness/shared-window.ts';

const WAIT_MS = 30_000;

let folder: string;
let trace: string;
beforeAll(async () => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'quorum-lab-membership-'));
  const run = writeMembershipRun(folder);
  run.close();
  trace = path.join(folder, 'membership.qlab');
  const header = { ...sampleHeader(), title: 'Members change', options: { reads: 'lease', preVote: true } };
  await TraceRecording.start(trace, run.spoolFolder, header).close('complete', 'over');
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const box = (page: Page, node: string) => page.locator(`button[data-node="${node}"]`);

/** Goes to an event by clicking it in the list of events. */
async function goTo(page: Page, sentence: RegExp): Promise<void> {
  await page.keyboard.press('End');
  await page.getByRole('listitem').getByRole('button', { name: sentence }).first().click();
}

inOneWindow('desktop', 'a trace with membership changes', (look) => {
  it('shows the learner and its snapshot, the joint configuration, and the node that was removed', async () => {
    const window = await look(trace);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('img', { name: /Timeline from/ }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Cluster', exact: true }).first().click();
    await box(page, 'n1').waitFor({ timeout: WAIT_MS });
    await chooseInRunMenu(page, 'Recent events');

    await goTo(page, /n4 installs the snapshot at entry 12/);
    await expect.poll(() => box(page, 'n4').getAttribute('data-role'), { timeout: WAIT_MS }).toBe('learner');
    await actOnNode(page, 'n1', 'Details');
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    await expect.poll(() => inspector.getByTestId('members').innerText()).toMatch(/learners\s+n4/);
    await expect
      .poll(() => inspector.locator('[data-follower="n4"]').getAttribute('data-state'))
      .toBe('snapshot');
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'membership-learner');

    await goTo(page, /commits the joint configuration/);
    await box(page, 'n4').click();
    await expect
      .poll(() => inspector.getByTestId('members').innerText())
      .toMatch(/old voters\s+n1\s+n2\s+n3\s+new voters\s+n2\s+n3\s+n4/);
    await expect.poll(() => box(page, 'n1').getAttribute('data-standing')).toBe('leaving');
    await expect.poll(() => box(page, 'n4').getAttribute('data-standing')).toBe('joining');
    await takeThemeScreenshots(window, 'membership-joint');

    await page.keyboard.press('End');
    await expect.poll(() => box(page, 'n1').getAttribute('data-standing')).toBe('left');
    await expect.poll(() => box(page, 'n4').getAttribute('data-role')).toBe('leader');
    await takeThemeScreenshots(window, 'membership-left');
  });

  it('shows the changes on the Timeline, and the compacted entries in the logs', async () => {
    const window = await look(trace);
    const { page } = window;
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: WAIT_MS });
    await page.getByRole('img', { name: /Timeline from/ }).waitFor({ timeout: WAIT_MS });
    await page.keyboard.press('0');
    await page.keyboard.press('End');
    await page.keyboard.press('l');
    // Cells with values are wide, so the compacted entries are on the page before the last.
    await page.getByText('lamp=v20').first().waitFor({ timeout: WAIT_MS });
    await page.getByRole('button', { name: 'Earlier entries' }).click();
    const blocks = page.getByTestId('snapshot-block');
    await expect.poll(() => blocks.count(), { timeout: WAIT_MS }).toBe(2);
    await expect
      .poll(() => blocks.last().getAttribute('title'))
      .toMatch(/entries 1 to 12 .*snapshot at entry 12/);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'membership-timeline');
    await window.zoom(1.5);
    await takeThemeScreenshots(window, 'membership-timeline-zoom150');
    await window.zoom(1);
    await page.keyboard.press('T');
    await page.getByLabel('Event kind').selectOption('snapshots');
    await page.getByText('n4 installs the snapshot at entry 12').first().waitFor({ timeout: WAIT_MS });
    await takeScreenshot(window, 'membership-table');
  });
});
