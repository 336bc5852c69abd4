/** What the nodes hold and what the clients saw at the end of a small run. */

export interface EndState {
  /** The heading of each log position, such as `Slot 1`. */
  readonly positions: readonly string[];
  readonly nodes: readonly EndNode[];
  /** The calls of the scenario's steps, in order. */
  readonly calls: readonly EndCall[];
  /** What the run's main violation means, as a sentence. Null if the run has no finding. */
  readonly harm: string | null;
  /** A sentence that says more about the end than `harm` does. */
  readonly outcome?: string;
  /** The protocol's word for a cell that is committed: `committed` or `chosen`. */
  readonly committed: string;
}

export interface EndNode {
  readonly id: string;
  /** Such as `leader of term 2`, `promised 1.n3` or `down`. */
  readonly state: string;
  /** One for each position. Null where the node has nothing. */
  readonly cells: readonly (EndCell | 'snapshot' | null)[];
}

export interface EndCell {
  /** The entry's term, or the ballot in which the value was accepted, as text. */
  readonly term: string;
  /** Selects the colour that the Cluster view gives this term. */
  readonly hue: number;
  /** Such as `x=red` or `no-op`. It is `?` if the trace does not record the value. */
  readonly value: string;
  /** True if this node knows that the entry is committed. */
  readonly isCommitted: boolean;
}

export interface EndCall {
  /** Such as `x=red at n1` or `get x at n3`. A `local get` reads one node's state without asking the others. */
  readonly call: string;
  /** What the client saw, such as `acknowledged`, or the value that it read. */
  readonly reply: string;
  /** The fate of a write, `stale` for a stale read, and otherwise empty. */
  readonly fate: string;
  readonly tone: 'ok' | 'plain' | 'fault';
}
