import { rm } from 'node:fs/promises';
import path from 'node:path';
import type { Page } from 'playwright';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { enterInConsole } from '../harness/cluster-view.ts';
import { inWindow } from '../harness/every-window.ts';
import type { LabWindow } from '../harness/launch.ts';
import { chooseInViewMenu, goTo, showLogs } from '../harness/navigation.ts';
import { writeNote } from '../harness/notes.ts';
import { simulatedTrace } from '../harness/simulated-trace.ts';
import { takeScreenshot } from '../harness/pictures.ts';
import { inOneWindow } from '../harness/shared-window.ts';

let trace: string;
beforeAll(async () => {
  trace = await simulatedTrace();
});
afterAll(() => rm(path.dirname(trace), { recursive: true, force: true }));

const cursorOf = async (page: Page) =>
  Number(await page.getByRole('slider', { name: 'Time' }).getAttribute('aria-valuenow'));
const said = (page: Page) => page.getByTestId('announcement').textContent();
/**
 * Asserts that the cursor is at the time announced for the last step. Returns the cursor time in seconds, which is
 * more precise than the announced time (three significant digits).
 */
async function arrived(page: Page): Promise<number> {
  const atS = parseFloat((await said(page)) ?? '');
  await expect.poll(() => cursorOf(page)).toBeCloseTo(atS, atS < 1 ? 3 : 2);
  return cursorOf(page);
}
const steps = (page: Page) => page.getByRole('list', { name: 'Steps' }).getByRole('button');
const filterField = (page: Page) => page.getByRole('combobox', { name: /^Filter by/ });

/** Waits until the Timeline of the trace is drawn, and returns the page. */
async function onTimeline(window: LabWindow): Promise<Page> {
  // The table is remembered, so an earlier test may have left it open.
  const { page } = window;
  await page
    .getByRole('img', { name: /^Timeline/ })
    .or(page.getByRole('grid'))
    .waitFor();
  if (await page.getByRole('grid').isVisible()) await page.keyboard.press('t');
  await window.page.getByRole('img', { name: /^Timeline.* from .* 3 lanes/ }).waitFor();
  await expect.poll(() => window.page.getByText('put k c').count()).toBe(0);
  return window.page;
}

/** Waits until the Timeline is zoomed in to microseconds, and returns its accessible label. */
async function closeUp(page: Page): Promise<string> {
  const words = () => page.getByRole('img', { name: /^Timeline/ }).getAttribute('aria-label');
  await expect.poll(words).toMatch(/from \d+\.\d{5,} s/);
  return (await words()) ?? '';
}

/** Returns the number of messages that match the filter, and the total. */
async function passing(page: Page): Promise<[number, number]> {
  const text = (await page.getByTestId('filter-count').textContent()) ?? '';
  const [few, all] = text.split(' of ').map((part) => Number(part.replaceAll(',', '')));
  return [few ?? NaN, all ?? NaN];
}

async function filterBy(page: Page, line: string): Promise<void> {
  await page.keyboard.press('/');
  await expect.poll(() => filterField(page).evaluate((field) => field === document.activeElement)).toBe(true);
  await filterField(page).fill(line);
  await page.keyboard.press('Enter');
}

/** Sets the playback speed to `label` with the keyboard. */
async function setSpeed(page: Page, label: string): Promise<void> {
  const button = page.getByRole('button', { name: /^Speed/ });
  for (let key = 0; key < 10; key++) await page.keyboard.press('.');
  for (let key = 0; key < 10 && (await button.textContent())?.trim() !== label; key++)
    await page.keyboard.press(',');
  await expect.poll(async () => (await button.textContent())?.trim()).toBe(label);
}

async function showTable(page: Page, rows: 'Events' | 'Messages' | 'Operations'): Promise<void> {
  const table = page.getByRole('grid');
  if ((await table.count()) === 0) await page.keyboard.press('t');
  await page.getByRole('radio', { name: rows }).click();
  await page.getByRole('grid', { name: new RegExp(`^${rows.toLowerCase()} of the run`) }).waitFor();
}

inOneWindow('desktop', 'investigating a recorded run', (look) => {
  it('filters arrows, the table and stepping by node, type, term, fate and text, and shows the number of matches', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await filterBy(page, 'type:RequestVote term:2');
    await expect.poll(() => passing(page)).toEqual([2, expect.any(Number)]);
    await filterBy(page, 'fate:dropped node:n3');
    await expect.poll(async () => (await passing(page))[0]).toBeGreaterThan(10);
    await takeScreenshot(window, 'timeline-filtered');
    await filterBy(page, '"partition (f1)"');
    await expect.poll(async () => (await passing(page))[0]).toBeGreaterThan(10);

    await showTable(page, 'Events');
    await filterBy(page, 'type:truncate');
    await expect.poll(() => page.getByRole('grid').getByRole('row').count()).toBe(2);
    await page.keyboard.press('Home');
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => said(page)).toMatch(/removes entr/);
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => said(page)).toMatch(/\bno\b.*filter/i);

    await filterBy(page, 'colour:red');
    await page.getByRole('alert').getByText('Unknown filter “colour:”').waitFor();
    await expectAccessible(page);
    await page.getByRole('button', { name: 'Clear the filter' }).click();
    await expect.poll(() => page.getByRole('grid').getByRole('row').count()).toBeGreaterThan(100);
  });

  it('autocompletes a filter with the keyboard', async () => {
    const page = await onTimeline(await look(trace));
    await page.keyboard.press('/');
    await page.keyboard.type('fa');
    await page.getByRole('option', { name: 'fate:' }).waitFor();
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await page.keyboard.type('lo');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Tab');
    await expect.poll(() => filterField(page).inputValue()).toBe('fate:lost ');
  });

  it('pins the causes and effects of a message while the user steps through them', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await filterBy(page, 'type:RequestVote term:2');
    await showTable(page, 'Messages');
    await page.getByRole('grid').getByRole('row').nth(1).click();
    await page.keyboard.press('t');
    await page.keyboard.press('c');
    await expect
      .poll(() => page.getByRole('img', { name: /^Timeline/ }).getAttribute('data-followed'))
      .toMatch(/^[1-9]/);
    await page
      .getByTestId('followed')
      .getByText(/sends RequestVote \(term 2\)/)
      .waitFor();
    await page.keyboard.press('Shift+Q');
    await expect.poll(() => said(page)).toMatch(/timer fires/);
    await page.keyboard.press('q');
    await expect.poll(() => said(page)).toMatch(/moves from term \d+ to 2|RequestVote/);
    const before = await arrived(page);
    for (let step = 0; step < 6; step++) await page.keyboard.press('j');
    await expect.poll(() => cursorOf(page)).toBeGreaterThanOrEqual(before);
    await page
      .getByTestId('followed')
      .getByText(/sends RequestVote \(term 2\)/)
      .waitFor();
    await page.keyboard.press('z');
    await takeScreenshot(window, 'timeline-chain');
    await page.keyboard.press('c');
    await page.getByTestId('followed').waitFor({ state: 'detached' });
  });

  it('follows a log entry on every node, and lists the steps that never happened', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await page.keyboard.press('i');
    await page.getByRole('textbox', { name: 'Index, or index@term' }).fill('9999');
    await page.keyboard.press('Enter');
    await page
      .getByRole('alert')
      .getByText(/\b9999\b/)
      .waitFor();
    await page.getByRole('textbox', { name: 'Index, or index@term' }).fill('12');
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Entry 12 of term 1' }).waitFor();
    const words = async () => (await steps(page).allTextContents()).join('\n');
    for (const stage of ['created', 'appended', 'durable', 'acknowledged', 'committed', 'applied'])
      await expect.poll(words).toContain(stage);
    for (const node of ['n1', 'n2', 'n3']) await expect.poll(words).toContain(`${node} applied`);
    await page.keyboard.press('j');
    await page.keyboard.press('z');
    await showLogs(page);
    await expect.poll(() => page.locator('td[data-followed]').count()).toBeGreaterThan(1);
    await takeScreenshot(window, 'timeline-entry');
    await expectAccessible(page);

    // Trace a log entry by selecting its cell in the log grid. Entries that the isolated leader appends are
    // never committed.
    await page.keyboard.press('Home');
    await page.keyboard.press('e');
    await expect.poll(() => said(page)).toMatch(/leader of term 1/);
    await page.keyboard.press('e');
    await expect.poll(() => said(page)).toMatch(/leader of term 2/);
    await page.locator('td[title^="n3, entry 33 of term 1"][title*="not committed"]').click();
    await page
      .getByRole('list', { name: 'Steps that never happened' })
      .getByText(/never committed.*\b1\b.*\b3\b/)
      .waitFor();
    await page
      .getByText(/never replicated.*\bn\d\b.*\bn\d\b.*partition.*\bf1\b/)
      .first()
      .waitFor();
    await page.getByTestId('fates').getByText('no node has it').waitFor();
    await page.getByRole('button', { name: 'Follow the client operation' }).click();
    await page
      .getByTestId('outcome')
      .getByText(/^Committed\..*acknowledged after [\d.]+ .?s/)
      .waitFor();
    await takeScreenshot(window, 'timeline-entry-lost');
  });

  it('follows the entry in a message, and a client operation from call to reply, including its retries', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await showTable(page, 'Messages');
    await filterBy(page, 'type:AppendEntries');
    await page
      .getByRole('grid')
      .getByText(/, 1 entry/)
      .first()
      .click();
    await page.getByRole('list', { name: 'Entries in this message' }).getByRole('button').first().click();
    await page
      .getByTestId('followed')
      .getByText(/^Entry \d+ of term 1/)
      .waitFor();
    await page.keyboard.press('c');
    await page.keyboard.press('0');

    await showTable(page, 'Operations');
    await filterBy(page, '');
    const rows = page.getByRole('grid').getByRole('row');
    await expect.poll(() => rows.count()).toBeGreaterThan(20);
    const slow = await page
      .getByRole('grid')
      .getByText(/after \d{3} ms/)
      .first()
      .textContent();
    const id = /^c\d\/\d+/.exec(slow ?? '')?.[0] ?? '';
    await page.getByRole('grid').getByText(`${id}:`).click();
    await page.getByRole('button', { name: 'Follow from call to reply' }).click();
    await page.getByRole('list', { name: 'Path of the write' }).waitFor();
    await page.getByRole('button', { name: 'Steps', exact: true }).click();
    await page
      .getByRole('heading', { name: `Operation ${id}` })
      .first()
      .waitFor();
    const words = async () => (await steps(page).allTextContents()).join('\n');
    for (const step of [
      'client called',
      'received',
      'created',
      'committed',
      'applied',
      'replied',
      'client completed',
    ])
      await expect.poll(words).toContain(step);
    await expect.poll(async () => (await words()).match(/received/g)?.length).toBeGreaterThan(1);
    await page.keyboard.press('t');
    await page.keyboard.press('j');
    await takeScreenshot(window, 'timeline-operation');
  });

  it('steps forwards and backwards by event, message, term change, election, fault and finding', async () => {
    const page = await onTimeline(await look(trace));
    const stops: [string, RegExp][] = [
      ['w', /moves from term \d+ to 1/],
      ['w', /moves from term \d+ to 2/],
      ['Shift+W', /moves from term \d+ to 1/],
      ['e', /becomes leader of term 1/],
      ['e', /becomes leader of term 2/],
      ['Shift+E', /becomes leader of term 1/],
      ['g', /Fault .* starts: partition/],
      ['g', /Fault .* starts: kill/],
      ['Shift+G', /Fault .* starts: partition/],
      ['f', /two nodes took writes at once/],
      ['Shift+G', /Fault .* starts: partition/],
      ['f', /two nodes took writes at once/],
      ['Shift+ArrowRight', /sends \w+ \(term/],
      ['Shift+ArrowLeft', /sends \w+ \(term/],
    ];
    await page.keyboard.press('Home');
    let at = 0;
    for (const [key, words] of stops) {
      // Wait for the announcement to change, so that the previous one is not checked by mistake. It always
      // changes, because it includes a timestamp.
      const before = await said(page);
      await page.keyboard.press(key);
      await expect.poll(() => said(page), { message: key }).not.toBe(before);
      await expect.poll(() => said(page), { message: key }).toMatch(words);
      at = await arrived(page);
    }
    await page.keyboard.press('ArrowRight');
    await expect.poll(() => cursorOf(page)).toBeGreaterThan(at);
  });

  it('plays forwards and backwards at speeds from 1/10,000 to 100×, and updates the topology and the logs', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    // The first leader is elected at about 0.2 s. Before that, all logs are empty.
    await page.keyboard.press('Home');
    await page.keyboard.press('e');
    await page.keyboard.press('Shift+C');
    const flights = () => page.getByTestId('topology').getAttribute('data-flights').then(Number);
    for (const [label, key] of [
      ['1/200', 'Space'],
      ['1/200', 'Shift+Space'],
      ['1/10,000', 'Space'],
      ['1/10,000', 'Shift+Space'],
    ] as const) {
      await setSpeed(page, label);
      const from = await cursorOf(page);
      await page.keyboard.press(key);
      await expect.poll(flights, { message: `${label} ${key}` }).toBeGreaterThan(0);
      const way = key === 'Space' ? 1 : -1;
      await expect
        .poll(async () => ((await cursorOf(page)) - from) * way, { message: `${label} ${key}` })
        .toBeGreaterThan(0);
      await page.keyboard.press('Space');
    }

    await page.keyboard.press('Shift+T');
    await setSpeed(page, '1×');
    await showLogs(page);
    const logged = () => page.locator('td[title*="entry "]').count();
    const ends = () => page.getByRole('table').filter({ hasText: 'commit' }).first().textContent();
    const here = await ends();
    await page.keyboard.press('Space');
    await expect.poll(logged).toBeGreaterThan(6);
    await expect.poll(ends).not.toBe(here);
    await page.keyboard.press('Shift+Space');
    await expect.poll(() => cursorOf(page), { timeout: 15_000 }).toBe(0);
    await expect.poll(logged).toBe(0);

    await setSpeed(page, '100×');
    await page.keyboard.press('Space');
    await expect.poll(() => cursorOf(page)).toBeCloseTo(4, 1);
    await page.keyboard.press('Shift+Space');
    await expect.poll(() => cursorOf(page)).toBe(0);
  });

  it('adds, steps between, edits and removes notes, and keeps them after a reload', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await page.keyboard.press('Home');
    await page.keyboard.press('g');
    await expect.poll(() => cursorOf(page)).toBeCloseTo(0.8, 3);
    await page.keyboard.press('n');
    await writeNote(page, 'The leader is isolated\nIt keeps accepting writes.');
    const flags = page.getByTestId('note-flag');
    await flags.getByText('It keeps accepting writes.').waitFor();
    const canvas = page.getByRole('img', { name: /^Timeline/ });
    const { width } = (await canvas.boundingBox())!;
    await canvas.click({ button: 'right', position: { x: width - 20, y: 200 } });
    await page.getByRole('menuitem', { name: /^Add a note at / }).click();
    await takeScreenshot(window, 'note-dialog');
    await writeNote(page, 'Over');
    await page.keyboard.press('End');
    for (let step = 0; step < 2; step++) await page.keyboard.press('Shift+V');
    await expect.poll(() => cursorOf(page)).toBeCloseTo(0.8, 3);
    await flags.getByText('Over').click();
    await page.getByTestId('note').getByRole('button', { name: 'Edit' }).click();
    await writeNote(page, 'The end');
    await flags.getByText('The end').waitFor();
    await chooseInViewMenu(page, 'List of notes');
    const panel = page.getByRole('list', { name: 'Notes' });
    await panel.getByText('The end').waitFor();
    await takeScreenshot(window, 'timeline-notes');
    await expectAccessible(page);

    await page.reload();
    await panel.getByText('The end').waitFor();
    await page.keyboard.press('Home');
    await panel
      .getByRole('button', { name: /^Note at / })
      .first()
      .click();
    await expect.poll(() => cursorOf(page)).toBeCloseTo(0.8, 3);
    for (const left of [1, 0]) {
      await panel.getByRole('button', { name: 'Remove', exact: true }).first().click();
      await panel.getByText('Remove this note?').waitFor();
      await panel.getByRole('button', { name: 'Remove', exact: true }).first().click();
      await expect.poll(() => panel.getByRole('listitem').count()).toBe(left);
    }
  });

  it('restores the exact location from a copied link, and shows an error if the run is not found', async () => {
    const window = await look(trace);
    const page = await onTimeline(window);
    await page.keyboard.press('Home');
    await page.keyboard.press('w');
    await expect.poll(() => said(page)).toMatch(/moves from term \d+ to 1/);
    await page.keyboard.press('w');
    await expect.poll(() => said(page)).toMatch(/moves from term \d+ to 2/);
    const moment = await arrived(page);
    await page.keyboard.press('z');
    await filterBy(page, 'type:RequestVote');
    const shown = await closeUp(page);
    await page.keyboard.press('u');
    await expect.poll(() => said(page)).toMatch(/^Copied: quorum-lab:/);
    const link = await window.electron!.evaluate(({ clipboard }) => clipboard.readText());
    expect(link).toMatch(/^quorum-lab:\/\/run\/.*\/timeline\?at=\d+&select=event/);

    await filterBy(page, '');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Home');
    await page.keyboard.press('0');
    await page.keyboard.press('Shift+H');
    const follow = (argument: string) =>
      window.electron?.evaluate(
        ({ app }, given) => app.emit('second-instance', {}, ['electron', given], '/'),
        argument,
      );
    await follow(link);
    await expect.poll(() => cursorOf(page)).toBe(moment);
    await expect.poll(() => filterField(page).inputValue()).toBe('type:RequestVote');
    await expect
      .poll(() => page.getByRole('img', { name: /^Timeline/ }).getAttribute('aria-label'))
      .toBe(shown);
    await page.getByRole('heading', { name: /moves from term \d+ to 2/ }).waitFor();

    // The URL stores the same time as the link, so the cursor position survives a reload.
    await expect
      .poll(() => new URL(page.url()).searchParams.get('at'))
      .toBe(new URL(link).searchParams.get('at'));
    await page.reload();
    await expect.poll(() => cursorOf(page)).toBe(moment);
    await page.getByRole('heading', { name: /moves from term \d+ to 2/ }).waitFor();

    await follow(link.replace(/run\/[^/]+/, 'run/01890a5d-ac96-774b-bcce-000000000000'));
    await page
      .getByRole('alert')
      .getByText(/01890a5d-ac96-774b-bcce-000000000000.*not/)
      .waitFor();
    await page.getByRole('button', { name: 'Open its trace file…' }).waitFor();
  });
});

inWindow('desktop', 'a live run', (open) => {
  it('lets the user follow a console operation, and keeps a note that is added during the run', async () => {
    const window = await open();
    const { page } = window;
    await page.getByRole('button', { name: 'Start a cluster' }).click();
    const box = page.getByRole('group', { name: 'Cluster nodes' }).getByRole('button', { name: /leader/ });
    await box.first().waitFor({ timeout: 20_000 });
    await enterInConsole(page, 'put lamp on');
    await page.getByRole('button', { name: /^Follow this operation/ }).click();
    await page
      .getByTestId('followed')
      .getByText(/^Operation /)
      .waitFor();
    await page.getByText('put lamp on: ok').waitFor();
    // The cursor has come along, so the lanes and the logs describe the time of the write.
    await page.getByText('PAST', { exact: true }).waitFor();
    await showLogs(page);
    await page.locator('td[data-followed]').first().waitFor();
    await page.getByRole('button', { name: 'Steps', exact: true }).click();
    // While the run continues, the steps that the other nodes take later are added to the list.
    for (const node of ['n1', 'n2', 'n3', 'n4', 'n5'])
      await steps(page)
        .filter({ hasText: `${node} applied` })
        .waitFor({ timeout: 10_000 });
    await page.keyboard.press('n');
    await writeNote(page, 'The lamp is on');
    await page.getByTestId('note-flag').getByText('The lamp is on').waitFor();
    await page.getByRole('button', { name: /^Stop( run)?$/ }).click();
    await page.getByText('Saved', { exact: true }).waitFor({ timeout: 20_000 });
    await page.reload();
    await page.getByTestId('note-flag').getByText('The lamp is on').waitFor();
    await page
      .getByTestId('followed')
      .getByText(/^Operation /)
      .waitFor();
  });
});

inWindow('browser', 'a link', (open) => {
  it('in the URL opens a second page at the same time, with the same selection and filter', async () => {
    const window = await open({ open: [trace] });
    await goTo(window.page, 'Timeline');
    const page = await onTimeline(window);
    await page.keyboard.press('Home');
    await page.keyboard.press('e');
    await expect.poll(() => said(page)).toMatch(/leader of term 1/);
    const moment = await arrived(page);
    await filterBy(page, 'type:RequestVoteReply');
    await expect.poll(() => new URL(page.url()).searchParams.get('filter')).toBe('type:RequestVoteReply');
    const second = await page.context().newPage();
    await second.goto(page.url());
    await expect.poll(() => cursorOf(second)).toBe(moment);
    await second.getByRole('heading', { name: /leads term 1/ }).waitFor();
    await expect.poll(() => filterField(second).inputValue()).toBe('type:RequestVoteReply');
    await second.close();

    // Paste a link into the prompt.
    await page.keyboard.press('Shift+U');
    await page.getByRole('textbox', { name: 'Link' }).fill('https://example.org');
    await page.keyboard.press('Enter');
    await page
      .getByRole('alert')
      .getByText(/\bnot\b.*link/)
      .waitFor();
    const run = new URL(page.url()).searchParams.get('run') ?? '';
    await page.getByRole('textbox', { name: 'Link' }).fill(`quorum-lab://run/${run}/timeline?at=1500000000`);
    await page.keyboard.press('Enter');
    await expect.poll(() => cursorOf(page)).toBe(1.5);
  });
});
