/**
 * Tests how faults are displayed: on the topology, in the inspector, in dialogs, while a node is dragged, and
 * on the Timeline.
 */
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { waitForMessageInFlight } from '../harness/cluster-view.ts';
import { inWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';

inWindow('desktop', 'faults', (open) => {
  it('are drawn on their targets, and all their controls are accessible', async () => {
    const opened = await open({ animated: true });
    const window = new FaultWindow(opened);
    const { page } = window;
    await window.start();
    const leader = await window.leader();
    const [a = '', b = '', c = '', d = ''] = await window.followers(leader);

    const picture = page.getByTestId('topology');
    await waitForMessageInFlight(page);
    await window.box(leader).focus();
    await page.keyboard.press('Shift+ArrowRight');
    await page.getByTestId('action-menu').waitFor();
    await expect.poll(() => window.box(leader).getAttribute('aria-pressed')).toBe('false');
    await page.keyboard.press('Escape');

    await window.onNodeForm(a, 'clock-drift');
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-node');
    await page.locator('[data-fault-form] button[type=submit]').click();
    await page.getByTestId('inject-dialog').waitFor({ state: 'detached' });
    await page.getByTestId('node-fault').waitFor();

    await page.keyboard.press('Shift+X');
    // The first result must stay highlighted when the pointer leaves the list.
    await page.getByRole('listbox', { name: 'Faults' }).hover();
    await page.getByTestId('inject-dialog').getByRole('textbox').fill('delay');
    await page.mouse.move(0, 0);
    await takeThemeScreenshots(opened, 'faults-list');
    await page.keyboard.press('Enter');
    await page.getByRole('button', { name: 'All links', exact: true }).click();
    await expect.poll(() => page.locator('[data-targets]').innerText()).toContain('On all links');
    await expect.poll(() => page.getByRole('checkbox').count()).toBe(0);
    await takeThemeScreenshots(opened, 'faults-delay');
    await page.getByRole('button', { name: 'Cancel' }).click();
    await page.getByTestId('inject-dialog').waitFor({ state: 'detached' });
    await page.keyboard.press('Alt+d');
    await page.getByText('Choose individual links').click();
    const box = (name: string) => page.getByRole('checkbox', { name, exact: true });
    await box(`${leader} to ${b}`).check();
    await box(`${b} to ${leader}`).check();
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-dialog');
    await page.locator('[data-fault-form] button[type=submit]').click();
    await page.getByTestId('inject-dialog').waitFor({ state: 'detached' });

    // Start the workload only now, because earlier it would just slow the window down.
    await window.load(8);
    await picture.and(page.locator('[data-operation*="write "]')).waitFor();
    // The clock drift may have caused a leader change in the meantime.
    const leads = await window.leader();
    await window.onLinks([`${leads}>${leads === c ? leader : c}`], 'hold', {
      'type append': 'AppendEntries',
    });
    await expect.poll(() => page.getByTestId('held').getByRole('listitem').count()).toBeGreaterThan(4);
    await window.load(0);
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-held');
    const heldIds = async (): Promise<string[]> =>
      (await window.state()).nodes.flatMap(({ held }) => held.map(({ id }) => id));
    const [oldest, next] = await heldIds();
    await page.getByRole('group', { name: 'Messages waiting on links' }).getByRole('button').first().click();
    await expect.poll(async () => (await heldIds())[0], { message: `${oldest} is delivered` }).toBe(next);

    await page.keyboard.press('Shift+P');
    await page.getByRole('radio', { name: 'Bridge' }).focus();
    await page.keyboard.press('Space');
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-partition-dialog');
    await page.keyboard.press('Escape');

    const from = await window.box(d).boundingBox();
    if (!from) throw new Error(`${d} is not visible`);
    await page.mouse.move(from.x + 40, from.y + 20);
    await page.mouse.down();
    await page.mouse.move(from.x + 60, from.y + 60);
    const empty = await picture.boundingBox();
    if (!empty) throw new Error('the picture is not visible');
    await page.mouse.move(empty.x + 100, empty.y + 40);
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-drag');
    await page.mouse.up();
    await expect.poll(() => picture.getAttribute('data-stopped')).toContain(`${d}>${leader}`);

    await page.mouse.click(...(Object.values(await window.onLine(`${leader}>${b}`)) as [number, number]));
    await takeThemeScreenshots(opened, 'faults-acting');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Shift+T');
    await page.getByRole('img', { name: /Timeline from/ }).waitFor();
    await expectAccessible(page);
    await takeThemeScreenshots(opened, 'faults-timeline');
    await page.keyboard.press('Shift+L');
    await takeThemeScreenshots(opened, 'faults-latency');

    await page.keyboard.press('Shift+G');
    await page.getByRole('heading', { name: /partition/ }).waitFor();
    await page.getByRole('button', { name: 'About this fault' }).first().click();
    await expect
      .poll(() =>
        page
          .getByRole('heading', { level: 3 })
          .evaluateAll((all) => all.some((one) => one === document.activeElement)),
      )
      .toBe(true);
    await takeThemeScreenshots(opened, 'faults-help');
  });
});
