/**
 * Waits for nodes to acknowledge a message. An unresponsive node is reported after a timeout instead of
 * blocking the caller.
 */
import type { NodeId } from '../consensus/replica.ts';
import { ACKNOWLEDGEMENT_TIMEOUT_MS } from '../systems/member.ts';
import { AwakeTimer } from '../runtime/sleep/awake-timer.ts';

export const UNRESPONSIVE_NODE_MESSAGE = `it has not responded for ${ACKNOWLEDGEMENT_TIMEOUT_MS / 1_000} s; kill it, or find out what is blocking it`;

export interface NodeAcknowledgements {
  /**
   * Resolves with the unresponsive nodes after the timeout, or with an empty list as soon as all have
   * acknowledged.
   */
  readonly unresponsive: Promise<readonly NodeId[]>;
  /** Resolves once every node has acknowledged or is down, with no timeout. */
  readonly allAcknowledged: Promise<unknown>;
}

/**
 * Tracks the acknowledgements of several nodes.
 *
 * @param pending For each node, a promise that resolves when it has acknowledged or no longer can.
 */
export function awaitAcknowledgements(pending: ReadonlyMap<NodeId, Promise<void>>): NodeAcknowledgements {
  const silent = new Set(pending.keys());
  const allAcknowledged = Promise.all([...pending].map(([id, heard]) => heard.then(() => silent.delete(id))));
  return {
    allAcknowledged,
    unresponsive: new Promise((resolve) => {
      const done = (): void => {
        timer.cancel();
        resolve([...silent]);
      };
      const timer = new AwakeTimer(done, ACKNOWLEDGEMENT_TIMEOUT_MS);
      allAcknowledged.then(done, done);
    }),
  };
}
