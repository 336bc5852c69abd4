/** Starts, stops and restarts the process of one member, and records each change in the trace. */
import type { NodeId, StorageId } from '../consensus/replica.ts';
import type { MessageFromNode, MessageToNode, NodeStartMessage } from '../node/node-messages.ts';
import { deriveProcessSeed } from '../node/stream-seed.ts';
import { wasKilled, type ProcessHandle } from '../processes/child.ts';
import type { EventId, EventPayload } from '../trace/model/events.ts';
import { EXTERNAL_FAULT_ORIGIN } from '../trace/model/faults/recorded-fault.ts';
import { RequestRejectedError } from '../trace/model/commands/rejected-error.ts';
import type { ClusterMember } from './member.ts';
import { RemoteLinks } from './remote-links.ts';

export interface NodeProcessEvents {
  record(payload: EventPayload, cause?: EventId): void;
  /**
   * Called when the node goes down without the supervisor stopping it. `type` is `kill` (by a signal), `stop`
   * or `crash`.
   */
  down(node: NodeId, type: string, parameters: object): void;
  changed(): void;
}

const FAILED_GRACE_MS = 2_000;

/** The lifecycle that the members of all systems share. A subclass defines how a process is spawned. */
export abstract class SupervisedMember implements ClusterMember {
  readonly id: NodeId;
  readonly links = new RemoteLinks(this);
  /** The settings with which the next process starts. */
  protected settings: NodeStartMessage;
  readonly #events: NodeProcessEvents;
  #child: ProcessHandle<MessageToNode> | undefined;
  #incarnation = 0;
  #pause: 'requested' | 'confirmed' | undefined;
  #error: string | undefined;
  #ending: { how: 'killed' | 'stopped'; cause?: EventId } | undefined;
  #ended: Promise<void> = Promise.resolve();
  /** Resolves when the current process has started. */
  #started: Promise<void> = Promise.resolve();
  #ready = false;
  /** True once the node has run on its current disk. After that, an empty disk at startup is an error. */
  #hasRun = false;
  #retired = false;
  #removed = false;

  constructor(settings: NodeStartMessage, events: NodeProcessEvents) {
    this.id = settings.id;
    this.settings = settings;
    this.#events = events;
  }

  /**
   * Creates the member's next process, which then receives a `start` message.
   *
   * @param spawned Must be called once the pid is known. Pass a port if the process itself listens for clients.
   */
  protected abstract spawn(
    spawned: (pid: number, port?: number) => void,
    onMessage: (message: MessageFromNode) => void,
  ): ProcessHandle<MessageToNode>;

  /** Lets the member start again with an empty disk, even if it was removed. */
  protected renew(): void {
    this.#hasRun = false;
    this.#removed = false;
  }

  send(message: MessageToNode): void {
    this.#child?.send(message);
  }

  /** Resolves when the current process has exited and the exit is recorded. */
  get ended(): Promise<void> {
    return this.#ended;
  }

  get alive(): boolean {
    return this.#child?.running ?? false;
  }

  get ready(): boolean {
    return this.alive && this.#ready;
  }

  get paused(): boolean {
    return this.alive && this.#pause !== undefined;
  }

  /** True once a pause has taken effect. */
  protected get isSuspended(): boolean {
    return this.#pause === 'confirmed';
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  get storageId(): StorageId {
    return this.settings.storageId;
  }

  get removed(): boolean {
    return this.#removed;
  }

  get hasCrashed(): boolean {
    return this.#child !== undefined && !this.alive && this.#ending === undefined;
  }

  get error(): string | undefined {
    return this.#error;
  }

  async start(cause?: EventId): Promise<void> {
    await this.#ended;
    if (this.#retired) throw new Error(`${this.id} cannot be started: the run is being stopped.`);
    if (this.#removed) throw new Error(`${this.id} cannot be started: it was removed from the cluster.`);
    if (!this.alive) this.#started = this.#startIncarnation(cause);
    return this.#started;
  }

  async #startIncarnation(cause?: EventId): Promise<void> {
    const of = ++this.#incarnation;
    this.#error = undefined;
    this.#ending = undefined;
    this.#pause = undefined;
    this.#ready = false;
    const spawned = (pid: number, port?: number): void =>
      this.#events.record(
        { kind: 'process-spawned', node: this.id, pid, of, ...(port === undefined ? {} : { port }) },
        cause,
      );
    const child = this.spawn(spawned, (message) => {
      if (message.kind === 'ready') child.ready();
      else if (message.kind === 'failed') {
        this.#error = message.error;
        child.refuse(new RequestRejectedError('start-failed', message.error));
      } else this.links.receive(message);
    });
    this.#child = child;
    this.#ended = child.exited.then((exit) => {
      const ending = this.#ending;
      const error = this.#error ?? (ending ? undefined : exit.lastWords);
      this.#error = error;
      this.#pause = undefined;
      const reason =
        this.#error !== undefined && exit.code !== 0 && exit.signal === null
          ? 'failed'
          : (ending?.how ?? (wasKilled(exit) ? 'killed' : exit.code === 0 ? 'stopped' : 'crashed'));
      this.#events.record(
        {
          kind: 'process-exited',
          node: this.id,
          of,
          reason,
          code: exit.code,
          signal: exit.signal,
          ...(error === undefined ? {} : { error }),
        },
        ending?.cause,
      );
      if (!ending) {
        const type = reason === 'killed' ? 'kill' : reason === 'stopped' ? 'stop' : 'crash';
        this.#events.down(this.id, type, {
          origin: EXTERNAL_FAULT_ORIGIN,
          ...(error === undefined ? {} : { error }),
        });
      }
      this.#events.changed();
    });
    // Derive a new seed for each start. Otherwise, a restarted node would repeat the same election timeouts.
    child.send({
      ...this.settings,
      faults: this.links.faults,
      incarnation: of,
      seed: deriveProcessSeed(this.settings.seed, this.id, of),
      emptyDisk: !this.#hasRun,
    });
    try {
      await child.started();
    } catch (error) {
      // A process that reported an error exits by itself. Kill it if it is still running after the grace
      // period.
      await child.waitForExit(FAILED_GRACE_MS);
      await this.#ended;
      throw error;
    }
    this.#ready = true;
    this.#hasRun = true;
    this.#events.record({ kind: 'process-ready', node: this.id, of }, cause);
    this.#events.changed();
  }

  async kill(cause?: EventId): Promise<void> {
    this.#ending ??= { how: 'killed', ...(cause === undefined ? {} : { cause }) };
    this.#child?.signal('SIGKILL');
    await this.#ended;
  }

  async stop(graceMs: number, cause?: EventId): Promise<void> {
    if (this.#pause !== undefined) this.resume(cause);
    this.#ending ??= { how: 'stopped', ...(cause === undefined ? {} : { cause }) };
    this.#child?.send({ kind: 'stop' });
    await this.#child?.waitForExit(graceMs);
    await this.#ended;
  }

  async retire(graceMs: number): Promise<void> {
    this.#retired = true;
    if (this.alive) await this.stop(graceMs);
    await this.#ended;
  }

  async remove(graceMs: number, cause?: EventId): Promise<void> {
    this.#removed = true;
    if (this.alive) await this.stop(graceMs, cause);
    await this.#ended;
    this.#events.changed();
  }

  pause(cause?: EventId): Promise<void> {
    // A fault can arrive while the member is paused for a copy of its disk. One resume must end both.
    if (this.#pause !== undefined) return Promise.resolve();
    this.#pause = 'requested';
    return this.suspendProcess(() => {
      this.#pause = 'confirmed';
      this.#events.record({ kind: 'process-paused', node: this.id }, cause);
      this.#events.changed();
    });
  }

  resume(cause?: EventId): void {
    // Record the event first, so that it precedes the node's next events in the trace.
    if (this.isSuspended) this.#events.record({ kind: 'process-resumed', node: this.id }, cause);
    this.#pause = undefined;
    this.continueProcess();
    this.#events.changed();
  }

  /** Suspends the process, and calls `confirm` unless the process is continued first. */
  protected suspendProcess(confirm: () => void): Promise<void> {
    this.#child?.signal('SIGSTOP');
    confirm();
    return Promise.resolve();
  }

  protected continueProcess(): void {
    this.#child?.signal('SIGCONT');
  }

  async abandon(): Promise<void> {
    this.#retired = true;
    this.#ending = { how: 'stopped' };
    this.#child?.signal('SIGKILL');
    await this.#ended;
  }
}
