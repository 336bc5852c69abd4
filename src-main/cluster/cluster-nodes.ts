/** Tracks the nodes of a cluster and their addresses, including nodes that joined later or were removed. */
import { randomUUID } from 'node:crypto';
import path from 'node:path';
import { EMPTY_CONFIGURATION, createVoterConfiguration } from '../consensus/configuration.ts';
import { mergeOptionChanges } from '../consensus/protocol-definition.ts';
import type { AnyProtocolOptionChanges, ProtocolOptions } from '../consensus/protocols.ts';
import type { Configuration, NodeId, StorageId } from '../consensus/replica.ts';
import type { RestoredNode } from '../node/restore/restore-messages.ts';
import type { NodeStartMessage, PeerAddress } from '../node/node-messages.ts';
import type { EventId } from '../trace/model/events.ts';
import { compareNodeIds } from '../trace/model/state/reducer.ts';
import { withElectionsDelayed } from './forked-start.ts';
import { adminOf, diskOf, type ClusterMember } from '../systems/member.ts';
import type { MemberHost } from '../systems/system.ts';
import type { ClusterPorts } from '../processes/ports.ts';
import { assertCanJoin, createMissingNodeError } from '../trace/model/commands/node-preconditions.ts';
import { RUN_FOLDERS } from '../trace/run-files.ts';
import type { NodeStartSettings } from './cluster-config.ts';

export class ClusterNodes {
  #common: NodeStartSettings;
  /**
   * The run's folder. Each node has a disk folder in `nodes/`, a file in `witness/` and possibly a disk copy
   * in `copies/`.
   */
  readonly #folder: string;
  readonly #ports: ClusterPorts;
  readonly #host: MemberHost;
  /** All nodes, including removed ones, sorted by number. */
  readonly #nodes: ClusterMember[];
  #addresses: readonly PeerAddress[];

  /**
   * @param restored The restored nodes, if this run was forked from another run. Those that will be started
   *   get a very long election timeout at first, so that none starts an election before all are up.
   */
  constructor(
    common: NodeStartSettings,
    folder: string,
    first: readonly PeerAddress[],
    ports: ClusterPorts,
    host: MemberHost,
    restored: readonly RestoredNode[] = [],
  ) {
    this.#common = common;
    this.#folder = folder;
    this.#ports = ports;
    this.#host = host;
    this.#addresses = first;
    const known = new Map(restored.map((node) => [node.id, node]));
    const storage: Record<NodeId, StorageId> = {};
    for (const { id } of first) storage[id] = randomUUID();
    const configuration = createVoterConfiguration(
      first.map(({ id }) => id),
      storage,
    );
    this.#nodes = first.map(({ id }) => {
      const before = known.get(id) ?? { configuration, storageId: storage[id] ?? randomUUID() };
      const { protocol, options } = this.#common;
      const waits = 'status' in before && before.status !== 'down';
      return this.#make(
        id,
        before.configuration,
        before.storageId,
        waits ? withElectionsDelayed(protocol, options) : options,
      );
    });
  }

  /** All nodes, including removed ones. */
  get every(): readonly ClusterMember[] {
    return this.#nodes;
  }

  /** All nodes that have not been removed. */
  get present(): readonly ClusterMember[] {
    return this.#nodes.filter(({ removed }) => !removed);
  }

  /** The options for a node that starts now. */
  get options(): ProtocolOptions {
    return this.#common.options;
  }

  /** The addresses of all nodes that may be contacted. */
  get addresses(): readonly PeerAddress[] {
    return this.#addresses;
  }

  /** Returns a node by name. Throws `RequestRejectedError` if it is unknown or was removed. */
  get(id: NodeId): ClusterMember {
    const node = this.#nodes.find((candidate) => candidate.id === id);
    if (node === undefined || node.removed)
      throw createMissingNodeError(id, this.#presentIds, node !== undefined);
    return node;
  }

  /**
   * Creates a node with an empty disk and no configuration. The name must be unused or belong to a removed
   * node. This does not start the node or notify the others. Throws `RequestRejectedError` if the name is invalid or taken.
   */
  join(id: NodeId): ClusterMember {
    assertCanJoin(id, this.#presentIds);
    const known = this.#nodes.find((candidate) => candidate.id === id);
    const others = this.#addresses.filter((address) => address.id !== id);
    const port = this.#ports.next(others.map((address) => address.port));
    this.#addresses = [...others, { id, port }].sort((a, b) => compareNodeIds(a.id, b.id));
    const node = known ?? this.#make(id, EMPTY_CONFIGURATION, randomUUID());
    if (known === undefined) {
      this.#nodes.push(node);
      this.#nodes.sort((a, b) => compareNodeIds(a.id, b.id));
    } else diskOf(node).reset(randomUUID());
    return node;
  }

  /** Changes the options of all nodes, including those that start later. */
  setOptions(changes: AnyProtocolOptionChanges, cause: EventId): void {
    const options = mergeOptionChanges(this.#common.options, changes);
    this.#common = { ...this.#common, options };
    for (const node of this.#nodes) adminOf(node).setOptions(options, changes, cause);
  }

  /** Sends the current addresses to all nodes, including those that start later. */
  broadcastAddresses(): void {
    for (const node of this.#nodes) node.admin?.updateAddresses(this.#addresses);
  }

  /** Removes a node from the address list. */
  forget(id: NodeId): void {
    this.#addresses = this.#addresses.filter((address) => address.id !== id);
  }

  get #presentIds(): NodeId[] {
    return this.present.map(({ id }) => id);
  }

  #make(
    id: NodeId,
    configuration: Configuration,
    storageId: StorageId,
    options = this.#common.options,
  ): ClusterMember {
    const start: NodeStartMessage = {
      ...this.#common,
      options,
      kind: 'start',
      id,
      incarnation: 0,
      members: [...this.#addresses],
      configuration,
      folder: path.join(this.#folder, RUN_FOLDERS.nodes, id),
      storageId,
      witness: path.join(this.#folder, RUN_FOLDERS.witness, id),
    };
    return this.#host.create(start, path.join(this.#folder, RUN_FOLDERS.copies, id));
  }
}
