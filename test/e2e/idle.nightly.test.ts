/** The harness's wait for an idle window. These tests read the page once, because a poll would hide a missing wait. */
import { expect, it } from 'vitest';
import { inWindow } from './harness/every-window.ts';
import { waitForIdle, withoutIdleWait } from './harness/idle.ts';
import { goTo } from './harness/navigation.ts';
import { openSample } from './harness/sample.ts';

inWindow('browser', 'an action', (open) => {
  it('returns once its result is shown, even if the lab is slow, and names the work that never ends', async () => {
    const { page } = await open();
    await openSample(page);
    await page.evaluate(() => {
      const { send } = WebSocket.prototype;
      WebSocket.prototype.send = function (data) {
        setTimeout(() => send.call(this, data), 200);
      };
    });

    await page.keyboard.press('Home');
    expect(await page.locator('button[data-role="leader"]').count()).toBe(0);
    await goTo(page, 'Summary');
    expect(await page.getByRole('region', { name: 'Incidents' }).count()).toBe(1);

    await page.evaluate(() => void (WebSocket.prototype.send = () => undefined));
    await withoutIdleWait(page, () => goTo(page, 'Timeline'));
    await page.waitForFunction(() => window.quorumLabActivities?.().includes('query'));
    await expect(waitForIdle(page, 50)).rejects.toThrow(/still busy(?=.*load)(?=.*query)/);

    // During playback, an action does not wait for loads.
    await page.getByRole('button', { name: 'Play', exact: true }).click();
  });
});
