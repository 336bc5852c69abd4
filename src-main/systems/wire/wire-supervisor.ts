/** The lab's side of the wire process: it starts that process and controls the members through it. */
import type { NodeId } from '../../consensus/replica.ts';
import type {
  MessageFromNode,
  MessageToNode,
  NodeStartMessage,
  SystemReference,
} from '../../node/node-messages.ts';
import { ProcessHandle, SupervisedChildProcess, type ChildExit } from '../../processes/child.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import type { ClusterMember, MemberAdmin, MemberDisk } from '../member.ts';
import { SupervisedMember } from '../supervised-member.ts';
import type { MemberHost, SystemContext } from '../system.ts';
import type { MessageFromWire, MessageToWire } from './wire-messages.ts';

type WireChild = SupervisedChildProcess<MessageFromWire, MessageToWire>;
type Listeners = [
  spawned: (pid: number, port?: number) => void,
  onMessage: (message: MessageFromNode) => void,
];

export class WireSupervisor implements MemberHost {
  readonly #context: SystemContext;
  readonly #wire: WireChild;
  /** The latest process of each member. */
  readonly #processes = new Map<NodeId, WiredProcess>();
  #error: string | undefined;
  #isClosing = false;

  constructor(system: SystemReference, context: SystemContext) {
    this.#context = context;
    const receive = (message: MessageFromWire): void => {
      if (message.kind === 'failed') this.#error = message.error;
      else this.#processes.get(message.member)?.receive(message);
    };
    // Each member has its own session. In the lab's session, a busy machine would starve the network first.
    this.#wire = new SupervisedChildProcess('wire', context.reaper, receive, { hasOwnSession: true });
    this.#wire.send({ kind: 'start', system });
    void this.#wire.exited.then(({ code, signal, lastWords }) => {
      const why = this.#error ?? lastWords ?? signal ?? `code ${code}`;
      const reason = `the wire process, which connects the members, exited (${why})`;
      if (!this.#isClosing) context.failed(reason);
      // The wire process has its own reaper, which now kills the members.
      for (const one of this.#processes.values())
        one.end({ code: null, signal: 'SIGKILL', lastWords: reason });
    });
  }

  create(settings: NodeStartMessage, copyFolder: string): ClusterMember {
    const spawn = (...listeners: Listeners): WiredProcess => {
      if (!this.#wire.running)
        throw new Error(`${settings.id} cannot be started: the wire process has exited.`);
      const process = new WiredProcess(settings.id, this.#wire, listeners);
      this.#processes.set(settings.id, process);
      return process;
    };
    return new (class extends SupervisedMember {
      protected spawn = spawn;
      readonly disk = createOpaqueDisk(settings.folder, copyFolder);
      /** The system's abilities refuse every command but a transfer before it gets here. */
      readonly admin: MemberAdmin = {
        operate: (command, cause) => this.send({ kind: 'operator', command, cause }),
        updateAddresses: () => undefined,
        setOptions: () => {
          throw new RequestRejectedError(
            'not-supported',
            `The lab cannot change the options of ${settings.id}.`,
          );
        },
      };

      /** Kills the member, because a graceful shutdown of all members at once would start elections. */
      override retire(): Promise<void> {
        return this.abandon();
      }
    })(settings, this.#context);
  }

  /** Kills the wire process. It has nothing to save, because it closes a member's spool when the member exits. */
  async close(): Promise<void> {
    this.#isClosing = true;
    this.#wire.signal('SIGKILL');
    await this.#wire.exited;
  }
}

/** Returns a disk whose format the lab does not know. It can only be wiped. */
function createOpaqueDisk(folder: string, copyFolder: string): MemberDisk {
  const refuse = (): never => {
    throw new RequestRejectedError('not-supported', 'The lab does not know the files of this system.');
  };
  return {
    folder,
    copyFolder,
    witness: undefined,
    hasCopy: false,
    hash: undefined,
    reset: refuse,
    copy: refuse,
  };
}

/** A member's process, which is a child of the wire process. */
class WiredProcess extends ProcessHandle<MessageToNode> {
  pid: number | undefined;
  running = true;
  readonly #exit = Promise.withResolvers<ChildExit>();
  readonly exited = this.#exit.promise;
  readonly #member: NodeId;
  readonly #wire: WireChild;
  readonly #listeners: Listeners;

  constructor(member: NodeId, wire: WireChild, listeners: Listeners) {
    super(member);
    this.#member = member;
    this.#wire = wire;
    this.#listeners = listeners;
  }

  send(message: MessageToNode): void {
    if (this.running) this.#wire.send({ kind: 'member', member: this.#member, message });
  }

  signal(signal: NodeJS.Signals): void {
    if (this.running) this.#wire.send({ kind: 'signal', member: this.#member, signal });
  }

  receive(message: Exclude<MessageFromWire, { kind: 'failed' }>): void {
    const [spawned, onMessage] = this.#listeners;
    if (message.kind === 'member') onMessage(message.message);
    else if (message.kind === 'exited') this.end(message.exit);
    else {
      this.pid = message.pid;
      spawned(message.pid, message.port);
    }
  }

  end(exit: ChildExit): void {
    this.running = false;
    this.#exit.resolve(exit);
  }
}
