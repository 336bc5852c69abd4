import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { TWO_CRASHES } from '../../support/two-crashes.ts';
import { expectAccessible } from '../harness/accessible.ts';
import { expectControls } from '../harness/controls.ts';
import { inAnyWindow } from '../harness/every-window.ts';
import { openAllScenarios } from '../harness/home.ts';
import { goToReadyMade } from '../harness/navigation.ts';
import { WAIT_MS } from '../harness/person.ts';
import { checkAllSizes, takeThemeScreenshots } from '../harness/pictures.ts';

const WAIT = { timeout: WAIT_MS };

inAnyWindow('the editor', (open) => {
  it('duplicates, previews, corrects, keeps and runs files', async () => {
    const window = await open({ size: { width: 1366, height: 768 } });
    const { page, home } = window;
    const click = (name: string | RegExp) => page.getByRole('button', { name, exact: true }).click(WAIT);
    const see = (text: string | RegExp) => page.getByText(text).first().waitFor(WAIT);
    const text = page.getByRole('textbox', { name: /^Text of the/ });
    const line = (content: string) => text.locator('.cm-line', { hasText: content }).last();
    const file = path.join(home, 'scenarios', 'leader-crash-copy.yaml');
    const readFile = () => readFileSync(file, 'utf8');

    await openAllScenarios(page);
    await page.getByText('Leader crash', { exact: true }).click(WAIT);
    await click('View Leader crash');
    await line('title:').dblclick(WAIT);
    await page.keyboard.type('zzz');
    await expect.poll(() => text.innerText()).not.toContain('zzz');
    await click('Duplicate');
    await see('My scenarios · Saved');
    expect(readFile()).toContain('# Each step waits');

    writeFileSync(file, TWO_CRASHES);
    await see('The file was changed elsewhere');
    await click('Dismiss');
    await page.getByRole('heading', { name: 'Two crashes in a row' }).waitFor(WAIT);
    await text.getByText('restart', { exact: true }).dblclick();
    await page.keyboard.type('restrat');
    await see('Simulated preview of the last valid version');
    await line('kill: leader').click();
    await see(/This step ran at [5-8]\.\d+ s/);
    await expect.poll(() => page.locator('[data-highlight]').count()).toBe(1);
    await expectControls(page, 20);
    await expectAccessible(page);
    await checkAllSizes(window, 'editor');
    await click('restart');
    await expect.poll(readFile, WAIT).toBe(TWO_CRASHES);

    await line('restart: all').click();
    await click('Add a step');
    await page.getByRole('menuitem', { name: 'Disk' }).click();
    await takeThemeScreenshots(window, 'editor-add-step');
    await page.getByRole('menuitem', { name: /^Wiped disk/ }).click();
    await line('wipedDisk').waitFor(WAIT);
    await page.keyboard.type('\n- wai');
    await page.getByRole('option', { name: 'wait', exact: true }).click(WAIT);
    await page.getByRole('option', { name: 'no leader' }).waitFor(WAIT);
    await takeThemeScreenshots(window, 'editor-completion');
    await page.getByRole('option', { name: 'no leader' }).click();
    await expect
      .poll(readFile, WAIT)
      .toContain('all }\n  - { after: 2s, wipedDisk: leader }\n  - wait: no leader\n');
    await page.keyboard.type('\n- drop: 20%');
    await see('Unknown step. Did you mean loss: { on: all, share: 20% }?');
    await takeThemeScreenshots(window, 'editor-suggestion');
    await click('loss: { on: all, share: 20% }');
    await expect.poll(readFile, WAIT).toContain('no leader\n  - loss: { on: all, share: 20% }\n');
    while ((await text.innerText()).includes('wipedDisk')) await page.keyboard.press('Control+z');

    await page.keyboard.press('Control+a');
    await page.keyboard.type('x');
    await expect.poll(readFile, WAIT).toBe('x');
    await click('More actions for this file');
    await page.getByRole('menuitem', { name: 'Help' }).click(WAIT);
    await page.getByRole('heading', { name: 'Write a scenario', exact: true }).waitFor(WAIT);
    await page.goBack();
    await see('Simulated preview of the last valid version');
    await page.keyboard.press('Control+z');
    await expect.poll(readFile, WAIT).toBe(TWO_CRASHES);

    // Elsewhere in the window, Ctrl+V diagnoses the pasted text as a log.
    await page.keyboard.press('Control+End');
    await page.keyboard.type('# kept ');
    for (const key of ['Shift+Home', 'Control+C', 'End', 'Control+V']) await page.keyboard.press(key);
    await line('# kept # kept').waitFor(WAIT);
    await page.keyboard.type('!');
    await page.reload();
    await text.locator('.cm-activeLine', { hasText: '# kept # kept !' }).waitFor(WAIT);
    await expect.poll(readFile, WAIT).toBe(`${TWO_CRASHES}# kept # kept !`);
    expect(readdirSync(path.join(home, 'runs'))).toEqual([]);

    await click('More actions for this file');
    await page.getByRole('menuitem', { name: 'Earlier versions…' }).click(WAIT);
    await page.getByRole('radio', { name: 'Valid version' }).last().check(WAIT);
    const earlier = await page.getByRole('region', { name: 'Selected version' }).textContent();
    await takeThemeScreenshots(window, 'editor-versions');
    await click('Restore');
    await expect.poll(readFile, WAIT).toBe(earlier);
    await page.locator('.cm-focused').waitFor(WAIT);
    await page.keyboard.press('Control+z');
    await expect.poll(readFile, WAIT).toBe(`${TWO_CRASHES}# kept # kept !`);

    await openAllScenarios(page);
    await takeThemeScreenshots(window, 'editor-list');
    await page.getByText('Two crashes in a row', { exact: true }).click(WAIT);
    await click('Edit Two crashes in a row');
    await click('Open Timeline');
    await page.waitForURL(/view=timeline/, WAIT);
    await page.goBack();
    await click('Run on real processes');
    await page.getByRole('region', { name: 'Time bar' }).waitFor(WAIT);
    await click('Stop run');
    await page.getByRole('button', { name: 'Stop run' }).waitFor({ ...WAIT, state: 'detached' });

    await goToReadyMade(page);
    await click('New experiment');
    await page.getByLabel('Trials per configuration').click(WAIT);
    await page.getByLabel('Trials per configuration').fill('10');
    await see(/Each trial runs the scenario once.*Measures: /);
    await takeThemeScreenshots(window, 'editor-experiment');
    await page.getByRole('form', { name: 'Run an experiment' }).locator('[type=submit]').click(WAIT);
    await page.getByRole('button', { name: 'Back', exact: true }).waitFor(WAIT);
    await page.goBack();
    await click('More actions for this file');
    await page.getByRole('menuitem', { name: 'Move to the trash' }).click(WAIT);
    await expect.poll(() => readdirSync(path.join(home, 'trash')).join(), WAIT).toContain('new-experiment');
  });
});
