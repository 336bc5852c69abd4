/**
 * A page object that injects faults into a live cluster as a user does: by clicking nodes and links, or with
 * the keyboard alone.
 */
import type { Locator, Page } from 'playwright';
import { expect } from 'vitest';
import type { Command, CommandResult } from '../../../src-main/trace/model/commands/commands.ts';
import type { FaultType } from '../../../src-main/trace/model/faults/fault.ts';
import type { QueryResult, QueryName, QueryParams } from '../../../src-main/trace/model/queries/queries.ts';
import type { ClusterState } from '../../../src-main/trace/model/state/state.ts';
import { callLab } from './call-lab.ts';
import { actOnNode, chooseAction, chooseLoad } from './cluster-view.ts';
import type { LabWindow } from './launch.ts';

const WAIT_MS = 20_000;
const CALM_PER_SECOND = 15;

/**
 * Maps a field's label to the value to enter or select. A label that starts with `type ` selects a message
 * type.
 */
type Fields = Readonly<Record<string, string>>;

export class FaultWindow {
  readonly window: LabWindow;
  readonly page: Page;

  constructor(window: LabWindow) {
    this.window = window;
    this.page = window.page;
  }

  /** Starts a five-node cluster and waits for a leader. */
  async start(clients: 0 | 8 = 0): Promise<void> {
    await this.page.getByRole('button', { name: 'Start a cluster' }).click();
    await this.leader();
    if (clients > 0) await this.startLightWorkload(clients);
  }

  /**
   * Starts a light workload with this many clients, because a heavier one would starve the window of CPU.
   * Works only in the desktop app.
   */
  async startLightWorkload(clients: number): Promise<void> {
    await this.page.getByRole('button', { name: /^Load: /, disabled: false }).waitFor({ timeout: WAIT_MS });
    await this.execute({ kind: 'workload', clients, perSecond: CALM_PER_SECOND });
    await this.page.getByRole('button', { name: `Load: ${CALM_PER_SECOND}/s` }).waitFor({ timeout: WAIT_MS });
  }

  /** Chooses the load: off for 0, and the fixed rate of 50 writes per second otherwise. */
  async load(clients: 0 | 8): Promise<void> {
    await chooseLoad(this.page, clients === 0 ? 'Off' : 'Light');
  }

  box(node: string): Locator {
    return this.page.locator(`button[data-node="${node}"]`);
  }

  /**
   * Waits for a running leader and returns it. If two nodes believe they are the leader, returns the one with
   * the higher term.
   */
  async leader(): Promise<string> {
    const leads = this.page.locator('button[data-role="leader"][data-status="running"]');
    return this.until('a leader is elected', async () => {
      const found = await leads.evaluateAll((boxes) =>
        boxes.map((box) => ({ node: box.dataset['node'], term: Number(box.dataset['term']) })),
      );
      return found.sort((a, b) => b.term - a.term)[0]?.node;
    });
  }

  /** Returns all nodes except the given leader, which defaults to the current one. */
  async followers(of?: string): Promise<string[]> {
    const leader = of ?? (await this.leader());
    return ['n1', 'n2', 'n3', 'n4', 'n5'].filter((node) => node !== leader);
  }

  /** Heals one fault, or restarts one node, in the list of active faults. */
  async healOne(name: RegExp): Promise<void> {
    const list = this.page.getByRole('list', { name: 'Active faults' });
    await this.page.getByTestId('active-faults').click();
    await list.getByRole('button', { name }).click();
    await this.page.keyboard.press('Escape');
    await list.waitFor({ state: 'detached' });
  }

  /** Injects a node fault with the mouse: chooses it under "More faults", then fills in and submits the form. */
  async onNode(node: string, type: FaultType, fields: Fields = {}): Promise<void> {
    await this.onNodeForm(node, type);
    await this.#submit(type, fields);
  }

  /** Like `onNode`, but only opens the form. */
  async onNodeForm(node: string, type: FaultType): Promise<void> {
    await actOnNode(this.page, node, 'More faults…');
    await this.chooseFault(type);
  }

  /** Chooses a fault in the list of the open dialog. */
  async chooseFault(type: FaultType): Promise<void> {
    await this.page.locator(`[data-command="fault.${type}"]`).click();
  }

  /** Injects a link fault with the mouse: clicks the first link, and ticks the others in the form. */
  async onLinks(links: readonly string[], type: FaultType, fields: Fields = {}): Promise<void> {
    await this.onLinksForm(links, type);
    await this.#submit(type, fields);
  }

  /** Like `onLinks`, but only opens the form. */
  async onLinksForm(links: readonly string[], type: FaultType): Promise<void> {
    const [first = ''] = links;
    await this.page.keyboard.press('Escape');
    const { x, y } = await this.onLine(first);
    await this.page.mouse.click(x, y);
    await chooseAction(this.page, 'More faults…');
    await this.chooseFault(type);
    if (links.length > 1) await this.page.getByText('Choose individual links').click();
    for (const link of links.slice(1))
      await this.page
        .getByTestId('inject-dialog')
        .getByRole('checkbox', { name: link.replace('>', ' to '), exact: true })
        .check();
  }

  /**
   * Returns a screen position at which a click selects only this direction of a link: shortly before the
   * receiver, on the side on which this direction is drawn if the two differ.
   */
  async onLine(link: string): Promise<{ x: number; y: number }> {
    const [from = '', to = ''] = link.split('>');
    const [start, end] = [await this.#bounds(from), await this.#bounds(to)];
    const [dx, dy] = [end.x - start.x, end.y - start.y];
    const length = Math.hypot(dx, dy);
    const covered = Math.min(end.width / 2 / Math.abs(dx), end.height / 2 / Math.abs(dy));
    const share = 1 - covered - 0.08 * (1 - 2 * covered);
    return {
      x: start.x + start.width / 2 + share * dx - (dy / length) * 4,
      y: start.y + start.height / 2 + share * dy + (dx / length) * 4,
    };
  }

  async #bounds(node: string): Promise<{ x: number; y: number; width: number; height: number }> {
    const box = await this.box(node).boundingBox();
    if (!box) throw new Error(`${node} is not visible`);
    return box;
  }

  async #submit(type: FaultType, fields: Fields): Promise<void> {
    const form = this.page.locator(`[data-fault-form="${type}"]`);
    await fill(form, fields);
    await form.locator('button[type=submit]').click();
    await form.waitFor({ state: 'detached', timeout: WAIT_MS });
  }

  /**
   * Injects a fault with the keyboard: presses its shortcut, selects the targets in the dialog, fills in the
   * form and presses Enter.
   */
  async byKey(type: FaultType, key: string, targets: readonly string[], fields: Fields = {}): Promise<void> {
    await this.page.keyboard.press('Escape');
    await this.page.keyboard.press(key);
    const dialog = this.page.getByTestId('inject-dialog');
    await dialog.waitFor({ timeout: WAIT_MS });
    if (targets[0]?.includes('>')) await dialog.getByText('Choose individual links').press('Enter');
    for (const target of targets) {
      const [from, to] = target.split('>');
      const place = to
        ? dialog.getByRole('checkbox', { name: `${from} to ${to}`, exact: true })
        : dialog.getByRole('button', { name: target, exact: true });
      await place.focus();
      await this.page.keyboard.press('Space');
    }
    const form = dialog.locator(`[data-fault-form="${type}"]`);
    await fill(form, fields);
    await form.locator('button[type=submit]').focus();
    await this.page.keyboard.press('Enter');
    await dialog.waitFor({ state: 'detached', timeout: WAIT_MS });
  }

  /**
   * Presses the Heal all shortcut, then waits until no fault is active, all nodes are running and there is a
   * leader.
   */
  async heal(): Promise<void> {
    await this.page.keyboard.press('Escape');
    await this.page.keyboard.press('h');
    await expect.poll(async () => (await this.state()).faults.length, { timeout: WAIT_MS }).toBe(0);
    await expect
      .poll(async () => (await this.state()).nodes.every(({ status }) => status === 'running'), {
        timeout: WAIT_MS,
      })
      .toBe(true);
    // The page learns of it later than the trace, and the next action starts from what the page shows.
    await this.page.getByTestId('active-faults').waitFor({ state: 'detached', timeout: WAIT_MS });
    await this.leader();
  }

  async query<Q extends QueryName>(query: Q, params: QueryParams<Q>): Promise<QueryResult<Q>> {
    return (await this.#call('query', { query, params })) as QueryResult<Q>;
  }

  /**
   * Sends a command through the bridge, bypassing the UI. Use it for setup that is not part of the behaviour
   * under test.
   */
  async execute(command: Command): Promise<CommandResult> {
    return (await this.#call('execute', { command })) as CommandResult;
  }

  async #call(method: string, params: object): Promise<unknown> {
    const runId = await this.page.evaluate(() => new URLSearchParams(window.location.search).get('run'));
    return callLab(this.page, method, { runId, ...params });
  }

  async now(): Promise<number> {
    return (await this.query('info', {})).durationNs;
  }

  async state(): Promise<ClusterState> {
    return this.query('stateAt', { atNs: await this.now() });
  }

  /** Polls until `found` returns a value, and returns that value. */
  async until<T>(what: string, found: () => Promise<T | undefined>): Promise<T> {
    let last: T | undefined;
    await expect
      .poll(
        async () => {
          last = await found();
          return last !== undefined;
        },
        { timeout: WAIT_MS, message: what },
      )
      .toBe(true);
    return last as T;
  }
}

async function fill(form: Locator, fields: Fields): Promise<void> {
  for (const [label, value] of Object.entries(fields)) {
    if (label.startsWith('type ')) {
      const types = form.locator('details');
      if ((await types.getAttribute('open')) === null) await types.locator('summary').click();
      await form.getByRole('button', { name: value, exact: true }).click();
      continue;
    }
    const field = form.getByLabel(label, { exact: true });
    const tag = await field.evaluate((element) => element.tagName);
    if (tag === 'SELECT') await field.selectOption(value);
    else await field.fill(value);
  }
}
