/** Tests creating partitions by dragging nodes, with the dialog and with the keyboard, and healing them. */
import { expect, it } from 'vitest';
import type { FaultWindow } from '../harness/fault-window.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { inCluster } from '../harness/in-cluster.ts';

/** Drags a node onto another node, or else onto empty space, and keeps the button down. */
async function dragTo(window: FaultWindow, node: string, other?: string): Promise<void> {
  const { page } = window;
  const box = await window.box(node).boundingBox();
  if (!box) throw new Error(`${node} is not visible`);
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await page.mouse.down();
  await page.mouse.move(box.x + box.width / 2 + 12, box.y + box.height / 2 + 12);
  const place = await (other === undefined ? page.getByTestId('topology') : window.box(other)).boundingBox();
  if (!place) throw new Error('the drop target is not visible');
  await page.mouse.move(place.x + 20, place.y + 20, { steps: 2 });
}

const shapes = async (window: FaultWindow): Promise<string[]> =>
  (await window.state()).faults.map(({ parameters }) => (parameters as { shape?: string }).shape ?? '');

/**
 * Waits until one partition blocks this many links, or until there is none for 0. The page must show it too,
 * because a new partition replaces the one that the page knows.
 */
async function expectBlockedLinks(window: FaultWindow, count: number): Promise<void> {
  const { page } = window;
  await expect
    .poll(async () => (await window.state()).faults.map(({ targets }) => targets.length))
    .toEqual(count === 0 ? [] : [count]);
  await expect
    .poll(async () => (await page.getByTestId('topology').getAttribute('data-stopped'))?.match(/>/g) ?? [])
    .toHaveLength(count);
  await expect
    .poll(() => page.getByRole('button', { name: /^Heal all/ }).allInnerTexts())
    .toEqual(count === 0 ? [] : ['Heal all (1)']);
}

inCluster('partitions', (whole) => {
  it('can be created by dragging nodes into groups, with a preview of the blocked links', async () => {
    const window = await whole();
    const { page } = window;
    const leader = await window.leader();
    const [a = '', ...others] = await window.followers(leader);

    await dragTo(window, leader);
    const said = page.getByTestId('partition-tray').getByRole('status');
    await expect.poll(() => said.innerText()).toMatch(/Blocks 4 links; .* keep a quorum\./);
    await page.mouse.up();
    await expect.poll(() => shapes(window)).toEqual([[leader, [a, ...others].join(' ')].sort().join(' | ')]);
    const stopped = page.getByTestId('topology');
    await expect.poll(() => stopped.getAttribute('data-stopped')).toContain(`${leader}>${a}`);
    const sides = [[leader], [a, ...others]].map((side) => side.sort().join(' ')).sort();
    await expect.poll(() => stopped.getAttribute('data-sides')).toBe(sides.join(' | '));
    await page.getByRole('button', { name: 'Heal all (1)' }).waitFor();

    await window.until('the majority side elects a new leader', async () => {
      const { nodes } = await window.state();
      return (
        nodes.some(({ id, role, status }) => id !== leader && role === 'leader' && status === 'running') ||
        undefined
      );
    });

    await dragTo(window, a, leader);
    await page.mouse.up();
    await window.until('a single partition with the new groups is active', async () => {
      const [shape, ...more] = await shapes(window);
      const pair = [a, leader].sort().join(' ');
      return (more.length === 0 && shape?.split(' | ').includes(pair)) || undefined;
    });

    const { faults } = await window.state();
    const dropped = await window.until('the partition drops a message', async () => {
      const { rows } = await window.query('messages', {
        fromNs: 0,
        toNs: await window.now(),
        limit: 500,
        heartbeats: true,
        filter: { fates: ['dropped'] },
      });
      return rows.find(({ reason }) => reason === `partition (${faults[0]?.id})`);
    });
    expect([dropped.from, dropped.to].filter((node) => node === a || node === leader)).toHaveLength(1);

    await page.keyboard.press('h');
    await expect.poll(() => shapes(window)).toEqual([]);
    await window.leader();
  });

  it('can be created with the keyboard in every shape that the dialog offers, including one-way', async () => {
    const window = await whole();
    const { page } = window;
    for (const [shape, links] of [
      ['Halves', 12],
      ['Majority ring', 10],
      ['Bridge', 8],
      ['One way', 4],
      ['Isolate', 8],
    ] as const) {
      await page.keyboard.press('Shift+P');
      const dialog = page.getByTestId('partition-dialog');
      await dialog.getByRole('radio', { name: shape }).focus();
      await page.keyboard.press('Space');
      await expect
        .poll(() => dialog.getByTestId('cut-sentence').innerText())
        .toContain(`Blocks ${shape === 'One way' ? links : links / 2} links`);
      await page.keyboard.press('Enter');
      await dialog.waitFor({ state: 'detached' });
      await expectBlockedLinks(window, links);
    }
    await window.heal();

    const back = await window.leader();
    await page.keyboard.press(back.slice(1));
    await page.keyboard.press('Shift+I');
    await expectBlockedLinks(window, 8);
    const second = back === 'n1' ? 'n2' : 'n1';
    await actOnNode(page, second, 'Isolate');
    await expect.poll(() => shapes(window)).toEqual([`${back} isolated`, `${second} isolated`]);
    await actOnNode(page, back, 'Reconnect');
    await expect.poll(() => shapes(window)).toEqual([`${second} isolated`]);
    await actOnNode(page, second, 'Reconnect');
    await expectBlockedLinks(window, 0);

    // The dialog opens with a proposal, which cuts off two nodes.
    await page.getByRole('button', { name: 'Partition…' }).click();
    await page.getByRole('button', { name: 'Partition', exact: true }).click();
    await expectBlockedLinks(window, 12);
    await page.getByTestId('partition-dialog').waitFor({ state: 'detached' });
    await window.heal();
  });
});
