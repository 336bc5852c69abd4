/** Injects each process and clock fault from the window, by mouse or keyboard, and checks its effect. */
import { expect, it } from 'vitest';
import type { EventDetail } from '../../../src-main/trace/model/queries/rows.ts';
import type { EventKind } from '../../../src-main/trace/model/events.ts';
import { itInCampaign } from '../../support/full-size.ts';
import type { FaultWindow } from '../harness/fault-window.ts';
import { inCluster } from '../harness/in-cluster.ts';

const WAIT_MS = 20_000;

async function eventsOf(
  window: FaultWindow,
  node: string,
  kinds: EventKind[],
  fromNs: number,
): Promise<EventDetail[]> {
  const { events } = await window.query('events', {
    fromNs,
    toNs: await window.now(),
    limit: 2_000,
    filter: { kinds, sources: [node] },
  });
  return events;
}

/** Returns true if the node has started an election or a pre-vote since `fromNs`. */
async function startedElection(window: FaultWindow, node: string, fromNs: number): Promise<true | undefined> {
  const roles = await eventsOf(window, node, ['role'], fromNs);
  return roles.some(({ event }) => event.kind === 'role' && event.to.endsWith('candidate')) || undefined;
}

inCluster('process and clock faults', (whole) => {
  it('stop, pause, stall and kill the nodes that they target', async () => {
    const window = await whole(8);
    const { page } = window;
    const [a = '', b = '', c = '', d = ''] = await window.followers();
    const status = (node: string) => window.box(node).getAttribute('data-status');

    await window.byKey('stop', 'Alt+q', [a]);
    await expect.poll(() => status(a), { timeout: WAIT_MS }).toBe('stopped');
    // Check the trace: the window shows the pause for only a second, and polling on a busy machine can miss
    // it.
    const pausedNs = await window.now();
    await window.onNode(b, 'pause', { duration: '1' });
    await window.until('the pause ends automatically', async () => {
      const events = await eventsOf(window, 'lab', ['process-paused', 'process-resumed'], pausedNs);
      const was = (kind: EventKind) =>
        events.some(({ event }) => event.kind === kind && 'node' in event && event.node === b);
      return (was('process-paused') && was('process-resumed')) || undefined;
    });
    await expect.poll(() => status(b), { timeout: WAIT_MS }).toBe('running');
    await window.healOne(new RegExp(`^Restart: ${a}`));
    await expect.poll(() => status(a), { timeout: WAIT_MS }).toBe('running');

    await window.onNode(c, 'slow-apply');
    await window.until('committed entries are not applied', async () => {
      const node = (await window.state()).nodes.find(({ id }) => id === c);
      return (node && node.commit > node.applied + 50) || undefined;
    });
    await page.getByTestId('node-fault').filter({ hasText: 'slow apply' }).waitFor();

    const stalledNs = await window.now();
    await window.onNode(d, 'cpu-stall', { 'busy for': '400', every: '900' });
    await window.until('timers fire late', async () => {
      const fired = await eventsOf(window, d, ['timer-fired', 'deliver'], stalledNs);
      const times = fired.map(({ event }) => event.atNs);
      return times.some((atNs, at) => at > 0 && atNs - (times[at - 1] ?? atNs) > 300e6) || undefined;
    });

    const leader = await window.leader();
    await page.keyboard.press('Escape');
    await page.keyboard.press(leader.slice(1));
    const menu = page.getByRole('group', { name: `Actions for ${leader}` });
    await menu.waitFor();
    await page.keyboard.press('k');
    await menu.waitFor({ state: 'detached' });
    await expect.poll(() => status(leader), { timeout: WAIT_MS }).toBe('killed');
    // Enter on a node moves the focus into its menu, whose first item now restarts it.
    await window.box(leader).press('Enter');
    await menu.locator('button:focus').getByText('Restart').waitFor();
    await page.keyboard.press('Enter');
    await expect.poll(() => status(leader), { timeout: WAIT_MS }).toBe('running');
    await window.heal();
  });

  // Runs only in the exhaustive campaign, because `test/cluster/faults/faults.slow.test.ts` covers these effects and
  // the test above covers the fault forms in the UI.
  itInCampaign('clock faults make nodes time out', async () => {
    const window = await whole();
    const { page } = window;
    // A node that started an election may be the leader by now, and a leader does not time out. So each fault
    // targets a follower other than the last candidate.
    let stood = '';
    const bystander = async () => (await window.followers()).find((node) => node !== stood) ?? '';

    // If a heartbeat arrives just as the clock jumps, the node processes it first and resets its election
    // timer. In that case, make the clock jump again.
    await window.until('the election timeout expires immediately', async () => {
      const follower = (stood = await bystander());
      const steppedNs = await window.now();
      await window.onNode(follower, 'clock-step', { 'jump by': '5000' });
      for (let look = 0; look < 6; look++)
        if (await startedElection(window, follower, steppedNs)) return true;
      return undefined;
    });
    expect((await window.state()).faults, 'a clock step is instantaneous').toEqual([]);

    const b = (stood = await bystander());
    const driftNs = await window.now();
    await window.byKey('clock-drift', 'Alt+Shift+D', [b], { speed: '40' });
    await page.getByTestId('node-fault').filter({ hasText: 'clock drift 40 ×' }).waitFor();
    await window.until('a node with a fast clock times out before the next heartbeat', () =>
      startedElection(window, b, driftNs),
    );
    await window.heal();

    const c = await bystander();
    const strobeNs = await window.now();
    await window.onNode(c, 'clock-strobe', { 'jump by': '6000', every: '150' });
    await window.until('a node with a strobing clock times out', () => startedElection(window, c, strobeNs));
    await window.heal();

    const frozen = await window.leader();
    const frozenNs = await window.now();
    await window.byKey('clock-freeze', 'Alt+Shift+F', [frozen]);
    await window.until('a follower starts an election while the leader’s clock is frozen', async () => {
      const others = ['n1', 'n2', 'n3', 'n4', 'n5'].filter((node) => node !== frozen);
      for (const node of others) if (await startedElection(window, node, frozenNs)) return true;
      return undefined;
    });
    await window.heal();
  });

  it('are rejected with a message in the form if they cannot be injected, and the trace records the rejection', async () => {
    const window = await whole();
    const { page } = window;
    const fromNs = await window.now();
    const [a = '', b = ''] = await window.followers();
    const form = page.locator('[data-fault-form]');
    const refusal = form.getByTestId('refusal');

    await window.onLinksForm([`${a}>${b}`], 'delay');
    await form.getByLabel('delay: distribution').selectOption('fixed');
    await form.getByLabel('delay: milliseconds').fill('-5');
    await expect.poll(() => refusal.innerText()).toMatch(/delay.*negative/);
    await form.locator('button[type=submit]').click();
    await expect.poll(() => refusal.getAttribute('role')).toBe('alert');

    await page.keyboard.press('Escape');
    await window.onLinks([`${a}>${b}`], 'clog');
    await window.onLinksForm([`${a}>${b}`], 'hold');
    await expect.poll(() => refusal.innerText()).toMatch(new RegExp(`hold.*${a}>${b}.*\\bf\\d+.*clog`));

    await page.keyboard.press('Escape');
    await window.execute({ kind: 'kill', node: b });
    await window.onNodeForm(b, 'slow-apply');
    await form.locator('button[type=submit]').click();
    await expect.poll(() => refusal.innerText()).toMatch(new RegExp(`${b}.*down.*slow-apply`));
    const refused = await window.until('both rejections are in the trace', async () => {
      const { events } = await window.query('events', {
        fromNs,
        toNs: await window.now(),
        limit: 200,
        filter: { kinds: ['operator'] },
      });
      const found = events.filter(({ event }) => event.kind === 'operator' && event.refused !== undefined);
      return found.length < 2 ? undefined : found;
    });
    expect(refused.map(({ text }) => text)).toEqual([
      expect.stringContaining('must not be negative') as string,
      expect.stringContaining('is down') as string,
    ]);
    await window.heal();
  });
});
