/** Follows a post-mortem from the first screen of a run, through a note, to the page that a colleague opens. */
import { pathToFileURL } from 'node:url';
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder } from '../../unit/exchange/exchange-helpers.ts';
import { simulate } from '../../unit/report/report-helpers.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { inWindow } from '../harness/every-window.ts';
import { writeNote } from '../harness/notes.ts';
import { takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT = { timeout: 30_000 };
const START = 'The deploy script <b>restarted</b> the leader 🔥\n\n  without checking & waiting.\n';
const NOTE = `${START}${'More detail. '.repeat(200).slice(0, 1_997 - START.length)}End`;
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inWindow('browser', 'a post-mortem', (open) => {
  it('has the worst outage on the first screen, and its note on that of the shared page', async () => {
    const failover = [
      { after: '1s', kill: 'leader' },
      { after: '1s', heal: 'all' },
    ];
    const file = await simulate(folder, {
      cluster: { nodes: 5, profile: 'raft-paper' },
      workload: { clients: 2, perSecond: 40 },
      steps: [
        ...Array.from({ length: 8 }, () => failover).flat(),
        { after: '1s', kill: 'follower' },
        { after: '500ms', kill: 'follower' },
        { after: '500ms', kill: 'leader' },
        { after: '3s', heal: 'all' },
        { after: '2s', end: 'run' },
      ],
    });
    const window = await open({ open: [file] });
    const { page } = window;
    await window.resize(1024, 700);
    const rows = page.getByTestId('effect');
    await page
      .getByRole('heading', { name: /^The longest of nine outages .* 3 of 5 nodes were down$/ })
      .waitFor(WAIT);
    await expect.poll(() => page.getByTestId('effect-mark').count()).toBe(9);
    await expect.poll(() => rows.count()).toBe(4);
    await expect.poll(() => rows.last().getAttribute('aria-expanded')).toBe('true');

    await page.getByRole('button', { name: 'Add a note' }).click();
    const field = page.getByRole('textbox', { name: 'Note' });
    await field.fill('Half a thought');
    await page.mouse.click(5, 690);
    await expect.poll(() => field.inputValue()).toBe('Half a thought');
    await writeNote(page, NOTE);
    await expect.poll(() => page.getByTestId('note-text').textContent()).toBe(NOTE);
    await page.getByRole('slider', { name: 'Time' }).click({ button: 'right', position: { x: 8, y: 34 } });
    await page.getByRole('menuitem', { name: /^Add a note at 0\./ }).click();
    await writeNote(page, 'A mistake');
    await expect.poll(() => page.getByTestId('note-mark').count()).toBe(2);
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'story');
    const mistake = page.getByTestId('note').filter({ hasText: 'A mistake' });
    // A double click only asks.
    await mistake.getByRole('button', { name: 'Remove', exact: true }).dblclick();
    await mistake.getByText('Remove this note?').waitFor();
    await mistake.getByRole('button', { name: 'Remove', exact: true }).click();
    await expect.poll(() => page.getByTestId('note-mark').count()).toBe(1);
    await page.getByRole('button', { name: 'Show all 9 outages' }).click();
    await expect.poll(() => rows.count()).toBe(9);

    await page.getByRole('button', { name: 'Share', exact: true }).click();
    const [download] = await Promise.all([
      page.waitForEvent('download', { timeout: 60_000 }),
      page.getByRole('button', { name: 'Download' }).click(),
    ]);
    const shared = folder.file('html');
    await download.saveAs(shared);
    const colleague = await page.context().newPage();
    await colleague.setViewportSize({ width: 1024, height: 700 });
    await colleague.goto(pathToFileURL(shared).href);
    const note = colleague.getByTestId('note-text');
    await expect.poll(() => note.textContent(), WAIT).toBe(NOTE);
    const cause = colleague
      .getByTestId('effect')
      .filter({ hasText: /was killed while n\d and n\d were down/ });
    for (const part of [colleague.getByRole('heading', { level: 1 }).last(), cause, note])
      await expect.poll(async () => (await part.boundingBox())?.y).toSatisfy((y) => y > 40 && y < 600);
    await expect
      .poll(() => colleague.getByRole('button', { name: /^(Add a note|Edit|Remove)$/ }).count())
      .toBe(0);
  });
});
