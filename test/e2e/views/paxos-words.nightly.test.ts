/** Checks that no view of a Paxos run uses Raft terminology in its text, accessible labels or tooltips. */
import { rmSync } from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { EventDetail } from '../../../src-main/trace/model/queries/rows.ts';
import { openTrace } from '../../../src-main/trace/reader/open.ts';
import { listRaftOnlyWords } from '../../unit/trace/raft-terms.ts';
import { waitForIdle } from '../harness/idle.ts';
import { showLogs } from '../harness/navigation.ts';
import { paxosTrace, type PaxosTrace } from '../harness/paxos-trace.ts';
import { inOneWindow } from '../harness/shared-window.ts';

const WAIT_MS = 30_000;

let trace: PaxosTrace;
let events: readonly EventDetail[];
beforeAll(async () => {
  trace = await paxosTrace();
  const opened = openTrace(trace.file);
  ({ events } = opened.query('events', { fromNs: 0, toNs: Number.MAX_SAFE_INTEGER, limit: 50_000 }));
  opened.close();
});
afterAll(() => rmSync(path.dirname(trace.file), { recursive: true, force: true }));

/** Navigates without loading a page, as the Back and Forward buttons do. */
async function go(page: Page, query: Record<string, string>): Promise<void> {
  await page.evaluate((wanted) => {
    const there = new URL(location.href);
    const run = there.searchParams.get('run') ?? '';
    there.search = new URLSearchParams({ run, ...wanted }).toString();
    history.pushState(null, '', there);
    dispatchEvent(new PopStateEvent('popstate'));
  }, query);
}

/** Returns any Raft terminology in the page's text, titles and labels. */
async function findRaftTerms(page: Page): Promise<string[]> {
  const texts = await page.evaluate(() =>
    [...document.querySelectorAll('body *')].flatMap((element) => [
      ...[...element.childNodes].map((node) => (node instanceof Text ? node.data : '')),
      ...['title', 'aria-label', 'aria-description', 'placeholder'].map(
        (name) => element.getAttribute(name) ?? '',
      ),
    ]),
  );
  return [...new Set(texts.flatMap(listRaftOnlyWords))];
}

/** Waits for the element `sign` and for an idle window first, because a page that is still loading would pass. */
async function expectNoRaftTerms(page: Page, sign: Locator, message?: string): Promise<void> {
  await sign.first().waitFor({ timeout: WAIT_MS });
  await waitForIdle(page);
  await expect.poll(() => findRaftTerms(page), { message }).toEqual([]);
}

inOneWindow('desktop', 'a Paxos run', (look) => {
  it('uses no Raft terms in any view', async () => {
    const { page } = await look(trace.file);
    const at = String(2_000e6);
    const leader =
      events.findLast(({ event }) => event.kind === 'role' && event.to === 'leader')?.event.source ?? '';

    await go(page, { view: 'cluster', at, select: `node:${leader}` });
    const details = page.getByRole('button', { name: 'Details' });
    await expectNoRaftTerms(page, details);
    await details.click();
    await expectNoRaftTerms(page, page.getByRole('complementary').getByText(/ballot/));
    await go(page, { view: 'cluster', at });
    await expectNoRaftTerms(page, page.getByTestId('cluster-sentence').getByText('killed'));

    await go(page, { view: 'timeline', at });
    await showLogs(page);
    const slots = page.getByRole('region', { name: 'Slots of all nodes at the cursor' });
    await expectNoRaftTerms(page, slots.getByRole('button', { name: /of ballot/ }));
    await page.getByRole('button', { name: 'View', exact: true }).click();
    await expectNoRaftTerms(page, page.getByRole('menuitem', { name: /Follow a slot/ }));
    await page.getByRole('menuitemcheckbox', { name: 'Legend' }).click();
    await expectNoRaftTerms(page, page.getByText('chosen prefix advances'));
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+k');
    await expectNoRaftTerms(page, page.getByTestId('palette').getByRole('option'));
    await page.keyboard.press('Escape');
    await page.keyboard.press('t');
    await page.getByLabel('Event kind').selectOption('elections');
    await expectNoRaftTerms(page, page.getByRole('row', { name: /promised .* promises ballot/ }));

    await go(page, { view: 'latency', at });
    await page.getByRole('region', { name: 'Rounds' }).waitFor();
    await go(page, { view: 'latency', at, metric: 'leaderless' });
    await expectNoRaftTerms(page, page.getByLabel('Measure'));
    await page.getByRole('radio', { name: 'Writes' }).click();
    await page.getByRole('button', { name: 'Distribution', exact: true }).click();
    await expectNoRaftTerms(page, page.getByText('write latency, p99'));
    await go(page, { view: 'checks', at });
    const judged = page.locator('[data-rule="election-safety"]', { hasText: 'holds' });
    await expectNoRaftTerms(page, judged);
    await page.keyboard.press('Shift+R');
    await expectNoRaftTerms(page, page.getByRole('dialog'));
    await page.keyboard.press('Escape');
  });

  it('explains every event kind and message type in Paxos terms', async () => {
    const { page } = await look(trace.file);
    const inspector = page.getByRole('complementary');
    const seen = new Set<string>();
    for (const { id, event, text } of events) {
      const type = event.kind === 'send' ? event.type : undefined;
      const what = type ?? event.kind;
      if (seen.has(what)) continue;
      seen.add(what);
      await go(page, {
        view: 'timeline',
        at: String(event.atNs),
        select: `${type ? 'message' : 'event'}:${id}`,
      });
      const heading = inspector.getByRole('heading', { name: type ?? text, exact: true });
      await expectNoRaftTerms(page, heading, what);
    }
    expect([...seen]).toEqual(expect.arrayContaining(['Promise', 'Accepted', 'vote', 'accept', 'choose']));
  });
});
