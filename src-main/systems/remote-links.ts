import type {
  HeldMessageAction,
  HeldMessageSelector,
  MessageFromNode,
  MessageToNode,
} from '../node/node-messages.ts';
import { PendingResponses } from '../processes/pending-responses.ts';
import type { EventId } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import { ACKNOWLEDGEMENT_TIMEOUT_MS, type MemberLinks, type QueryableNodeState } from './member.ts';

type Channel = QueryableNodeState & { readonly ended: Promise<void>; send(message: MessageToNode): void };

/** Controls a member's fault filters by exchanging messages with the process in which they run. */
export class RemoteLinks implements MemberLinks {
  faults: readonly InjectedFault[] = [];
  readonly #member: Channel;
  readonly #answers = new PendingResponses<number>();
  #version = 0;

  constructor(member: Channel) {
    this.#member = member;
  }

  receive(message: MessageFromNode): void {
    if (message.kind === 'faults-set') this.#answers.settle(`faults ${message.version}`, 0);
    else if (message.kind === 'released')
      this.#answers.settle(`release ${message.request}`, message.messages);
    else if (message.kind === 'oldest-held')
      this.#answers.settle(`oldest ${message.request}`, message.sinceNs ?? Infinity);
  }

  async setFaults(faults: readonly InjectedFault[]): Promise<void> {
    this.faults = faults;
    if (!this.#member.alive || this.#member.paused) {
      // Do not wait for an acknowledgement: a paused node reads this message only when it resumes.
      this.#member.send({ kind: 'faults', version: ++this.#version, faults });
      return;
    }
    const version = ++this.#version;
    const acting = this.#answers.of(`faults ${version}`);
    this.#member.send({ kind: 'faults', version, faults });
    await Promise.race([acting, this.#member.ended]);
  }

  async release(
    which: HeldMessageSelector,
    how: HeldMessageAction,
    cause: EventId,
  ): Promise<number | undefined> {
    const request = ++this.#version;
    const released = this.#answers.of(`release ${request}`, ACKNOWLEDGEMENT_TIMEOUT_MS);
    this.#member.send({ kind: 'release', request, which, how, cause });
    return Promise.race([released, this.#member.ended.then(() => undefined)]);
  }

  async heldSinceNs(): Promise<number | undefined> {
    if (!this.#member.ready || this.#member.paused) return Infinity;
    const request = ++this.#version;
    const oldest = this.#answers.of(`oldest ${request}`, ACKNOWLEDGEMENT_TIMEOUT_MS);
    this.#member.send({ kind: 'oldest-held', request });
    return Promise.race([oldest, this.#member.ended.then(() => Infinity)]);
  }
}
