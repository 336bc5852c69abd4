/** The protocol definition of basic Paxos. */
import { validatePaxosDiskReuse } from '../paxos/options.ts';
import type { Protocol } from '../protocol-definition.ts';
import {
  BASIC_PAXOS_DEFAULTS,
  BASIC_PAXOS_OPTION_SCHEMAS,
  validateBasicPaxosOptionChanges,
  validateBasicPaxosOptions,
  resolveBasicPaxosOptions,
  type BasicPaxosOptions,
} from './options.ts';
import { BASIC_PAXOS_BUGS, type BasicPaxosBug } from './planted-bugs.ts';
import { createBasicPaxos } from './replica.ts';

export const BASIC_PAXOS: Protocol<BasicPaxosOptions, BasicPaxosBug> = {
  create: createBasicPaxos,
  options: {
    forms: BASIC_PAXOS_OPTION_SCHEMAS,
    // The timer defaults are the same as for the other protocols, so that any difference in results comes
    // from the protocol itself.
    defaults: { ...BASIC_PAXOS_DEFAULTS, electionTimeoutMs: { min: 150, max: 300 }, heartbeatMs: 75 },
    resolve: resolveBasicPaxosOptions,
    flaw: validateBasicPaxosOptions,
    validateChanges: validateBasicPaxosOptionChanges,
    validateDiskReuse: validatePaxosDiskReuse,
  },
  bugs: BASIC_PAXOS_BUGS,
};
