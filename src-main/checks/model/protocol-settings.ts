import type { ProtocolId } from '../../consensus/protocols.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import type { ProtocolSettings } from './rule.ts';
import { findRunRules } from '../../trace/model/run-rules.ts';

/** Reads what the checks need to know from a run's options. Client sessions are on unless the options turn them off. */
export function toProtocolSettings(protocol: ProtocolId, options: object): ProtocolSettings {
  return {
    protocol,
    clientSessions: (options as { clientSessions?: unknown }).clientSessions !== false,
    quorums: readQuorums(options),
    ...findRunRules(options),
  };
}
