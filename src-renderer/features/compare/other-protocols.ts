import { getImportFormat, type ProtocolId, type TraceInfo } from '../../../src-main/api/index.ts';
import { HAS_LAB } from '../../bridge/replay.ts';

const OFFERED: readonly ProtocolId[] = ['raft', 'paxos'];

/**
 * Returns the protocols with which the lab offers to repeat a run. Imports and forks cannot be repeated, and other
 * systems and runs with many ranges have only one protocol.
 */
export function listOtherProtocols(info: TraceInfo | null): ProtocolId[] {
  if (!HAS_LAB || info === null || getImportFormat(info.options) !== undefined) return [];
  if (info.forkedFrom !== null || info.system !== undefined || info.groups !== undefined) return [];
  return OFFERED.filter((protocol) => protocol !== info.protocol);
}
