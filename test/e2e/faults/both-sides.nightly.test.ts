/** Writes to both sides of a partition as a user does, and follows each write to its fate in the console. */
import type { Locator, Page } from 'playwright';
import { expect, it } from 'vitest';
import { expectAccessible } from '../harness/accessible.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { inAnyWindow, inEveryWindow } from '../harness/every-window.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { openClusterForm } from '../harness/home.ts';
import type { LabWindow } from '../harness/launch.ts';
import { chooseInRunMenu } from '../harness/navigation.ts';
import { checkAllSizes, LIVE_ATTEMPTS_MAX } from '../harness/pictures.ts';
import { readCursorSeconds } from '../harness/time-bar.ts';

const WAIT = { timeout: 40_000 };

/** Chooses an item in a node's menu, and types over the selected part of the command that it drafts. */
async function typeForNode(
  page: Page,
  node: string,
  verb: 'Write to' | 'Read from',
  text: string,
): Promise<void> {
  await actOnNode(page, node, `${verb} ${node}…`);
  await expect.poll(() => page.locator('input:focus').inputValue()).toMatch(new RegExp(` ${node}$`));
  await page.keyboard.type(text);
  await page.keyboard.press('Enter');
}

function findLine(page: Page, command: string): Locator {
  return page.getByTestId('console-line').filter({ has: page.getByText(command, { exact: true }) });
}

async function expectLine(line: Locator, status: string, text: RegExp): Promise<void> {
  await expect
    .poll(
      async () => [await line.locator('strong').textContent(), await line.locator('span').textContent()],
      WAIT,
    )
    .toEqual([status, expect.stringMatching(text)]);
}

/** Cuts the leader and one neighbour off, writes to both leaders, and heals. */
async function writeToBothSides(window: LabWindow, protocol: string, committed: string) {
  const { page } = window;
  const cluster = new FaultWindow(window);
  await openClusterForm(page);
  await page.getByLabel('Protocol').selectOption(protocol);
  await page.getByRole('button', { name: 'Start cluster' }).click();
  const old = await cluster.leader();
  const neighbour = `n${(Number(old.slice(1)) % 5) + 1}`;
  await page.getByRole('button', { name: 'Partition…' }).click();
  const dialog = page.getByTestId('partition-dialog');
  await dialog.locator('label:has(input[value=groups])').click();
  for (const node of [old, ...(await cluster.followers(old))])
    await dialog
      .getByRole('radiogroup', { name: `Group of ${node}` })
      .getByText(node === old || node === neighbour ? 'A' : 'B', { exact: true })
      .click();
  await dialog.getByRole('button', { name: 'Partition', exact: true }).click();
  const next = await cluster.until('the majority elects a leader', async () => {
    const leader = await cluster.leader();
    return leader === old ? undefined : leader;
  });

  await typeForNode(page, old, 'Write to', 'lamp red');
  await typeForNode(page, next, 'Write to', 'lamp green');
  const red = findLine(page, `put lamp red --to ${old}`);
  const green = findLine(page, `put lamp green --to ${next}`);
  await expectLine(green, committed, new RegExp(`^Stored on ${next}, n\\d and n\\d, and acknowledged`));
  await expectLine(
    red,
    'pending',
    new RegExp(`^Stored on ${old} and ${neighbour}, but another .* in its place`),
  );

  await typeForNode(page, old, 'Read from', 'lamp');
  await expectLine(findLine(page, `get lamp --stale ${old}`), 'stale', /no such key, and missed lamp=green/);
  await expectAccessible(page);
  await checkAllSizes(window, `both-sides-${protocol}`, LIVE_ATTEMPTS_MAX);

  const pendingNs = Math.round((await readCursorSeconds(page)) * 1e9);
  await page.getByRole('button', { name: /^Heal all/ }).click();
  await expectLine(red, 'removed', new RegExp(`^It was not ${committed}\\.(?=.*${old})(?=.*${neighbour})`));
  await expectLine(green, committed, /^Stored on (n\d, ){3}n\d and n\d/);
  return { red, green, neighbour, pendingNs };
}

inEveryWindow('the console of a Raft cluster', (open) => {
  it('shows that a write to the old leader is removed, also in the saved run', async () => {
    const window = await open();
    const { page } = window;
    const { red, green, neighbour, pendingNs } = await writeToBothSides(window, 'raft', 'committed');

    await typeForNode(page, neighbour, 'Write to', 'lamp blue');
    const blue = findLine(page, `put lamp blue --to ${neighbour}`);
    await expectLine(blue, 'not stored', /The call failed .*leader/);

    await page.getByRole('button', { name: /^Stop/ }).click();
    await page.getByText('The run has stopped and is saved.').first().waitFor(WAIT);
    const there = new URL(page.url());
    there.searchParams.set('view', 'cluster');
    there.searchParams.set('at', String(pendingNs));
    await page.goto(there.href);
    await expectLine(red, 'pending', /in its place/);
    await expectLine(green, 'committed', /acknowledged/);
    await expect.poll(() => blue.count()).toBe(0);
    await page.keyboard.press('End');
    await expectLine(red, 'removed', /^It was never committed/);
    await expectLine(blue, 'not stored', /^No node ever stored it/);
    await checkAllSizes(window, 'both-sides-saved');
    await chooseInRunMenu(page, 'Console');
    await red.waitFor({ state: 'detached' });
  });
});

inAnyWindow('the console of a Paxos cluster', (open) => {
  it('shows that a value that only the minority accepted is removed', async () => {
    await writeToBothSides(await open(), 'paxos', 'chosen');
  });
});
