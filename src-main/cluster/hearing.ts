/**
 * Waits for nodes to acknowledge a message. An unresponsive node is reported after a timeout instead of
 * blocking the caller.
 */
import type { NodeId } from '../consensus/replica.ts';

/**
 * A node that has not replied for this long is unresponsive. It may have been stopped externally or be stuck
 * in a task.
 */
export const HEARD_MS_MAX = 5_000;

export const HANGS = `it has not responded for ${HEARD_MS_MAX / 1_000} s; kill it, or find out what is blocking it`;

export interface Told {
  /**
   * Resolves with the unresponsive nodes after the timeout, or with an empty list as soon as all have
   * acknowledged.
   */
  readonly silent: Promise<readonly NodeId[]>;
  /** Resolves once every node has acknowledged or is down, with no timeout. */
  readonly everybody: Promise<unknown>;
}

/**
 * Tracks the acknowledgements of several nodes.
 *
 * @param hearing For each node, a promise that resolves when it has acknowledged or no longer can.
 */
export function told(hearing: ReadonlyMap<NodeId, Promise<void>>): Told {
  const silent = new Set(hearing.keys());
  const everybody = Promise.all([...hearing].map(([id, heard]) => heard.then(() => silent.delete(id))));
  return {
    everybody,
    silent: new Promise((resolve) => {
      const done = (): void => {
        clearTimeout(timer);
        resolve([...silent]);
      };
      const timer = setTimeout(done, HEARD_MS_MAX);
      everybody.then(done, done);
    }),
  };
}
