/** The protocol definition of Multi-Paxos. */
import type { Protocol } from '../protocol-definition.ts';
import {
  validatePaxosOptionChanges,
  validatePaxosOptions,
  validatePaxosDiskReuse,
  PAXOS_DEFAULTS,
  PAXOS_OPTION_SCHEMAS,
  resolvePaxosOptions,
  type PaxosOptions,
} from './options.ts';
import { PAXOS_BUGS, type PaxosBug } from './planted-bugs.ts';
import { createPaxos } from './replica.ts';

export const PAXOS: Protocol<PaxosOptions, PaxosBug> = {
  create: createPaxos,
  options: {
    forms: PAXOS_OPTION_SCHEMAS,
    // The timer defaults are the same as for Raft, so that any difference in results comes from the protocol
    // itself.
    defaults: { ...PAXOS_DEFAULTS, electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 75 },
    resolve: resolvePaxosOptions,
    flaw: validatePaxosOptions,
    validateChanges: validatePaxosOptionChanges,
    validateDiskReuse: validatePaxosDiskReuse,
  },
  bugs: PAXOS_BUGS,
};
