/** Drives a single Multi-Paxos replica, with helpers that make it the leader. */
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import type { PaxosOptions } from '../../../../src-main/consensus/paxos/options.ts';
import type { PaxosBug } from '../../../../src-main/consensus/paxos/planted-bugs.ts';
import { createPaxos } from '../../../../src-main/consensus/paxos/replica.ts';
import type { StorageRow } from '../../../../src-main/consensus/replica.ts';
import { ReplicaDriver } from '../replica-driver.ts';

export interface Setup {
  readonly voters?: number;
  readonly options?: Partial<PaxosOptions>;
  readonly rows?: readonly StorageRow[];
  readonly applied?: number;
  readonly bug?: PaxosBug;
  /** The id of the replica's disk. The configuration expects d1. */
  readonly disk?: string;
}

export class PaxosDriver extends ReplicaDriver {
  constructor({ voters = 3, options, rows = [], applied = 0, bug, disk = 'd1' }: Setup = {}) {
    const names = Array.from({ length: voters }, (_, at) => `n${at + 1}`);
    super(
      createPaxos({
        id: 'n1',
        configuration: createVoterConfiguration(names, { n1: 'd1' }),
        storageId: disk,
        options: { electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 50, ...options },
        rows,
        applied,
        random: () => 0.5,
        now: 0,
        ...(bug === undefined ? undefined : { bug }),
      }),
    );
  }

  /** Starts the next ballot, makes it durable and returns it. */
  stand(): number {
    this.step({ kind: 'operator', command: { kind: 'campaign' } });
    this.persist();
    return this.status.term;
  }

  /** Becomes the leader with promises from the given nodes, which report no accepted values. */
  lead(...from: string[]): number {
    const ballot = this.stand();
    for (const each of from)
      this.receive(each, 'Promise', ballot, { from: this.status.commitIndex + 1, entries: [], chosenTo: 0 });
    return ballot;
  }
}
