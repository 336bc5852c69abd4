/** Forks node and load processes directly, without a supervisor or a recorder, for tests of the node itself. */
import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { childEntryPath } from '../../../src-main/processes/child-entries.ts';
import { ClusterPorts } from '../../../src-main/processes/ports.ts';
import { createVoterConfiguration } from '../../../src-main/consensus/configuration.ts';
import { RAFT_DEFAULTS } from '../../../src-main/consensus/raft/options.ts';
import type { RaftOptions } from '../../../src-main/consensus/raft/options.ts';
import type {
  CallResult,
  ClientCall,
  MessageFromLoadGenerator,
  MessageFromNode,
  NodeStartMessage,
  PeerAddress,
  MessageToLoadGenerator,
  MessageToNode,
} from '../../../src-main/node/node-messages.ts';
import type { LocalIdentity } from '../../../src-main/node/transport/handshake.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { SpoolReader } from '../../../src-main/trace/spool/reader.ts';
import type { Configuration, OperatorInput } from '../../../src-main/consensus/replica.ts';
import type { EventPayload } from '../../../src-main/trace/model/events.ts';
import { RELAXED_TIMERS } from './relaxed-timers.ts';

const conditionMsMax = 60_000;

export const relaxedOptions: RaftOptions = {
  ...RAFT_DEFAULTS,
  ...RELAXED_TIMERS,
  maxEntriesPerMessage: 1024,
};

/** An event that a test has read from a spool (per-process event file). */
export type SpooledPayload = EventPayload & {
  readonly seq: number;
  readonly step: number;
  readonly cause: string | null;
};

interface RunningNode {
  readonly child: ChildProcess;
  readonly failure: Promise<string>;
}

export class NodeCluster {
  readonly folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-nodes-'));
  readonly spoolFolder = path.join(this.folder, 'spool');
  readonly members: readonly PeerAddress[];
  readonly configuration: Configuration;
  readonly #ports: ClusterPorts;
  readonly #options: RaftOptions;
  readonly #secret = new Uint8Array(32).map((_zero, at) => at * 7 + 1);
  readonly #originNs = process.hrtime.bigint();
  readonly #running = new Map<string, RunningNode>();
  readonly #incarnations = new Map<string, number>();
  readonly #calls = new Map<number, (result: CallResult) => void>();
  readonly #spools = new Map<string, SpoolSoFar>();
  #load: ChildProcess | undefined;
  #callId = 0;

  static async of(count: number, options: RaftOptions = relaxedOptions): Promise<NodeCluster> {
    const ports = await ClusterPorts.claim();
    const members = Array.from({ length: count }, (_, at) => ({ id: `n${at + 1}`, port: ports.next([]) }));
    return new NodeCluster(members, ports, options);
  }

  private constructor(members: readonly PeerAddress[], ports: ClusterPorts, options: RaftOptions) {
    this.#ports = ports;
    this.members = members;
    const ids = members.map(({ id }) => id);
    this.configuration = createVoterConfiguration(
      ids,
      Object.fromEntries(ids.map((id) => [id, storageOf(id)])),
    );
    this.#options = options;
    mkdirSync(this.spoolFolder);
  }

  folderOf(id: string): string {
    return path.join(this.folder, id);
  }

  /** Returns the identity with which a test's own client authenticates. */
  client(incarnation: number): LocalIdentity {
    return { runId: 'test-run', secret: this.#secret, id: 'load', incarnation };
  }

  get loadPid(): number | undefined {
    return this.#load?.pid;
  }

  pidOf(id: string): number | undefined {
    return this.#running.get(id)?.child.pid;
  }

  /** Forks a node without waiting for it. If the node fails, `failure` resolves with its error message. */
  launch(
    id: string,
    changes: Partial<NodeStartMessage> = {},
  ): { ready: Promise<void>; failure: Promise<string> } {
    const incarnation = (this.#incarnations.get(id) ?? 0) + 1;
    this.#incarnations.set(id, incarnation);
    const child = forkEntry('node');
    const start: MessageToNode = {
      kind: 'start',
      runId: 'test-run',
      id,
      incarnation,
      members: [...this.members],
      configuration: this.configuration,
      folder: this.folderOf(id),
      storageId: storageOf(id),
      spoolFolder: this.spoolFolder,
      originNs: this.#originNs,
      secret: this.#secret,
      protocol: 'raft',
      options: this.#options,
      seed: incarnation * 100 + Number(id.slice(1)),
      ...changes,
    };
    let failed: (sentence: string) => void = () => undefined;
    const failure = new Promise<string>((resolve) => (failed = resolve));
    const ready = new Promise<void>((resolve) => {
      child.on('message', (message: MessageFromNode) => {
        if (message.kind === 'ready') resolve();
        else if (message.kind === 'failed') failed(message.error);
      });
    });
    this.#running.set(id, { child, failure });
    child.send(start);
    return { ready, failure };
  }

  async start(id: string): Promise<void> {
    const { ready, failure } = this.launch(id);
    const sentence = await Promise.race([ready, failure]);
    if (sentence !== undefined) throw new Error(sentence);
  }

  async startAll(): Promise<void> {
    await Promise.all(this.members.map(({ id }) => this.start(id)));
    this.#load = forkEntry('load');
    const ready = new Promise<void>((resolve) => {
      this.#load?.on('message', (message: MessageFromLoadGenerator) => {
        if (message.kind === 'ready') resolve();
        if (message.kind === 'result') this.#calls.get(message.id)?.(message.result);
      });
    });
    this.tellLoad({
      kind: 'start',
      runId: 'test-run',
      incarnation: 1,
      members: [...this.members],
      spoolFolder: this.spoolFolder,
      originNs: this.#originNs,
      secret: this.#secret,
      seed: 7,
      timeoutMs: 15_000,
      reads: this.#options.reads,
      asksAny: false,
      retries: this.#options.clientSessions,
    });
    await ready;
  }

  tellLoad(message: MessageToLoadGenerator): void {
    this.#load?.send(message);
  }

  /**
   * Tells the load process (which runs the clients) to end its in-flight operations, and waits for it to
   * exit.
   */
  async stopLoad(): Promise<void> {
    if (this.#load === undefined) return;
    const ended = once(this.#load, 'exit');
    this.tellLoad({ kind: 'stop' });
    await ended;
    this.#load = undefined;
  }

  async call(call: ClientCall, node?: string): Promise<CallResult> {
    const id = ++this.#callId;
    const result = new Promise<CallResult>((resolve) => this.#calls.set(id, resolve));
    this.tellLoad({
      kind: 'call',
      id,
      call,
      cause: 'lab/1/1',
      ...(node === undefined ? undefined : { node }),
    });
    return result;
  }

  /** Closes the IPC channel to a node, as if its parent had died. */
  disconnect(id: string): void {
    this.#running.get(id)?.child.disconnect();
  }

  signal(id: string, signal: 'SIGSTOP' | 'SIGCONT'): void {
    this.#running.get(id)?.child.kill(signal);
  }

  operate(id: string, command: OperatorInput): void {
    this.#running
      .get(id)
      ?.child.send({ kind: 'operator', command, cause: 'lab/1/1' } satisfies MessageToNode);
  }

  async kill(id: string): Promise<void> {
    await this.#endNode(id, (child) => child.kill('SIGKILL'));
  }

  async stop(id: string): Promise<void> {
    await this.#endNode(id, (child) => child.send({ kind: 'stop' } satisfies MessageToNode));
  }

  /** Kills all processes and removes the folder. */
  async dispose(): Promise<void> {
    for (const id of Array.from(this.#running.keys())) await this.kill(id);
    if (this.#load !== undefined) {
      const ended = once(this.#load, 'exit');
      this.#load.kill('SIGKILL');
      await ended;
    }
    for (const spool of this.#spools.values()) spool.close();
    this.#ports.release();
    rmSync(this.folder, { recursive: true, force: true });
  }

  /** Returns all events that a node or the load process has recorded, across its restarts. */
  events(source: string): SpooledPayload[] {
    const files = readdirSync(this.spoolFolder).filter((file) => file.startsWith(`${source}-`));
    const inOrder = files.sort((left, right) => incarnationOf(left) - incarnationOf(right));
    return inOrder.flatMap((file) => this.#spoolOf(file).newest());
  }

  #spoolOf(file: string): SpoolSoFar {
    const found = this.#spools.get(file) ?? new SpoolSoFar(path.join(this.spoolFolder, file));
    this.#spools.set(file, found);
    return found;
  }

  /** Returns the running node that was elected in the highest term. */
  leader(): string | undefined {
    let best: { id: string; term: number } | undefined;
    for (const id of this.#running.keys()) {
      for (const event of this.events(id)) {
        if (event.kind === 'role' && event.to === 'leader' && event.term > (best?.term ?? 0))
          best = { id, term: event.term };
      }
    }
    return best?.id;
  }

  /** Returns true if the node has ever been the leader. */
  hasLed(id: string | null): boolean {
    return id !== null && this.events(id).some((event) => event.kind === 'role' && event.to === 'leader');
  }

  /** Reads a node's log from its database, as `[index, JSON]` pairs. */
  logOf(id: string): [number, string][] {
    const database = openDatabase(path.join(this.folderOf(id), 'log.db'), { readonly: true });
    try {
      return database.prepare('SELECT key, value FROM log ORDER BY key').raw().all() as [number, string][];
    } finally {
      database.close();
    }
  }

  pairsOf(id: string): Map<string, string> {
    const database = openDatabase(path.join(this.folderOf(id), 'state.db'), { readonly: true });
    try {
      return new Map(database.prepare('SELECT key, value FROM pair').raw().all() as [string, string][]);
    } finally {
      database.close();
    }
  }

  async #endNode(id: string, end: (child: ChildProcess) => void): Promise<void> {
    const child = this.#running.get(id)?.child;
    this.#running.delete(id);
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return;
    const exited = once(child, 'exit');
    end(child);
    await exited;
  }
}

function storageOf(id: string): string {
  return `disk-of-${id}`;
}

/** Polls a condition every few milliseconds and resolves with its result. */
export async function until<T>(
  what: string,
  look: () => T | undefined | false | Promise<T | undefined | false>,
): Promise<T> {
  const deadline = performance.now() + conditionMsMax;
  for (;;) {
    const found = await look();
    if (found !== undefined && found !== false) return found;
    if (performance.now() > deadline)
      throw new Error(`Timed out after ${conditionMsMax} ms waiting for: ${what}`);
    await new Promise((resolve) => setTimeout(resolve, 15));
  }
}

function forkEntry(kind: 'node' | 'load'): ChildProcess {
  return fork(childEntryPath(kind), [], {
    serialization: 'advanced',
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
}

function incarnationOf(file: string): number {
  return Number(/-(\d+)\.spool$/.exec(file)?.[1]);
}

/**
 * Reads a spool (per-process event file) incrementally and caches its events, because tests poll it
 * repeatedly.
 */
class SpoolSoFar {
  readonly #reader: SpoolReader;
  readonly #events: SpooledPayload[] = [];

  constructor(file: string) {
    this.#reader = new SpoolReader(file);
  }

  newest(): readonly SpooledPayload[] {
    for (;;) {
      const batch = this.#reader.read();
      for (const { seq, step, cause, json } of batch.events) {
        this.#events.push({ ...(JSON.parse(json) as EventPayload), seq, step, cause });
      }
      if (batch.atEnd) return this.#events;
    }
  }

  close(): void {
    this.#reader.close();
  }
}
