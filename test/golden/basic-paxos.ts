/**
 * The basic Paxos adapter for golden transcripts. Its output has the same format as for Multi-Paxos, but each
 * ballot covers one slot.
 */
import type { BasicPaxosOptionsInput } from '../../src-main/consensus/basic-paxos/options.ts';
import { BASIC_PAXOS_BUGS } from '../../src-main/consensus/basic-paxos/planted-bugs.ts';
import { createBasicPaxos } from '../../src-main/consensus/basic-paxos/replica.ts';
import type { GoldenProtocol } from './golden-protocol.ts';
import { GOLDEN_PAXOS } from './paxos.ts';

export const GOLDEN_BASIC_PAXOS: GoldenProtocol = {
  ...GOLDEN_PAXOS,
  create(found, { options, bug }) {
    const planted = BASIC_PAXOS_BUGS.find((known) => known === bug);
    return createBasicPaxos({
      ...found,
      options: options as BasicPaxosOptionsInput,
      ...(planted && { bug: planted }),
    });
  },
  switches: { 'write-first': { overlapPersistence: false } },
  numbers: {
    'back-off': 'backOffMs',
    uncommitted: 'maxUncommittedBytes',
    'snapshot-every': 'snapshotEveryEntries',
    'snapshot-keep': 'snapshotKeepEntries',
    chunk: 'snapshotChunkBytes',
  },
};
