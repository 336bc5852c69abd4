import type { NodeId } from '../../consensus/replica.ts';
import type { NodeStartMessage } from '../../node/node-messages.ts';
import { ClusterPorts } from '../../processes/ports.ts';
import { readAwakeNs } from '../../runtime/sleep/awake-clock.ts';
import type { Wire } from './external-system.ts';
import type { MemberSurroundings, WiredMember } from './wired-member.ts';

/** The members that are up, and the {@link Wire} that connects them. */
export class MemberNetwork implements MemberSurroundings {
  readonly members = new Map<NodeId, WiredMember>();
  /** The writes that wait for the next flush. Undefined unless a flush is scheduled. */
  #writes: (() => void)[] | undefined;
  #waitingForLinks: Parameters<Wire['whenWhole']>[] = [];

  open({ originNs, members: all }: NodeStartMessage): Wire {
    const { members } = this;
    return {
      pass(message, bytes, handle, options) {
        const sender = members.get(message.from);
        if (sender === undefined) handle(undefined);
        else sender.send(message, bytes, members.get(message.to), handle, options);
      },
      afterWrites: (task) => this.flushSoon(task),
      whenWhole: (one, other, task) => this.#whenWhole(one, other, task),
      record: (member, event, cause, atNs) => void members.get(member)?.record(event, cause, atNs),
      recordGap: (member) => members.get(member)?.recordGap(),
      now: () => Number(readAwakeNs() - originNs),
      isFrozen: (member) => members.get(member)?.isFrozen === true,
      isPaused: (member) => members.get(member)?.isPaused === true,
      getPid: (member) => members.get(member)?.group.pid,
      async reservePorts() {
        const block = await ClusterPorts.claim();
        return new Map(all.map(({ id }) => [id, block.next([])]));
      },
      write: (member, text) => members.get(member)?.group.write(text),
      answer: (member, reply) => members.get(member)?.answer(reply),
    };
  }

  /** One flush per iteration of the event loop covers all messages that arrived in it. */
  flushSoon(write?: () => void): void {
    if (this.#writes === undefined) {
      this.#writes = [];
      setImmediate(() => this.#flush());
    }
    if (write !== undefined) this.#writes.push(write);
  }

  faultsChanged(): void {
    const waiting = this.#waitingForLinks;
    this.#waitingForLinks = [];
    for (const one of waiting) this.#whenWhole(...one);
  }

  #flush(): void {
    const writes = this.#writes ?? [];
    this.#writes = undefined;
    for (const member of this.members.values()) member.flush();
    for (const write of writes) write();
  }

  #whenWhole(one: NodeId, other: NodeId, task: () => void): void {
    const isCut = this.members.get(one)?.isCutOffFrom(other) || this.members.get(other)?.isCutOffFrom(one);
    if (isCut === true) this.#waitingForLinks.push([one, other, task]);
    else task();
  }
}
