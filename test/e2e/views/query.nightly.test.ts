/** The SQL view, on the sample run. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { writeTree } from '../../support/write-tree.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { saveDownload } from '../harness/downloads.ts';
import { exportFigure } from '../harness/figures.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { withoutIdleWait } from '../harness/idle.ts';
import { WAIT_MS } from '../harness/person.ts';
import { takeScreenshot } from '../harness/pictures.ts';
import { openSample } from '../harness/sample.ts';

const folder = writeTree({});

inAnyWindow('the SQL view', (open) => {
  it('runs presets and typed queries, cancels, exports, and jumps to an event', async () => {
    const window = await open();
    const { page } = window;
    const editor = page.getByRole('textbox', { name: 'SQL query' });
    const rows = page.getByRole('region', { name: 'Result rows' });
    const status = page.getByTestId('query-status');
    const waiting = { timeout: WAIT_MS };
    const run = async (sql: string): Promise<void> => {
      await editor.fill(sql);
      await editor.press('Control+Enter');
    };
    await openSample(page);

    await page.keyboard.press('Alt+Shift+Q');
    await page.getByRole('button', { name: 'Messages by type for each node' }).click(waiting);
    await rows.getByRole('cell', { name: 'n5', exact: true }).first().waitFor(waiting);
    await expectAccessible(page);
    await page.getByRole('radio', { name: 'Chart', exact: true }).click();
    await page.getByRole('img', { name: /^Chart of/ }).waitFor(waiting);
    await takeScreenshot(window, 'query');
    expect(await exportFigure(window, page.getByRole('button', { name: /^Export: / }))).toMatch(
      />AppendEntries<.*>n5</s,
    );
    await page.getByRole('radio', { name: 'Table', exact: true }).click();

    await editor.press('ControlOrMeta+A');
    await editor.pressSequentially('SELECT * FROM message WHERE deliv');
    const suggestion = page.getByRole('option', { name: /^delivered_ns/ });
    await suggestion.waitFor(waiting);
    await expectAccessible(page);
    await suggestion.click();
    await expect.poll(() => editor.innerText()).toBe('SELECT * FROM message WHERE delivered_ns');

    await withoutIdleWait(page, async () => {
      await run('WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT count(*) FROM n');
      await status.getByText('Running…').waitFor(waiting);
    });
    await editor.press('Escape');
    await status.getByText('The query was cancelled.').waitFor(waiting);
    await run('SELECT * FROM missing');
    await page
      .getByRole('alert')
      .getByText(/missing/)
      .waitFor(waiting);

    await run(`SELECT event, '<b>x</b>' AS note FROM election ORDER BY number DESC LIMIT 1`);
    await rows.getByRole('cell', { name: '<b>x</b>' }).waitFor(waiting);
    const event = await rows.getByRole('cell').nth(1).innerText();
    const file = path.join(folder, 'exported.csv');
    await saveDownload(window, () => page.getByRole('button', { name: 'Export CSV' }).click(), file);
    expect(readFileSync(file, 'utf8')).toBe(`event,note\r\n${event},<b>x</b>\r\n`);

    await page.getByRole('button', { name: 'Show row 1 in the Timeline' }).click();
    await page.getByRole('img', { name: /^Timeline from/ }).waitFor(waiting);
    await expect.poll(() => new URL(page.url()).searchParams.get('select'), waiting).toBe(`event:${event}`);
    await page.keyboard.press('Alt+Shift+Q');
    await rows.getByRole('cell', { name: event }).waitFor(waiting);
    await expect
      .poll(() => page.getByRole('region', { name: 'History' }).getByRole('listitem').count())
      .toBe(4);

    // The table shows only the first rows.
    await run('WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT -i FROM n LIMIT 25000');
    await rows.getByRole('cell', { name: /^[-−]1$/ }).waitFor(waiting);
    await saveDownload(window, () => page.getByRole('button', { name: 'Export CSV' }).click(), file);
    expect(readFileSync(file, 'utf8').trimEnd().split('\r\n').slice(25_000)).toEqual(['-25000']);
  });
});
