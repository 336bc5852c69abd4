/** Starts, stops and restarts the process of one node. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { EMPTY_CONFIGURATION } from '../consensus/configuration.ts';
import type { AnyProtocolOptionChanges, ProtocolOptions } from '../consensus/protocols.ts';
import type { ChainHash, NodeId, OperatorInput, StorageId } from '../consensus/replica.ts';
import type {
  MessageFromNode,
  NodeStartMessage,
  PeerAddress,
  HeldMessageAction,
  MessageToNode,
  HeldMessageSelector,
} from '../node/node-messages.ts';
import type { EventId, EventPayload } from '../trace/model/events.ts';
import type { InjectedFault } from '../trace/model/faults/fault.ts';
import { copyDisk } from '../node/disk/disk-damage.ts';
import { PendingResponses } from '../processes/pending-responses.ts';
import { SupervisedChildProcess, wasKilled } from '../processes/child.ts';
import { ACKNOWLEDGEMENT_TIMEOUT_MS } from './acknowledgements.ts';
import type { ClusterMember } from './member.ts';
import type { ChildProcessReaper } from '../processes/reaper.ts';
import { RequestRejectedError } from './refused.ts';
import { EXTERNAL_FAULT_ORIGIN } from '../trace/model/faults/recorded-fault.ts';
import { deriveProcessSeed } from '../node/stream-seed.ts';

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
const STOPPED_MS_MAX = 100;
const STOPPED_POLL_MS = 2;
/**
 * Matches a stopped or zombie process in `/proc/<pid>/stat`, where the state follows the name in parentheses.
 */
const STOPPED_STATE = /\) [TtZ] /;

/** A cluster member that runs Quorum Lab's own node process. */
export class NodeSupervisor implements ClusterMember {
  readonly id: NodeId;
  readonly diskCopy: string;
  #start: NodeStartMessage;
  readonly #reaper: ChildProcessReaper;
  readonly #events: NodeProcessEvents;
  #child: SupervisedChildProcess<MessageFromNode, MessageToNode> | undefined;
  #incarnation = 0;
  #paused = false;
  #error: string | undefined;
  #ending: { how: 'killed' | 'stopped'; cause?: EventId } | undefined;
  #ended: Promise<void> = Promise.resolve();
  /** Resolves when the current process has started. */
  #started: Promise<void> = Promise.resolve();
  #ready = false;
  /** True once the node has run on its current disk. After that, an empty disk at startup is an error. */
  #hasRun = false;
  #retired = false;
  readonly #answers = new PendingResponses<number>();
  #version = 0;
  #removed = false;
  #hash: ChainHash | undefined;

  /** @param diskCopy The folder for a copy of the node's disk. */
  constructor(
    start: NodeStartMessage,
    diskCopy: string,
    reaper: ChildProcessReaper,
    events: NodeProcessEvents,
  ) {
    this.id = start.id;
    this.diskCopy = diskCopy;
    this.#start = start;
    this.#reaper = reaper;
    this.#events = events;
  }

  get alive(): boolean {
    return this.#child?.running ?? false;
  }

  get ready(): boolean {
    return this.alive && this.#ready;
  }

  get paused(): boolean {
    return this.alive && this.#paused;
  }

  get pid(): number | undefined {
    return this.#child?.pid;
  }

  get incarnation(): number {
    return this.#incarnation;
  }

  get storageId(): StorageId {
    return this.#start.storageId;
  }

  get folder(): string {
    return this.#start.folder;
  }

  get witness(): string | undefined {
    return this.#start.witness;
  }

  get hasDiskCopy(): boolean {
    return existsSync(this.diskCopy);
  }

  get removed(): boolean {
    return this.#removed;
  }

  get hash(): ChainHash | undefined {
    return this.#hash;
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
    this.#paused = false;
    this.#ready = false;
    const child = new SupervisedChildProcess<MessageFromNode, MessageToNode>(
      'node',
      this.#reaper,
      (message) => {
        switch (message.kind) {
          case 'ready':
            this.#hash = message.hash;
            child.ready();
            break;
          case 'failed':
            this.#error = message.error;
            child.refuse(new RequestRejectedError(message.error));
            break;
          case 'faults-set':
            this.#answers.settle(`faults ${message.version}`, 0);
            break;
          case 'oldest-held':
            this.#answers.settle(`oldest ${message.request}`, message.sinceNs ?? Infinity);
            break;
          case 'released':
            this.#answers.settle(`release ${message.request}`, message.messages);
            break;
        }
      },
    );
    this.#child = child;
    const port = this.#start.members.find(({ id }) => id === this.id)?.port;
    this.#events.record(
      { kind: 'process-spawned', node: this.id, pid: child.pid, of, ...(port === undefined ? {} : { port }) },
      cause,
    );
    this.#ended = child.exited.then((exit) => {
      const ending = this.#ending;
      const error = this.#error ?? (ending ? undefined : exit.lastWords);
      this.#error = error;
      this.#paused = false;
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
      ...this.#start,
      incarnation: of,
      seed: deriveProcessSeed(this.#start.seed, this.id, of),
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
    if (this.#paused) this.resume(cause);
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

  resetDisk(storageId: StorageId): void {
    if (this.alive) throw new Error(`The disk of ${this.id} cannot be replaced while the node is up.`);
    rmSync(this.#start.folder, { recursive: true, force: true });
    if (this.#start.witness !== undefined) rmSync(this.#start.witness, { force: true });
    this.#start = { ...this.#start, storageId, configuration: EMPTY_CONFIGURATION };
    this.#hasRun = false;
    this.#removed = false;
  }

  updateAddresses(members: readonly PeerAddress[]): void {
    this.#start = { ...this.#start, members: [...members] };
    this.#child?.send({ kind: 'members', members: [...members] });
  }

  pause(cause?: EventId): void {
    this.#child?.signal('SIGSTOP');
    this.#paused = true;
    this.#events.record({ kind: 'process-paused', node: this.id }, cause);
    this.#events.changed();
  }

  resume(cause?: EventId): void {
    // Record the resume event before sending SIGCONT, so that it precedes the node's next events in the
    // trace.
    this.#events.record({ kind: 'process-resumed', node: this.id }, cause);
    this.#paused = false;
    this.#child?.signal('SIGCONT');
    this.#events.changed();
  }

  async copyDisk(cause?: EventId): Promise<void> {
    const { pid } = this;
    const stop = this.alive && !this.#paused;
    if (stop) this.pause(cause);
    try {
      if (this.alive && pid !== undefined) await waitUntilStopped(pid);
      copyDisk(this.#start.folder, this.diskCopy);
    } finally {
      if (stop && this.alive && this.#paused) this.resume(cause);
    }
  }

  async setFaults(faults: readonly InjectedFault[]): Promise<void> {
    this.#start = { ...this.#start, faults };
    if (!this.alive || this.#paused) {
      // Do not wait for an acknowledgement: a paused node reads this message only when it resumes.
      this.#child?.send({ kind: 'faults', version: ++this.#version, faults });
      return;
    }
    const version = ++this.#version;
    const acting = this.#answers.of(`faults ${version}`);
    this.#child?.send({ kind: 'faults', version, faults });
    await Promise.race([acting, this.#ended]);
  }

  async release(
    which: HeldMessageSelector,
    how: HeldMessageAction,
    cause: EventId,
  ): Promise<number | undefined> {
    const request = ++this.#version;
    const released = this.#answers.of(`release ${request}`, ACKNOWLEDGEMENT_TIMEOUT_MS);
    this.#child?.send({ kind: 'release', request, which, how, cause });
    return Promise.race([released, this.#ended.then(() => undefined)]);
  }

  async heldSinceNs(): Promise<number | undefined> {
    if (!this.ready || this.paused) return Infinity;
    const request = ++this.#version;
    const oldest = this.#answers.of(`oldest ${request}`, ACKNOWLEDGEMENT_TIMEOUT_MS);
    this.#child?.send({ kind: 'oldest-held', request });
    return Promise.race([oldest, this.#ended.then(() => Infinity)]);
  }

  setOptions(options: ProtocolOptions, changes: AnyProtocolOptionChanges, cause: EventId): void {
    this.#start = { ...this.#start, options };
    this.operate({ kind: 'set-options', options: changes }, cause);
  }

  operate(command: OperatorInput, cause: EventId): void {
    this.#child?.send({ kind: 'operator', command, cause });
  }

  async abandon(): Promise<void> {
    this.#retired = true;
    this.#ending = { how: 'stopped' };
    this.#child?.signal('SIGKILL');
    await this.#ended;
  }
}

/**
 * Waits for SIGSTOP to take effect. If the system does not report the process state, it waits for the whole
 * timeout.
 */
async function waitUntilStopped(pid: number): Promise<void> {
  const deadline = performance.now() + STOPPED_MS_MAX;
  while (performance.now() < deadline && !STOPPED_STATE.test(statusOf(pid))) await wait(STOPPED_POLL_MS);
}

/** Returns `/proc/<pid>/stat`, or an empty string on other systems or if the process has exited. */
function statusOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8');
  } catch {
    return '';
  }
}
