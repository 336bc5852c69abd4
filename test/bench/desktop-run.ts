/**
 * Runs a cluster in the desktop app through the page's bridge, and groups the processes so that their CPU
 * usage can be measured.
 */
import { readFileSync } from 'node:fs';
import { formatLink } from '../../src-main/api/links.ts';
import { IPC_CHANNELS } from '../../src-main/desktop/channels.ts';
import { launchDesktop, type LabWindow } from '../e2e/harness/launch.ts';
import { descendants, type Groups } from './cpu.ts';
import type { QueryTrace } from './operations.ts';

interface DesktopRun {
  readonly window: LabWindow;
  readonly runId: string;
  show(view: 'cluster' | 'timeline' | 'latency'): Promise<void>;
  /** Navigates to a page that shows no run. */
  leave(): Promise<void>;
  execute(command: object): Promise<void>;
  readonly ask: QueryTrace;
  /** Returns Chromium's processes by type, the display server, and the cluster's processes. */
  groups(): Promise<Groups>;
  /** Stops the cluster. Its trace can still be queried afterwards. */
  stop(): Promise<void>;
}

declare global {
  interface Window {
    /** The API that the preload script exposes. */
    quorumLab: { call(method: string, params: object): Promise<string> };
  }
}

export async function startDesktopRun(nodes: number, clients: number): Promise<DesktopRun> {
  const window = await launchDesktop({ size: { width: 1280, height: 800 } });
  const { page, electron } = window;
  if (!electron) throw new Error('not a desktop window');
  const call = async (method: string, params: object): Promise<unknown> =>
    JSON.parse(
      await page.evaluate(([name, given]) => globalThis.window.quorumLab.call(name, given), [
        method,
        params,
      ] as const),
    );
  const { runId } = (await call('startRun', { nodes, profile: 'raft-paper', clients, seed: 1 })) as {
    runId: string;
  };
  const show = async (view: 'cluster' | 'timeline' | 'latency'): Promise<void> => {
    await electron.evaluate(
      ({ BrowserWindow }, [channel, link]) =>
        BrowserWindow.getAllWindows()[0]?.webContents.send(channel, link),
      [IPC_CHANNELS.link, formatLink({ runId, view })] as const,
    );
    await page
      .getByRole('navigation', { name: 'Views of the run' })
      .locator('[aria-current=page]', { hasText: new RegExp(view, 'i') })
      .waitFor();
  };
  return {
    window,
    runId,
    show,
    leave: async () => {
      await page.goto(new URL('/', page.url()).href);
      await page.getByRole('button', { name: 'Take the tour' }).waitFor();
    },
    execute: async (command) => {
      await call('execute', { runId, command });
    },
    ask: ((query, params) => call('query', { runId, query, params })) as QueryTrace,
    async groups() {
      const processes = await electron.evaluate(({ app }) =>
        app.getAppMetrics().map(({ pid, type }) => ({ pid, type: String(type) })),
      );
      const of = (...types: string[]) =>
        processes.filter(({ type }) => types.includes(type)).map(({ pid }) => pid);
      const known = ['Browser', 'Tab', 'GPU'];
      const chromium = new Set(processes.map(({ pid }) => pid));
      return {
        main: of('Browser'),
        page: of('Tab'),
        gpu: of('GPU'),
        utility: processes.filter(({ type }) => !known.includes(type)).map(({ pid }) => pid),
        display: displayServer(),
        cluster: descendants(window.pid).filter((pid) => !chromium.has(pid)),
      };
    },
    stop: async () => {
      await call('stopRun', { runId });
    },
  };
}

/**
 * Returns the X server that the test setup started. The list is empty on systems that use their own display.
 */
function displayServer(): number[] {
  return descendants(process.ppid).filter(
    (pid) => readFileSync(`/proc/${pid}/comm`, 'latin1').trim() === 'Xvfb',
  );
}
