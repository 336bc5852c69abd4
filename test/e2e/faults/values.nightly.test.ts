/** Tests that the nodes of a live cluster show the values in their logs. */
import { expect, it } from 'vitest';
import { enterInConsole } from '../harness/cluster-view.ts';
import { inWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';

const WAIT = { timeout: 30_000 };

inWindow('desktop', 'the nodes of a live cluster', (open) => {
  it('each show the values that they hold, and none under load', async () => {
    const shown = new FaultWindow(await open());
    const { page } = shown;
    await shown.start();
    const leader = await shown.leader();
    const logs = page.locator('button[data-node] [data-tour-part="log"]');
    const countNodesWith = (value: string) => () => logs.filter({ hasText: value }).count();

    await enterInConsole(page, 'put door shut');
    await expect.poll(countNodesWith('door=shut'), WAIT).toBe(5);

    const links = (await shown.followers(leader)).flatMap((id) => [`${leader}>${id}`, `${id}>${leader}`]);
    await shown.execute({ kind: 'inject', fault: { type: 'partition', links } });
    await page.getByRole('textbox', { name: 'Key-value command' }).fill(`put lamp red --to ${leader}`);
    await page.keyboard.press('Enter');
    await expect
      .poll(() => shown.box(leader).getAttribute('aria-description'), WAIT)
      .toContain('lamp=red (not known to be committed)');
    await expect.poll(countNodesWith('lamp=red'), WAIT).toBe(1);

    await shown.startLightWorkload(2);
    await expect.poll(countNodesWith('='), WAIT).toBe(0);
  });
});
