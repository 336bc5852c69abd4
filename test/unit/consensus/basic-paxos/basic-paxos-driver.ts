/** Drives a single basic Paxos replica. */
import type { BasicPaxosOptions } from '../../../../src-main/consensus/basic-paxos/options.ts';
import type { BasicPaxosBug } from '../../../../src-main/consensus/basic-paxos/planted-bugs.ts';
import { createBasicPaxos } from '../../../../src-main/consensus/basic-paxos/replica.ts';
import { createVoterConfiguration } from '../../../../src-main/consensus/configuration.ts';
import type { ReplicaEffects, StorageRow } from '../../../../src-main/consensus/replica.ts';
import { ReplicaDriver } from '../replica-driver.ts';

interface Setup {
  readonly options?: Partial<BasicPaxosOptions>;
  readonly rows?: readonly StorageRow[];
  readonly applied?: number;
  readonly bug?: BasicPaxosBug;
  /** The id of the replica's disk. The configuration expects d1. */
  readonly disk?: string;
}

export class BasicPaxosDriver extends ReplicaDriver {
  constructor({ options, rows = [], applied = 0, bug, disk = 'd1' }: Setup = {}) {
    super(
      createBasicPaxos({
        id: 'n1',
        configuration: createVoterConfiguration(['n1', 'n2', 'n3'], { n1: 'd1' }),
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

  propose(...ids: string[]): ReplicaEffects {
    return this.step({ kind: 'propose', proposals: ids.map((id) => ({ id, data: id })) });
  }
}
