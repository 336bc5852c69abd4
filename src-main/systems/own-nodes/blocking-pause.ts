import type { MessageFromNode, MessageToNode } from '../../node/node-messages.ts';
import type { SupervisedChildProcess } from '../../processes/child.ts';
import { PendingResponses } from '../../processes/pending-responses.ts';
import { ACKNOWLEDGEMENT_TIMEOUT_MS } from '../member.ts';

type NodeChild = SupervisedChildProcess<MessageFromNode, MessageToNode>;

/**
 * Pauses a node process without SIGSTOP: the node blocks on its standard input between two events. That pipe closes
 * when the lab exits, so a paused node cannot outlive the lab.
 */
export class BlockingPause {
  readonly #child: NodeChild;
  readonly #answers = new PendingResponses<undefined>();
  #request = 0;
  #confirm: (() => void) | undefined;

  constructor(child: NodeChild) {
    this.#child = child;
    void child.exited.then(() => this.#settle());
  }

  /**
   * Asks the node to block, and calls `confirm` when it does. Resolves then, or when the node is resumed, exits or
   * turns out to be unresponsive.
   */
  begin(confirm: () => void): Promise<void> {
    this.#confirm = confirm;
    this.#child.send({ kind: 'pause', request: ++this.#request });
    return this.#answers.of('paused', ACKNOWLEDGEMENT_TIMEOUT_MS);
  }

  /** Resumes the node. If it has not blocked yet, it finds the byte and keeps running. */
  end(): void {
    this.#settle();
    this.#child.writeInput('.');
  }

  receive(message: MessageFromNode): void {
    // A busy node may confirm a pause that has already ended.
    if (message.kind !== 'paused' || message.request !== this.#request) return;
    this.#confirm?.();
    this.#settle();
  }

  #settle(): void {
    this.#confirm = undefined;
    this.#answers.settle('paused', undefined);
  }
}
