/** Injects each message fault from the window, by mouse or keyboard, and checks its effect. */
import type { Locator } from 'playwright';
import { expect, it } from 'vitest';
import type { MessageRow } from '../../../src-main/trace/model/queries/rows.ts';
import { itInCampaign } from '../../support/full-size.ts';
import type { FaultWindow } from '../harness/fault-window.ts';
import { inCluster } from '../harness/in-cluster.ts';

/** Returns the messages that have been sent over a link since `fromNs`. */
async function along(window: FaultWindow, link: string, fromNs: number): Promise<MessageRow[]> {
  const [from, to] = link.split('>');
  const { rows } = await window.query('messages', {
    fromNs,
    toNs: await window.now(),
    limit: 4_000,
    heartbeats: true,
    filter: { nodes: [from ?? ''] },
  });
  return rows.filter((row) => row.from === from && row.to === to && row.sentNs >= fromNs);
}

const tookMs = ({ sentNs, deliveredNs }: MessageRow): number =>
  deliveredNs === null ? 0 : (deliveredNs - sentNs) / 1e6;

/** Returns whether any message was delivered twice, at least `apartMs` apart. */
async function cameTwice(
  window: FaultWindow,
  link: string,
  fromNs: number,
  apartMs: number,
): Promise<boolean> {
  const [, to] = link.split('>');
  const { events } = await window.query('events', {
    fromNs,
    toNs: await window.now(),
    limit: 5_000,
    filter: { kinds: ['deliver'], sources: [to ?? ''] },
  });
  const first = new Map<string, number>();
  return events.some(({ event }) => {
    if (event.kind !== 'deliver') return false;
    const beforeNs = first.get(event.message);
    if (beforeNs === undefined) first.set(event.message, event.atNs);
    return beforeNs !== undefined && (event.atNs - beforeNs) / 1e6 >= apartMs;
  });
}

inCluster('message faults', (whole) => {
  // Runs only in the full test campaign, because the unit tests of the inbound fault filters cover these
  // effects and `faults-drawn.slow.test.ts` covers the fault forms in the UI.
  itInCampaign('affect the messages on the links that they target', async () => {
    const window = await whole(8);
    const startedNs = await window.now();
    /** A fault can trigger an election, so look up the current leader before each one. */
    const begin = async (which: number) => {
      const leader = await window.leader();
      const follower = (await window.followers(leader))[which] ?? '';
      return { there: `${leader}>${follower}`, back: `${follower}>${leader}`, fromNs: await window.now() };
    };

    const delayed = await begin(0);
    await window.onLinks([delayed.there, delayed.back], 'delay', {
      'delay: distribution': 'fixed',
      'delay: milliseconds': '250',
    });
    await window.until('messages are delayed by 250 ms in both directions', async () => {
      for (const link of [delayed.there, delayed.back])
        if (!(await along(window, link, delayed.fromNs)).some((row) => tookMs(row) >= 249)) return undefined;
      return true;
    });

    const reordered = await begin(1);
    await window.onLinks([reordered.there], 'reorder', { 'fraction of messages': '30', 'delayed by': '300' });
    await window.until('a message is overtaken', async () => {
      const rows = (await along(window, reordered.there, reordered.fromNs)).filter(
        ({ deliveredNs }) => deliveredNs !== null,
      );
      const waited = rows.find((row) => tookMs(row) >= 299);
      const passed = rows.some(
        (row) =>
          waited && row.sentNs > waited.sentNs && (row.deliveredNs ?? Infinity) < (waited.deliveredNs ?? 0),
      );
      return passed || undefined;
    });

    const lossy = await begin(1);
    await window.byKey('loss', 'Alt+l', [lossy.back], {
      'fraction of messages': '100',
      'type of reply': 'AppendEntriesReply',
    });
    const lost = await window.until('replies are dropped', async () => {
      const dropped = (await along(window, lossy.back, lossy.fromNs)).filter(
        ({ fate }) => fate === 'dropped',
      );
      return dropped.length > 0 ? dropped : undefined;
    });
    expect(new Set(lost.map(({ type }) => type))).toEqual(new Set(['AppendEntriesReply']));
    expect(lost[0]?.reason).toMatch(/^loss \(f\d+\)$/);

    const doubled = await begin(2);
    await window.onLinks([doubled.there], 'duplicate', { 'fraction of messages': '100' });
    await window.until(
      'a message is delivered twice',
      async () => (await cameTwice(window, doubled.there, doubled.fromNs, 0)) || undefined,
    );

    const replayed = await begin(2);
    await window.byKey('replay', 'Alt+y', [replayed.back], { 'fraction of messages': '100', after: '700' });
    await window.until(
      'a message is replayed later',
      async () => (await cameTwice(window, replayed.back, replayed.fromNs, 600)) || undefined,
    );

    const clogged = await begin(3);
    await window.byKey('clog', 'Alt+g', [clogged.back], { duration: '2.5' });
    await window.until('messages arrive in a burst when the clog ends', async () => {
      const rows = (await along(window, clogged.back, clogged.fromNs)).filter((row) => tookMs(row) > 200);
      const [one] = rows;
      return (
        (one &&
          rows.filter((row) => Math.abs((row.deliveredNs ?? 0) - (one.deliveredNs ?? 0)) < 50e6).length >
            1) ||
        undefined
      );
    });

    const narrowed = await begin(3);
    await window.onLinks([narrowed.there], 'rate', { limit: '3000' });
    await window.until(
      'messages queue up on the rate-limited link',
      async () =>
        (await along(window, narrowed.there, narrowed.fromNs)).some((row) => tookMs(row) > 400) || undefined,
    );
    const { events: started } = await window.query('events', {
      fromNs: startedNs,
      toNs: await window.now(),
      limit: 100,
      filter: { kinds: ['fault-started'] },
    });
    expect(started).toHaveLength(7);

    await window.heal();
    const healedNs = await window.now();
    await window.until('messages arrive on time again', async () => {
      const leader = await window.leader();
      const [follower = ''] = await window.followers(leader);
      const rows = await along(window, `${leader}>${follower}`, healedNs);
      return (rows.length > 5 && rows.slice(-3).every((row) => tookMs(row) < 200)) || undefined;
    });
  });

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
