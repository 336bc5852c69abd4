/** Tests the controls that release held messages and step a frozen cluster. */
import type { Locator } from 'playwright';
import { expect, it } from 'vitest';
import { inCluster } from '../harness/in-cluster.ts';

inCluster('message faults', (whole) => {
  it('hold messages, which can be released one by one in any order', async () => {
    const window = await whole();
    const { page } = window;
    const leader = await window.leader();
    const [a = ''] = await window.followers(leader);
    await window.byKey('hold', 'Alt+h', [`${leader}>${a}`]);
    const held = page.getByTestId('held').getByRole('listitem');
    // Identical heartbeats are collapsed into one row.
    await held.getByText(/^\d+ heartbeats/).waitFor({ timeout: 15_000 });
    await page.getByRole('button', { name: 'Expand heartbeats' }).click();
    await expect.poll(() => held.count(), { timeout: 15_000 }).toBeGreaterThan(3);
    const ids = await held.evaluateAll((rows) =>
      rows.map((row) => (row as HTMLElement).dataset['held'] ?? ''),
    );
    const [first = '', second = '', third = '', fourth = ''] = ids;
    await held
      .getByRole('button', { name: /^A heartbeat/ })
      .first()
      .waitFor();
    const act = (id: string, word: string) =>
      page
        .locator(`[data-held="${id}"]`)
        .getByRole('button', { name: new RegExp(`^${word} `) })
        .click();
    const fate = (id: string) => window.query('message', { id });

    await act(third, 'Deliver');
    await page.locator(`[data-held="${third}"]`).waitFor({ state: 'detached' });
    await expect.poll(async () => (await fate(third))?.fate).toBe('delivered');
    await expect
      .poll(() => page.locator(`[data-held="${first}"]`).count(), {
        message: 'earlier messages are still held',
      })
      .toBe(1);

    await act(second, 'Drop');
    await page.locator(`[data-held="${second}"]`).waitFor({ state: 'detached' });
    await expect.poll(async () => (await fate(second))?.reason).toMatch(/dropped manually/);

    await act(fourth, 'Duplicate');
    await expect.poll(async () => (await fate(fourth))?.fate).toBe('delivered');
    await expect
      .poll(() => page.locator(`[data-held="${fourth}"]`).count(), { message: 'a copy is still held' })
      .toBe(1);

    await page.keyboard.press('Shift+N');
    await page.locator(`[data-held="${first}"]`).waitFor({ state: 'detached' });
    await expect.poll(async () => (await fate(first))?.fate).toBe('delivered');

    await window.healOne(/^Heal: hold/);
    await expect.poll(() => page.getByTestId('held').count()).toBe(0);
  });

  it('deliver one message at a time while the cluster is frozen, and no node times out', async () => {
    const window = await whole();
    const { page } = window;
    const runningNs = await window.now();
    await page.keyboard.press('Shift+O');
    const banner = page.getByTestId('frozen');
    await banner.getByText(/clocks are stopped/).waitFor();
    await page.getByRole('button', { name: 'Heal all (1)' }).waitFor();
    const leader = await window.leader();

    const held = page.getByTestId('held').getByRole('listitem');
    const ofType = (type: string) => page.locator(`[data-held][data-type="${type}"]`);
    const letIn = async (message: Locator) => {
      const one = page.locator(`[data-held="${await message.getAttribute('data-held')}"]`);
      await one.getByRole('button', { name: /^Deliver / }).click();
      await one.waitFor({ state: 'detached' });
    };
    await window.until('no messages are in flight', async () => {
      if ((await held.count()) > 0) await letIn(held.first());
      const { rows } = await window.query('messages', {
        fromNs: runningNs,
        toNs: await window.now(),
        limit: 100,
        heartbeats: true,
        filter: { fates: ['under-way', 'arrived'] },
      });
      return rows.length === 0 || undefined;
    });

    // The console opens with a suggested write.
    await page.getByRole('button', { name: 'Write…' }).click();
    await expect.poll(() => page.locator('input:focus').inputValue()).toBe('put lamp on');
    await page.keyboard.press('Enter');
    // A client that times out retries, so there may be more than four messages.
    await expect
      .poll(() => ofType('AppendEntries').count(), { message: 'an entry for each follower' })
      .toBeGreaterThanOrEqual(4);
    await page.keyboard.press('Escape');
    await page.getByTestId('topology').click({ position: { x: 5, y: 5 }, force: true });
    const first = await held.first().getAttribute('data-held');
    await page.keyboard.press('Shift+N');
    await page.locator(`[data-held="${first}"]`).waitFor({ state: 'detached' });
    const replies = ofType('AppendEntriesReply');
    await expect
      .poll(() => replies.count(), { message: 'the reply to the delivered message' })
      .toBeGreaterThan(0);
    const { nodes } = await window.state();
    expect(nodes.find(({ id }) => id === leader)?.role).toBe('leader');

    const answered = page.getByRole('log', { name: 'Console output' }).getByText(/and acknowledged after/);
    await window.until('a majority has replied', async () => {
      if (await answered.isVisible()) return true;
      // Deliver replies first, because retried requests would otherwise keep them waiting.
      if ((await held.count()) > 0) await letIn((await replies.count()) > 0 ? replies.first() : held.first());
      return undefined;
    });
    await banner.getByRole('button', { name: /Resume/ }).click();
    await banner.waitFor({ state: 'detached' });
    await expect.poll(async () => (await window.state()).faults).toEqual([]);
  });
});
