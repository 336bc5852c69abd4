/** Tests how much the views of a run show at first, and that what they fold can still be reached. */
import { afterAll, expect, it } from 'vitest';
import { ExchangeFolder } from '../unit/exchange/exchange-helpers.ts';
import { simulate } from '../unit/report/report-helpers.ts';
import { expectAccessible } from './harness/accessible.ts';
import { expectControls, expectWords } from './harness/controls.ts';
import { inAnyWindow } from './harness/every-window.ts';
import { goTo } from './harness/navigation.ts';
import { WAIT_MS } from './harness/person.ts';

const WAIT = { timeout: WAIT_MS };
const size = { width: 1440, height: 900 };
const folder = new ExchangeFolder();
afterAll(() => folder.remove());

inAnyWindow('the views of a run at first sight', (open) => {
  it('has one fold below the incident of the sample logs', async () => {
    const { page } = await open({ size });
    await page.getByRole('button', { name: 'Sample' }).click(WAIT);
    await page.getByText(/^No violations in/).waitFor(WAIT);
    await expectControls(page, 31);
    await expectWords(page, 195);
    await page.getByText('Details', { exact: true }).click();
    for (const name of ['Add logs…', 'Name nodes…', 'Show what was checked'])
      await page.getByRole('button', { name }).waitFor();
    await page.getByText(/known to be harmless$/).waitFor();
    await expectAccessible(page);
  });

  it('shows little of one kill in Summary, Latency, the Inspector and SQL', async () => {
    const file = await simulate(folder, {
      cluster: { nodes: 5, profile: 'raft-paper' },
      steps: [
        { after: '1s', kill: 'leader' },
        { after: '1s', end: 'run' },
      ],
    });
    const { page } = await open({ size, open: [file] });
    await page.getByText(/^No violations in/).waitFor(WAIT);
    await expectControls(page, 25);
    await expectWords(page, 120);

    await goTo(page, 'Latency');
    const rounds = page.getByRole('region', { name: 'Rounds' });
    await rounds.waitFor(WAIT);
    await expectControls(page, 28);
    await expectWords(page, 110);
    await expect
      .poll(() => page.getByRole('main').getByRole('heading', { level: 1 }).getAttribute('title'))
      .toMatch(/^A failover lasts/);

    await rounds.getByRole('button').first().click();
    await goTo(page, 'Timeline');
    const inspector = page.getByRole('complementary', { name: 'Inspector' });
    await inspector.getByRole('region', { name: 'Causes and effects' }).waitFor(WAIT);
    await expectControls(page, 36);
    await expectWords(page, 140);
    await inspector.getByText('State of all nodes').click();
    await inspector.getByRole('rowheader', { name: 'n5' }).waitFor();
    await inspector.getByText('Details', { exact: true }).click();
    await inspector.getByRole('button', { name: 'Pin the causes and effects' }).click();
    await inspector.getByRole('button', { name: 'Unpin the causes and effects' }).click();
    await expectAccessible(page);

    await page.keyboard.press('Alt+Shift+Q');
    const presets = page.getByRole('region', { name: 'Presets', exact: true }).getByRole('listitem');
    await expect.poll(() => presets.count(), WAIT).toBe(5);
    await expectControls(page, 30);
    await expectWords(page, 100);
    await page.getByRole('button', { name: /^Show all \d+ presets$/ }).click();
    await presets.nth(5).locator(':focus').waitFor();
    await page.getByText('Tables', { exact: true }).click();
    await page.getByText('keyframe', { exact: true }).waitFor();
    await expectAccessible(page);
  });
});
