/** Tracks the state of every node from its events: role, commit index, configuration, log and disk. */
import type { Configuration, LogIndex, NodeId, Role, StorageId, Term } from '../../consensus/replica.ts';
import type { EventHeader } from '../../trace/model/events.ts';
import type { EventRef } from './finding.ts';
import { toEventRef } from './finding.ts';
import { LogTermRanges, loadLogTermRanges } from './log-runs.ts';
import type { PayloadOf, RuleHandlers } from './rule-handlers.ts';

export interface TrackedNodeState {
  readonly id: NodeId;
  /** True if the node's start was recorded and none of its later events are missing. */
  known: boolean;
  incarnation: number;
  role: Role;
  /** The term in which the node has this role. */
  term: Term;
  /** The event at which the node entered this role. */
  roleSince: EventRef | undefined;
  commit: LogIndex;
  /**
   * The active configuration (the latest in the log, Raft §6). The fields below hold the previous
   * configuration and the events that introduced both.
   */
  configuration: Configuration | undefined;
  configurationSince: EventRef | undefined;
  formerConfiguration: Configuration | undefined;
  formerConfigurationSince: EventRef | undefined;
  storageId: StorageId | undefined;
  /** The replica's in-memory log. */
  readonly log: LogTermRanges;
  /** The number of entries that the last append overwrote without a truncate event. */
  overwritten: number;
  /** The log as synced to disk. */
  readonly disk: LogTermRanges;
  /**
   * False until the disk contents are known. An external trace reveals them only through the node's replies.
   */
  isDiskKnown: boolean;
  /** The latest event that reported the disk contents. */
  syncedBy: EventRef | undefined;
  /** The log that was synced to the node's previous disk, if the disk was replaced. */
  formerDisk: LogTermRanges | undefined;
  /** The log that the disk will hold once the write in progress is synced. */
  readonly writing: LogTermRanges;
  /** The version of `log` when the write in progress began, or -1 if there is none. */
  writingVersion: number;
}

export class NodeStateTracker {
  readonly #nodes = new Map<NodeId, TrackedNodeState>();

  readonly on: RuleHandlers = {
    'node-started': (event, at) => this.#start(event, at),
    role: (event, at) => this.#enterRole(event, at),
    append: (event, at) => {
      const node = this.node(at.source);
      node.overwritten = node.log.append(event.first, event.last, event.term);
    },
    accept: (event, at) => this.node(at.source).log.write(event.first, event.last, event.term),
    choose: (event, at) => {
      // A value that the node made up is not the one that its ballot proposed.
      if (event.entries === undefined) this.node(at.source).log.write(event.first, event.last, event.term);
    },
    truncate: (event, at) => this.node(at.source).log.truncate(event.first),
    compact: (event, at) => this.node(at.source).log.compact(event.to, event.term),
    snapshot: (event, at) => {
      if (event.stage === 'installed') this.#install(event, at);
    },
    commit: (event, at) => {
      this.node(at.source).commit = event.to;
    },
    configuration: (event, at) => {
      if (event.stage !== 'committed') this.#configure(event, at);
    },
    'persist-begun': (_event, at) => this.#write(this.node(at.source)),
    'persist-completed': (event, at) => {
      const node = this.node(at.source);
      node.syncedBy = toEventRef(at);
      // In an external trace, a sync that is inferred from a reply may cover only a vote, which reveals
      // nothing about the log on disk.
      node.isDiskKnown ||= event.untold === undefined || event.lastIndex > node.disk.lastIndex;
      this.#written(node, event.lastIndex);
    },
    gap: (event) => {
      const node = this.#nodes.get(event.of);
      // Events missing from before the node's latest restart do not matter, because each start reports the
      // node's full state.
      if (node?.incarnation === event.ofIncarnation) node.known = false;
    },
  };

  get nodes(): Iterable<TrackedNodeState> {
    return this.#nodes.values();
  }

  find(id: NodeId): TrackedNodeState | undefined {
    return this.#nodes.get(id);
  }

  node(id: NodeId): TrackedNodeState {
    let node = this.#nodes.get(id);
    if (node === undefined) {
      node = unknownNode(id);
      this.#nodes.set(id, node);
    }
    return node;
  }

  /** Forgets all nodes except the survivor of a forced new cluster. */
  keepOnly(survivor: NodeId): void {
    for (const id of this.#nodes.keys()) if (id !== survivor) this.#nodes.delete(id);
  }

  /** Resets the node to the state that it read from disk. Unsynced data may be lost in a restart. */
  #start(event: PayloadOf<'node-started'>, at: EventHeader): void {
    const node = this.node(at.source);
    const { storageId, snapshot, configuration } = event;
    if (storageId !== undefined && node.storageId !== undefined && storageId !== node.storageId) {
      node.formerDisk = new LogTermRanges();
      node.formerDisk.copy(node.disk);
    }
    node.known = true;
    node.incarnation = at.incarnation;
    node.role = 'follower';
    node.term = event.term;
    node.roleSince = toEventRef(at);
    node.commit = Math.max(event.applied, snapshot?.index ?? 0);
    node.configuration = configuration;
    node.configurationSince = node.roleSince;
    node.formerConfiguration = undefined;
    node.storageId = storageId;
    loadLogTermRanges(node.log, event.log, snapshot, event.applied);
    node.overwritten = 0;
    node.disk.copy(node.log);
    node.isDiskKnown = event.untold === undefined;
    node.syncedBy = node.roleSince;
    node.writingVersion = -1;
  }

  #enterRole(event: PayloadOf<'role'>, at: EventHeader): void {
    const node = this.node(at.source);
    node.role = event.to;
    node.term = event.term;
    node.roleSince = toEventRef(at);
  }

  #install({ index, term, keepsBehind }: PayloadOf<'snapshot'>, at: EventHeader): void {
    const node = this.node(at.source);
    if (keepsBehind === true) node.log.compact(index, term);
    else node.log.restart(index, term);
    node.commit = Math.max(node.commit, index);
  }

  #configure(event: PayloadOf<'configuration'>, at: EventHeader): void {
    const node = this.node(at.source);
    node.formerConfiguration = node.configuration;
    node.formerConfigurationSince = node.configurationSince;
    node.configuration = event.configuration;
    node.configurationSince = toEventRef(at);
  }

  /** Tracks the start of a disk write. The write persists all log changes that were made before it began. */
  #write(node: TrackedNodeState): void {
    node.writing.copy(node.log);
    node.writingVersion = node.log.version;
  }

  /**
   * Tracks the completion of a disk write.
   *
   * @param lastIndex The last log index that the disk reports. It may exclude compacted entries.
   */
  #written(node: TrackedNodeState, lastIndex: LogIndex): void {
    const { log, disk, writing, writingVersion } = node;
    const began = writingVersion !== -1;
    disk.copy(began ? writing : log);
    node.writingVersion = -1;
    const end = Math.max(lastIndex, disk.startIndex);
    if (end >= disk.lastIndex) return;
    // The disk holds fewer entries than were written, so the log silently lost its tail.
    disk.truncate(end + 1);
    if (began && log.version === writingVersion) log.truncate(end + 1);
  }
}

function unknownNode(id: NodeId): TrackedNodeState {
  return {
    id,
    known: false,
    incarnation: 0,
    role: 'follower',
    term: 0,
    roleSince: undefined,
    commit: 0,
    configuration: undefined,
    configurationSince: undefined,
    formerConfiguration: undefined,
    formerConfigurationSince: undefined,
    storageId: undefined,
    log: new LogTermRanges(),
    overwritten: 0,
    disk: new LogTermRanges(),
    isDiskKnown: true,
    syncedBy: undefined,
    formerDisk: undefined,
    writing: new LogTermRanges(),
    writingVersion: -1,
  };
}
