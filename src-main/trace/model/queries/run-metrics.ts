/** Summary metrics of a whole run: counts, latencies and costs. */
import type { Term } from '../../../consensus/replica.ts';
import type { OperationRow } from './rows.ts';

export interface MessageMetrics {
  type: string;
  /** The number of copies sent. `delivered` counts those that the receiver processed. */
  sent: number;
  delivered: number;
  bytes: number;
}

export interface OperationMetrics {
  outcome: OperationRow['outcome'];
  count: number;
}

/** Message and operation metrics for the whole run. */
export interface RunMetrics {
  /** The highest term that a node entered. */
  termMax: Term;
  messages: MessageMetrics[];
  operations: OperationMetrics[];
}

/** The cost of reaching consensus. A metric is null if the trace lacks the data for it. */
export interface ConsensusCosts {
  /**
   * Messages between servers per acknowledged command, excluding heartbeats and elections. `bytes` and
   * `syncs` are also per command.
   */
  messages: number | null;
  bytes: number | null;
  syncs: number | null;
  /** The median number of round trips between servers per write. */
  roundTrips: number | null;
  /**
   * The number of messages in the election that replaced the lost leader: votes or promises, plus any
   * catch-up that the new leader needed before it could lead.
   */
  changeMessages: number | null;
  changeBytes: number | null;
  /** The number of slots in which a new leader re-proposed an earlier value. */
  slotsRecovered: number | null;
  /** The number of no-op entries, which no client requested. */
  noOps: number | null;
}

/** How long a node took, after its last restart, to apply every entry that was committed by then. */
export interface CatchUp {
  readonly node: string;
  /** The time of the node's last restart. */
  readonly atMs: number;
  /** How often the node was restarted in the run. */
  readonly restarts: number;
  readonly outcome: 'caught-up' | 'behind' | 'went-down';
  /** From the restart until the node had caught up, the run ended (`behind`), or the node went down again. */
  readonly ms: number;
}
