/**
 * The hooks at which a node process can be made to crash. The hooks are the same for all protocols.
 * Protocol-specific code inspects the rows, message or entries passed to a hook to decide whether to crash
 * there.
 */
import type { Entry, LogIndex, Message, PersistRequest } from '../../consensus/replica.ts';

export type FailpointSite =
  /** A message's delivery is recorded, but the replica has not seen it yet. */
  | { readonly at: 'deliver'; readonly message: Message }
  /**
   * `write-begin`: nothing is on disk yet. `write-open`: the transaction is written but not committed.
   * `write-durable`: it is synced but not yet reported.
   */
  | { readonly at: 'write-begin' | 'write-open' | 'write-durable'; readonly batch: readonly PersistRequest[] }
  /**
   * A message is being sent, and its event is already recorded. `send` is just before the message is passed
   * to the network, and `sent` is just after.
   */
  | { readonly at: 'send' | 'sent'; readonly message: Message }
  /** Committed entries are about to be applied. */
  | { readonly at: 'apply'; readonly entries: readonly Entry[] }
  /**
   * The state machine's data is being written to disk. `store-open` is inside the transaction, and
   * `store-done` is after it.
   */
  | { readonly at: 'store-open' | 'store-done'; readonly applied: LogIndex }
  /** Before and after a reply is sent to a client. */
  | { readonly at: 'answer' | 'answered' }
  /**
   * Before and after the snapshot at `index` is saved locally (`save`), stored after being received (`keep`),
   * or restored (`restore`).
   */
  | {
      readonly at: 'save' | 'saved' | 'keep' | 'kept' | 'restore' | 'restored';
      readonly index: LogIndex;
    };

export interface Failpoints {
  /** Call `pass` only if this is true, so that the hooks cost nothing when no crash point is armed. */
  readonly armed: boolean;
  /** Reports that a hook was reached. It returns unless an armed crash point triggers. */
  pass(seam: FailpointSite): void;
}

/** Failpoints that never trigger. */
export const NO_FAILPOINTS: Failpoints = {
  armed: false,
  pass: () => undefined,
};
