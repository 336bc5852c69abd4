/** Tests a real etcd in the window: starting it, its console, etcdctl, a stepped election and its saved trace. */
import { exec } from 'node:child_process';
import { promisify } from 'node:util';
import { beforeEach, expect, it } from 'vitest';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { expectAccessible } from './harness/accessible.ts';
import { actOnNode, enterInConsole } from './harness/cluster-view.ts';
import { freezeAndKill, startEtcd, stepUntilHeld } from './harness/etcd-window.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { openAllRuns } from './harness/home.ts';
import { goTo } from './harness/navigation.ts';
import { leaderAfter, WAIT_MS } from './harness/person.ts';
import { takeThemeScreenshots } from './harness/pictures.ts';

const WAIT = { timeout: WAIT_MS };

beforeEach((context) =>
  skipIfMissing(context, missingTools({ etcd: 'etcd-server', etcdctl: 'etcd-client', strace: 'strace' })),
);

inAnyWindow('a real etcd', (open) => {
  it('is started from the form, and elects a leader message by message', async () => {
    const window = await open();
    const { page } = window;
    const first = await startEtcd(page);
    await expect.poll(() => page.getByTestId('run-system').innerText()).toMatch(/^etcd 3\.\d+\.\d+$/);
    await enterInConsole(page, 'put lamp on');
    await page.getByLabel('Console output').getByText('committed', { exact: true }).waitFor(WAIT);

    const client = page.getByRole('group', { name: 'Your own client' });
    if (window.kind === 'browser')
      await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await client.getByRole('button', { name: 'Copy the command' }).click();
    await page.getByText('Copied the command').first().waitFor(WAIT);
    const command = await (window.electron?.evaluate(({ clipboard }) => clipboard.readText()) ??
      page.evaluate(() => navigator.clipboard.readText()));
    expect(command).toMatch(/^etcdctl --endpoints=(http:\/\/127\.0\.0\.1:\d+,?){3} put greeting hello$/);
    await promisify(exec)(`${command} --dial-timeout=60s --command-timeout=60s`);
    await client.getByText('outside put greeting hello').waitFor(WAIT);
    await enterInConsole(page, 'get greeting');
    await page.getByLabel('Console output').getByText('hello').waitFor(WAIT);
    await takeThemeScreenshots(window, 'etcd-own-client');
    await client.getByRole('button', { name: 'follow this entry' }).click();
    await page.getByTestId('fates').getByText('Committed at').waitFor(WAIT);
    await takeThemeScreenshots(window, 'etcd-outside-write');
    await goTo(page, 'Cluster');
    await page.keyboard.press('End');

    await freezeAndKill(page, first.number);
    await stepUntilHeld(page, 'RequestVote');
    await page.locator('[data-held][data-type=RequestVote] button').first().click();
    await page.locator('summary', { hasText: 'Details' }).click();
    await page.getByText('seen on the wire').waitFor(WAIT);
    await expectAccessible(page);
    await stepUntilHeld(page, 'AppendEntries');
    const second = await leaderAfter(page, first.term);
    await page.keyboard.press('Escape');
    await actOnNode(page, `n${second.number}`, 'Details');
    await page.getByText('The lab observes etcd from outside').waitFor(WAIT);
    await actOnNode(page, `n${second.number}`, 'More faults…');
    await expect
      .poll(() => page.locator('[data-command="fault.full-disk"]').getAttribute('data-disabled'))
      .toBe('');
    await expect
      .poll(() => page.locator('[data-command="fault.slow-disk"]').getAttribute('data-disabled'))
      .toBeNull();
    await page.keyboard.press('Escape');

    await page.getByRole('button', { name: 'Stop run' }).click();
    await page.getByText('Saved', { exact: true }).waitFor(WAIT);
    await openAllRuns(page);
    await page.getByRole('cell', { name: /^etcd 3\./ }).waitFor(WAIT);
  });
});
