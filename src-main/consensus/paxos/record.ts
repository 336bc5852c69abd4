/** The protocol definition of Multi-Paxos. */
import type { Protocol } from '../protocol-record.ts';
import { PAXOS_REFUSES } from './operator-commands.ts';
import {
  flawOfPaxosChanges,
  flawOfPaxosOptions,
  flawOnPaxosDisks,
  PAXOS_DEFAULTS,
  PAXOS_OPTION_FORMS,
  resolvePaxosOptions,
  votersNeeded,
  type PaxosOptions,
} from './options.ts';
import { PAXOS_BUGS, type PaxosBug } from './planted-bugs.ts';
import { createPaxos } from './replica.ts';

export const PAXOS: Protocol<PaxosOptions, PaxosBug> = {
  create: createPaxos,
  options: {
    forms: PAXOS_OPTION_FORMS,
    // The same timers as Raft, so that any difference in results comes from the protocol itself.
    defaults: { ...PAXOS_DEFAULTS, electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 75 },
    resolve: resolvePaxosOptions,
    flaw: flawOfPaxosOptions,
    flawOfChanges: flawOfPaxosChanges,
    flawOnDisks: flawOnPaxosDisks,
    votersNeeded,
  },
  bugs: PAXOS_BUGS,
  refuses: PAXOS_REFUSES,
};
