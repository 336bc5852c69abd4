import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import type { ProtocolId } from '../../consensus/protocols.ts';
import { readQuorums } from '../../trace/model/quorums.ts';
import type { ProtocolSettings } from './rule.ts';

/** Reads what the checks need to know from a run's options. Client sessions are on unless the options turn them off. */
export function toProtocolSettings(protocol: ProtocolId, options: object): ProtocolSettings {
  const changedRules = readChangedRules(options);
  return {
    protocol,
    clientSessions: (options as { clientSessions?: unknown }).clientSessions !== false,
    quorums: readQuorums(options),
    ...(changedRules && { changedRules }),
  };
}
