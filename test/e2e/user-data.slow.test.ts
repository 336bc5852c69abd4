/** Tests that the window neither loses nor reveals what belongs to the user. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { writeTree } from '../support/write-tree.ts';
import { expectAccessible } from './harness/accessible.ts';
import { callLab } from './harness/call-lab.ts';
import { drop } from './harness/drop.ts';
import { inEveryWindow, inWindow } from './harness/every-window.ts';
import { openAllRuns, openAllScenarios, startCluster } from './harness/home.ts';
import { chooseInRunMenu, goTo } from './harness/navigation.ts';
import { writeNote } from './harness/notes.ts';
import { leaderAfter, WAIT_MS } from './harness/person.ts';
import { takeThemeScreenshots } from './harness/pictures.ts';
import { openSample } from './harness/sample.ts';

const WAIT = { timeout: WAIT_MS };
const stored = (name: string) => path.join(import.meta.dirname, '../golden/traces', name);
const emptyHome = writeTree({});

inEveryWindow('notes', (open) => {
  it('survive Escape, and another copy of their run', async () => {
    const window = await open();
    const { page } = window;
    const see = (text: string) => page.getByText(text, { exact: true }).first().waitFor(WAIT);
    await drop(page, stored('v12.qlab.gz'));
    await page.getByTestId('summary').waitFor(WAIT);

    await chooseInRunMenu(page, 'Add a note…');
    const field = page.getByRole('textbox', { name: 'Note', exact: true });
    await field.pressSequentially('mine');
    await page.keyboard.press('Escape');
    await see('Discard what you typed?');
    await expectAccessible(page);
    await takeThemeScreenshots(window, 'discard-note');
    await page.getByRole('button', { name: 'Keep editing' }).click();
    await expect.poll(() => field.inputValue()).toBe('mine');
    await writeNote(page, 'mine');

    await drop(page, stored('v13.qlab.gz'));
    await see('You already had this run. The file has 2 new notes.');
    for (const text of ['mine', 'kept', 'corrected']) await see(text);
    await takeThemeScreenshots(window, 'merged-notes');
    await drop(page, stored('export-v4.ndjson'));
    await see('You already had this run. The file has no new notes.');
    await see('mine');
    await openAllRuns(page);
    await expect.poll(() => page.locator('[data-open-run]').count()).toBe(1);
  });
});

inWindow('desktop', 'the desktop app', (open) => {
  it('makes no request of its own', async () => {
    const requests: string[] = [];
    const proxy = createServer((request, response) => {
      requests.push(request.url!);
      response.writeHead(502).end();
    }).on('connect', (request, socket) => {
      requests.push(request.url!);
      socket.destroy();
    });
    onTestFinished(() => void proxy.close().closeAllConnections());
    await once(proxy.listen(0, '127.0.0.1'), 'listening');
    const { port } = proxy.address() as AddressInfo;
    // With a data folder of its own, the app is a new one.
    const { page, electron } = await open({ home: emptyHome, open: [`--proxy-server=127.0.0.1:${port}`] });
    await openSample(page);
    await chooseInRunMenu(page, 'Add a note…');
    await writeNote(page, 'A mispeled word');
    await goTo(page, 'Help');

    const route = await electron!.evaluate(({ session }) =>
      session.defaultSession.resolveProxy('https://a.test'),
    );
    expect({ route, requests }).toEqual({ route: `PROXY 127.0.0.1:${port}`, requests: [] });
  });

  it('takes what is typed after each Rename as the name, and not as shortcuts', async () => {
    const { page } = await open();
    const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const listRuns = async () => (await callLab(page, 'listRuns', {})).runs;
    await startCluster(page);
    await leaderAfter(page, 0);
    const [{ runId }] = await listRuns();
    const ways = {
      menu: () => chooseInRunMenu(page, 'Rename'),
      key: () => page.keyboard.press('F2'),
      title: () => page.getByRole('heading', { level: 1 }).first().dblclick(),
      async palette() {
        await page.keyboard.press('Control+K');
        await page.keyboard.type('Rename the run');
        await page.keyboard.press('Enter');
      },
      async list() {
        await openAllRuns(page);
        await click(/^More actions for 3k test/);
        await page.getByRole('menuitem', { name: 'Rename' }).click();
      },
    };
    for (const [way, rename] of Object.entries(ways)) {
      await rename();
      await page.keyboard.type(`3k test ${way}\n`);
      await expect.poll(listRuns, WAIT).toMatchObject([{ title: `3k test ${way}`, status: 'live' }]);
    }

    // Outside the views of the run, the keys do nothing even without a field.
    await page.keyboard.type('3k');
    await openAllScenarios(page);
    await page.getByText('Leader crash', { exact: true }).click(WAIT);
    await click('View Leader crash');
    await click('Duplicate');
    await page.getByText('My scenarios · Saved').waitFor(WAIT);
    await click('More actions for this file');
    await page.getByRole('menuitem', { name: 'Rename the file…' }).click();
    await page.keyboard.type('3k test');
    await expect.poll(() => page.getByRole('textbox', { name: 'File name' }).inputValue()).toBe('3k test');

    await callLab(page, 'stopRun', { runId });
    expect(await callLab(page, 'query', { runId, query: 'faults', params: {} })).toMatchObject({
      faults: [],
    });
  });
});

inWindow('browser', 'the page in a browser', (open) => {
  it('works after a reload and in a second tab', async () => {
    const { page } = await open();
    await page.reload();
    await drop(page, stored('v13.qlab.gz'));
    await page.getByTestId('summary').waitFor(WAIT);
    const second = await page.context().newPage();
    await second.goto(page.url());
    await expect.poll(() => second.getByText('corrected', { exact: true }).count(), WAIT).toBeGreaterThan(0);
  });
});
