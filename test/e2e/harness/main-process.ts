/** The client that lets tests run code in Electron's main process. */
import { connect, type Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';
import type { ElectronApplication } from 'playwright';

/** The script that is preloaded into the main process. */
export const LISTENER = path.join(import.meta.dirname, 'main-process.cjs');

interface Answer {
  readonly id: number;
  readonly value?: unknown;
  readonly error?: string;
}

interface Asked {
  resolve(value: unknown): void;
  reject(error: Error): void;
}

export type MainProcess = Pick<ElectronApplication, 'evaluate' | 'windows'>;

/** Connects to the listener on the given socket. The connection closes when the app exits. */
export async function mainProcess(
  application: ElectronApplication,
  socketPath: string,
): Promise<MainProcess> {
  const socket = await connected(socketPath);
  const waiting = new Map<number, Asked>();
  let asked = 0;
  createInterface(socket).on('line', (line) => {
    const { id, value, error } = JSON.parse(line) as Answer;
    const asker = waiting.get(id);
    waiting.delete(id);
    if (error === undefined) asker?.resolve(value);
    else asker?.reject(new Error(`error in the main process: ${error}`));
  });
  socket.once('close', () => {
    for (const { reject } of waiting.values()) reject(new Error('the main process has exited'));
    waiting.clear();
  });
  const evaluate = (task: unknown, argument?: unknown): Promise<unknown> =>
    new Promise((resolve, reject) => {
      if (socket.destroyed) throw new Error('the main process has exited');
      const id = ++asked;
      waiting.set(id, { resolve, reject });
      socket.write(`${JSON.stringify({ id, task: String(task), argument })}\n`);
    });
  return { evaluate: evaluate as ElectronApplication['evaluate'], windows: () => application.windows() };
}

function connected(socketPath: string): Promise<Socket> {
  return new Promise((resolve, reject) => {
    const socket = connect(socketPath);
    socket.once('error', reject);
    socket.once('connect', () => {
      socket.off('error', reject);
      // Ignore socket errors, because pending calls are rejected anyway when the socket closes.
      socket.on('error', () => undefined);
      resolve(socket);
    });
  });
}
