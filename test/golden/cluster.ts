/**
 * The in-memory cluster behind a golden transcript: its servers, messages in flight, partitions, one clock,
 * and the output lines.
 */
import { InvariantViolationError } from '../../src-main/consensus/invariant.ts';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../../src-main/consensus/configuration.ts';
import type { ReplicaStatus, InspectableReplica } from '../../src-main/consensus/status.ts';
import type {
  ReplicaEffects,
  ReplicaInput,
  Message,
  NodeId,
  ReplicaReply,
} from '../../src-main/consensus/replica.ts';
import { Server, type ServerEnvironment, type Write } from '../unit/consensus/server.ts';
import type { GoldenProtocol, Settings } from './golden-protocol.ts';
import { entryText } from './raft-lines.ts';

export interface ClusterSetup {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** If true, each server's disk has an id, which the configuration records. */
  readonly disks: boolean;
  readonly settings: Settings;
}

interface Line {
  readonly depth: number;
  readonly text: string;
  /** Whether the line is printed. It becomes false when a later, more complete line replaces it. */
  shown: boolean;
}

interface InFlight {
  readonly message: Message;
  readonly line: Line;
}

const DELIVERIES_MAX = 2000;

export class GoldenCluster implements ServerEnvironment {
  readonly protocol: GoldenProtocol;
  now = 0;
  readonly servers = new Map<NodeId, Server>();
  inFlight: InFlight[] = [];
  delivered = 0;

  readonly #setup: ClusterSetup;
  readonly #group = new Map<NodeId, number>();
  #lines: Line[] = [];
  #depth = 0;
  /** The implied subject of output lines: a line that names no node refers to this one. */
  #subject: NodeId | undefined;
  readonly #writes = new WeakMap<Write['persist'], string>();

  constructor(protocol: GoldenProtocol, setup: ClusterSetup) {
    this.protocol = protocol;
    this.#setup = setup;
    const members = [...setup.voters, ...setup.learners];
    const storage = Object.fromEntries(members.map((id) => [id, diskOf(id, 0)]));
    const configuration = {
      ...createVoterConfiguration(setup.voters, setup.disks ? storage : {}),
      learners: setup.learners,
    };
    for (const id of members) this.#add(id, configuration).start();
  }

  /** Adds a server with an empty configuration. */
  join(id: NodeId): Server {
    return this.#add(id, EMPTY_CONFIGURATION);
  }

  #add(id: NodeId, configuration: typeof EMPTY_CONFIGURATION): Server {
    const { disks, settings } = this.#setup;
    const draw = (Number(id.slice(1)) % 10) / 10;
    const server = new Server(this, {
      id,
      configuration,
      create: (found) => this.protocol.create(found, settings),
      random: () => draw,
      ...(disks ? { storageId: diskOf(id, 0) } : undefined),
    });
    server.prompt = true;
    this.servers.set(id, server);
    return server;
  }

  get settings(): Settings {
    return this.#setup.settings;
  }

  server(id: NodeId): Server {
    const server = this.servers.get(id);
    if (server === undefined) throw new Error(`Unknown server ${id}`);
    return server;
  }

  replica(id: NodeId): InspectableReplica {
    const { replica } = this.server(id);
    if (replica === undefined) throw new Error(`${id} is down`);
    return replica;
  }

  takeLines(): string[] {
    const lines = this.#lines.filter(({ shown }) => shown);
    this.#lines = [];
    this.delivered = 0;
    return lines.map(({ depth, text }) => `${'  '.repeat(depth + 1)}${text}`);
  }

  say(text: string): void {
    this.#line(text);
  }

  /** Runs `act` with `id` as the implied subject of its output lines. */
  as(id: NodeId, act: () => void): void {
    const before = this.#subject;
    this.#subject = id;
    act();
    this.#subject = before;
  }

  step(id: NodeId, input: ReplicaInput): void {
    this.replica(id);
    this.as(id, () => {
      try {
        this.server(id).step(input);
      } catch (error) {
        if (!(error instanceof InvariantViolationError)) throw error;
        this.say(`halts. ${error.message}`);
        this.server(id).crash();
      }
    });
  }

  partition(groups: readonly (readonly NodeId[])[]): void {
    this.#group.clear();
    groups.forEach((group, at) => group.forEach((id) => this.#group.set(id, at)));
    this.drop(({ from, to }) => this.#isCut(from, to));
  }

  heal(): void {
    this.#group.clear();
  }

  /**
   * Delivers the matching messages that are in flight now, in send order. Messages sent in response stay in
   * flight.
   */
  deliver(fits: (message: Message) => boolean, which: 'all' | 'first' | 'last'): void {
    const fitting = this.inFlight.filter(({ message }) => fits(message));
    const chosen = which === 'all' ? fitting : fitting.slice(...(which === 'first' ? [0, 1] : [-1]));
    if (chosen.length === 0) throw new Error('No such message is in flight');
    for (const each of chosen) this.#deliver(each);
  }

  /** Delivers messages until none is in flight among the selected servers. */
  stabilize(among: (id: NodeId) => boolean): void {
    for (let count = 0; ; count++) {
      const next = this.inFlight.find(({ message: { from, to } }) => among(from) && among(to));
      if (next === undefined) break;
      if (count > DELIVERIES_MAX)
        throw new Error(`The cluster did not stabilize after ${DELIVERIES_MAX} messages`);
      this.#deliver(next);
    }
    if (this.delivered === 0) this.say('no messages in flight');
  }

  drop(fits: (message: Message) => boolean): number {
    const dropped = this.inFlight.filter(({ message }) => fits(message));
    this.inFlight = this.inFlight.filter((each) => !dropped.includes(each));
    for (const { message, line } of dropped) {
      line.shown = false;
      this.#line(`lost: ${this.#headOf(message)}`);
    }
    return dropped.length;
  }

  repeat(fits: (message: Message) => boolean): void {
    for (const { message } of this.inFlight.filter((each) => fits(each.message))) this.send(message);
  }

  /** Restarts the server with the disk contents that `words` describe. */
  history(id: NodeId, words: readonly string[]): void {
    const server = this.server(id);
    server.crash();
    server.disk.clear();
    for (const row of this.protocol.rowsOf(words)) server.disk.set(`${row.space}/${row.key}`, row);
    server.start();
  }

  wipe(id: NodeId): void {
    const server = this.server(id);
    const count = Number(server.storageId?.split('-')[1] ?? 0) + 1;
    server.wipe(this.#setup.disks ? diskOf(id, count) : undefined);
  }

  // The following methods implement `ServerEnvironment`.

  stepped(server: Server, input: ReplicaInput, before: ReplicaStatus, effects: ReplicaEffects): void {
    this.#about(server, () => {
      const { replica, prompt } = server;
      if (replica === undefined) return;
      for (const text of this.protocol.transitionTexts(effects, replica)) {
        // Skip an output line that only repeats the content of the reply that was just delivered.
        if (input.kind === 'receive' && this.protocol.isSaidBy(input.message, text)) continue;
        this.#line(text);
      }
      for (const text of this.protocol.progressTexts(before, replica.status)) this.#line(text);
      for (const reply of effects.replies) this.#line(replyText(reply));
      if (effects.apply.length > 0) this.#line(`applies ${effects.apply.map(entryText).join(', ')}`);
      const { persist } = effects;
      if (persist === undefined) return;
      const text = this.protocol.persistText(persist, replica.log);
      this.#writes.set(persist, text);
      if (!prompt) this.#line(`starts write ${persist.id}: ${text}`);
    });
  }

  send(message: Message): void {
    const { from, to } = message;
    if (this.#isCut(from, to)) {
      this.#line(`lost: ${this.#headOf(message)}`);
      return;
    }
    this.inFlight.push({ message, line: this.#line(this.#headOf(message)) });
  }

  applying(): void {
    // Nothing to do here, because `stepped` prints the applied entries.
  }

  restored(server: Server, index: number): void {
    this.#about(server, () => this.#line(`restores its state from the snapshot at entry ${index}`));
  }

  durable(server: Server, { persist }: Write): void {
    const text = this.#writes.get(persist) ?? '';
    this.#about(server, () => {
      this.#line(server.prompt ? `writes ${text}` : `write ${persist.id} is on disk: ${text}`);
    });
  }

  served(server: Server, id: string, atIndex: number): void {
    this.#about(server, () =>
      this.#line(`serves read ${id} from its state at ${Math.max(atIndex, server.machine.applied)}`),
    );
  }

  #headOf(message: Message): string {
    return `${message.from} → ${message.to}  ${this.protocol.messageText(message)}`;
  }

  #isCut(from: NodeId, to: NodeId): boolean {
    return this.#group.get(from) !== this.#group.get(to);
  }

  #deliver(each: InFlight): void {
    const { message, line } = each;
    line.shown = false;
    this.inFlight.splice(this.inFlight.indexOf(each), 1);
    this.delivered += 1;
    const { to, from } = message;
    const server = this.servers.get(to);
    this.#line(
      `${to} ← ${from}  ${this.protocol.messageText(message)}${server?.replica === undefined ? ' (node is down)' : ''}`,
    );
    if (server?.replica === undefined) return;
    this.#depth += 1;
    this.step(to, { kind: 'receive', message });
    this.#depth -= 1;
  }

  #about(server: Server, act: () => void): void {
    if (this.#subject === server.id) act();
    else {
      this.#line(`${server.id}:`);
      this.#depth += 1;
      this.as(server.id, act);
      this.#depth -= 1;
    }
  }

  #line(text: string): Line {
    const line = { depth: this.#depth, text, shown: true };
    this.#lines.push(line);
    return line;
  }
}

function replyText(reply: ReplicaReply): string {
  switch (reply.kind) {
    case 'redirect':
      return `replies to the client of ${reply.id}: ${reply.leader === undefined ? 'try another node' : `try ${reply.leader}`} (${reply.reason})`;
    case 'refused':
      return `replies to the client of ${reply.id}: rejected (${reply.reason})`;
    case 'uncertain':
      return `replies to the client of ${reply.id}: outcome unknown (${reply.reason})`;
  }
}

/** Returns the id of a node's disk: `d4` for n4, or `d4-1` after that disk has been replaced once. */
function diskOf(id: NodeId, count: number): string {
  return `d${id.slice(1)}${count === 0 ? '' : `-${count}`}`;
}
