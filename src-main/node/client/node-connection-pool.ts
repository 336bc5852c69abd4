import type { NodeId } from '../../consensus/replica.ts';
import type { PeerAddress } from '../node-messages.ts';
import type { NodeConnection } from './node-connection.ts';

/** The connections to all known nodes. They are tried in round-robin order while the leader is unknown. */
export class NodeConnectionPool {
  readonly #lineTo: (member: PeerAddress) => NodeConnection;
  readonly #byId = new Map<NodeId, NodeConnection>();
  #lines: readonly NodeConnection[] = [];
  #turnOf = 0;
  #balancedCalls = 0;
  #started = false;
  readonly #tried = new Set<NodeId>();
  #allTried: () => void = () => undefined;

  constructor(members: readonly PeerAddress[], lineTo: (member: PeerAddress) => NodeConnection) {
    this.#lineTo = lineTo;
    this.readdress(members);
  }

  get lines(): readonly NodeConnection[] {
    return this.#lines;
  }

  get(id: NodeId): NodeConnection | undefined {
    return this.#byId.get(id);
  }

  /** Connects to every node. */
  start(): void {
    this.#started = true;
    for (const line of this.#lines) line.start();
  }

  /** Resolves once every node has been reached or has failed to connect. */
  async tried(): Promise<void> {
    await new Promise<void>((resolve) => {
      this.#allTried = resolve;
      this.#resolveIfTried();
    });
  }

  /** Records that a connection attempt to the node has succeeded or failed. */
  noteTried({ id }: NodeConnection): void {
    this.#tried.add(id);
    this.#resolveIfTried();
  }

  /**
   * Opens connections to new addresses and closes those to removed addresses. Returns the closed connections.
   */
  readdress(members: readonly PeerAddress[]): readonly NodeConnection[] {
    const ports = new Map(members.map(({ id, port }) => [id, port]));
    const gone = this.#lines.filter(({ id, port }) => ports.get(id) !== port);
    for (const { id } of gone) this.#byId.delete(id);
    const made = members.filter(({ id }) => !this.#byId.has(id)).map(this.#lineTo);
    for (const line of made) this.#byId.set(line.id, line);
    this.#lines = [...this.#byId.values()];
    if (this.#started) for (const line of made) line.start();
    for (const line of gone) line.end(`${line.id} is no longer at that address`);
    if (this.#started) this.#resolveIfTried();
    return gone;
  }

  /** Returns the next connected node in round-robin order. */
  nextOpen(): NodeConnection | undefined {
    for (let tried = 0; tried < this.#lines.length; tried++) {
      this.#turnOf = (this.#turnOf + 1) % this.#lines.length;
      const line = this.#lines[this.#turnOf];
      if (line?.open === true) return line;
    }
    return undefined;
  }

  /** Like {@link nextOpen}, but with its own position, so that these calls do not make a search skip nodes. */
  nextBalanced(): NodeConnection | undefined {
    const open = this.#lines.filter((line) => line.open);
    return open[this.#balancedCalls++ % open.length];
  }

  /**
   * Returns a client's preferred node in a leaderless protocol: the first node for c1, and so on. If that
   * node is disconnected or unresponsive, the next one is used.
   */
  homeOf(client: string): NodeConnection | undefined {
    const { length } = this.#lines;
    const first = Math.max(0, Number(/\d+$/.exec(client)?.[0] ?? 1) - 1);
    for (let tried = 0; tried < length; tried++) {
      const line = this.#lines[(first + tried) % length];
      if (line?.open === true && !line.silent) return line;
    }
    return undefined;
  }

  end(reason: string): void {
    for (const line of this.#lines) line.end(reason);
  }

  #resolveIfTried(): void {
    const isEveryTried =
      this.#tried.size >= this.#lines.length && this.#lines.every(({ id }) => this.#tried.has(id));
    if (isEveryTried) this.#allTried();
  }
}
