/** Tests the commands that add, promote, replace and remove a member, and the alert of a node that refuses to start. */
import { expect, it } from 'vitest';
import { inWindow } from '../harness/every-window.ts';
import { actOnNode } from '../harness/cluster-view.ts';
import { FaultWindow } from '../harness/fault-window.ts';
import { inCluster } from '../harness/in-cluster.ts';

const WAIT_MS = 20_000;

inCluster('disk faults', (whole) => {
  it('a node with a corrupt, stale or wiped disk refuses to start, and rejoins as a learner on a new disk', async () => {
    const window = await whole(8);
    const { page } = window;
    const [a = '', b = '', c = ''] = await window.followers();
    const status = (node: string) => window.box(node).getAttribute('data-status');
    const restart = (node: string): Promise<void> => actOnNode(page, node, 'Restart');

    await window.box(b).click();
    await page.keyboard.press('Alt+s');
    await window.until('the disk is copied', async () => {
      const text = await page.getByRole('status').allInnerTexts();
      return text.some((said) => said.includes(`The disk of ${b} was copied`)) || undefined;
    });
    const copiedAt = (await window.state()).nodes.find(({ id }) => id === b)?.lastIndex ?? 0;
    await window.until('the log grows after the copy', async () => {
      const node = (await window.state()).nodes.find(({ id }) => id === b);
      return (node && node.lastIndex > copiedAt + 20) || undefined;
    });
    // The remaining steps need no writes, and a workload would only make the window lag.
    await window.load(0);

    await window.onNode(a, 'bit-rot');
    await expect.poll(() => status(a), { timeout: WAIT_MS }).toBe('killed');
    await restart(a);
    await page
      .getByRole('alert')
      .getByText(/is damaged at/)
      .waitFor({ timeout: WAIT_MS });
    await expect.poll(() => status(a), { timeout: WAIT_MS }).toBe('failed');

    await window.byKey('stale-disk', 'Alt+Shift+C', [b]);
    await expect.poll(() => status(b), { timeout: WAIT_MS }).toBe('killed');
    await restart(b);
    await expect.poll(() => status(b), { timeout: WAIT_MS }).toBe('failed');
    await page
      .getByRole('alert')
      .getByText(/older copy/)
      .waitFor();

    await window.box(a).click();
    await page.keyboard.press('Alt+j');
    // Include the current announcement, so that a failure shows why the command was rejected.
    const roleAndWords = async () =>
      `${await window.box(a).getAttribute('data-role')}: ${await page.getByTestId('announcement').textContent()}`;
    await expect.poll(roleAndWords, { timeout: WAIT_MS }).toMatch(/^learner: /);
    await expect.poll(() => status(a), { timeout: WAIT_MS }).toBe('running');
    await page.keyboard.press('Alt+v');
    await expect.poll(() => window.box(a).getAttribute('data-role'), { timeout: WAIT_MS }).toBe('follower');

    await window.byKey('wiped-disk', 'Alt+Shift+E', [c]);
    await expect.poll(() => status(c), { timeout: WAIT_MS }).toBe('killed');
    await restart(c);
    await page.getByRole('alert').waitFor({ timeout: WAIT_MS });
    await expect.poll(() => status(c), { timeout: WAIT_MS }).toBe('failed');
  });
});

inWindow('desktop', 'operators', (open) => {
  it('can add a node, promote it, transfer leadership to it, take a snapshot on it, and remove another node', async () => {
    const window = new FaultWindow(await open());
    const { page } = window;
    await window.start(8);
    await window.load(0);
    const [a = ''] = await window.followers();
    await page.keyboard.press('Alt+n');
    await expect.poll(() => window.box('n6').getAttribute('data-role'), { timeout: WAIT_MS }).toBe('learner');
    await page.keyboard.press('6');
    await page.keyboard.press('Alt+v');
    await expect
      .poll(() => window.box('n6').getAttribute('data-role'), { timeout: WAIT_MS })
      .toBe('follower');
    await page.keyboard.press('m');
    await expect.poll(() => window.leader(), { timeout: WAIT_MS }).toBe('n6');
    await page.keyboard.press('s');
    await window.until('n6 has a snapshot', async () => {
      const node = (await window.state()).nodes.find(({ id }) => id === 'n6');
      return node?.snapshot ? true : undefined;
    });
    await window.box(a).click();
    await page.keyboard.press('Alt+m');
    await expect.poll(() => window.box(a).getAttribute('data-standing'), { timeout: WAIT_MS }).toBe('left');
    const before = (await window.state()).nodes.find(({ id }) => id === 'n6')?.term ?? 0;
    const [other = ''] = (await window.followers()).filter((node) => node !== a);
    await window.box(other).click();
    await page.keyboard.press('t');
    await window.until('the node starts an election or a pre-vote', async () => {
      const { events } = await window.query('events', {
        fromNs: 0,
        toNs: await window.now(),
        limit: 500,
        filter: { kinds: ['role'], sources: [other] },
      });
      return (
        events.some(
          ({ event }) => event.kind === 'role' && event.to.endsWith('candidate') && event.term >= before,
        ) || undefined
      );
    });
  });
});
