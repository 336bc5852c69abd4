/** Recognises a follower that has lost entries which the Raft leader still counts as stored there. */
import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import { blameFault, loadRecordedFault } from '../blame-fault.ts';
import type { DiagnosedRun } from '../log-evidence.ts';
import type { PhaseContext } from './obstacles.ts';
import type { Suspect } from '../suspect.ts';

const FORGETTING_FAULTS: readonly string[] = ['lying-disk', 'stale-disk', 'wiped-disk'];

/**
 * Blames the fault that took such a follower's entries, if the leader kept its role to the end of the phase. A match
 * index never decreases, so that leader does not send the entries again.
 */
export async function blameForgottenEntries(
  ask: TraceQueryFunction,
  { leader, leaderSinceNs, toNs, isOpen, successor, model }: PhaseContext,
  { faults }: DiagnosedRun,
): Promise<Suspect[]> {
  const candidates = faults.filter(({ type, fromNs }) => FORGETTING_FAULTS.includes(type) && fromNs < toNs);
  if (leader === null || successor !== undefined || candidates.length === 0) return [];
  const { nodes } = await ask('stateAt', {
    atNs: Math.max(Math.round(toNs) - Number(!isOpen), leaderSinceNs),
  });
  const progress = nodes.find(({ id }) => id === leader)?.progress ?? {};
  const suspects: Suspect[] = [];
  for (const { id, lastIndex } of nodes.filter((node) => model.members.includes(node.id))) {
    const match = progress[id]?.match ?? 0;
    const row = candidates.findLast(({ targets }) => targets.includes(id));
    const fault = row && match > lastIndex && (await loadRecordedFault(ask, row));
    if (!fault) continue;
    const suspect = blameFault(fault, 'logged');
    const text = `${leader} still counted the entries up to ${match} as stored on ${id}, and did not send them again.`;
    const observation = { nodes: [leader, id], atNs: toNs, text, events: [fault.started] };
    suspects.push({ ...suspect, observations: [...suspect.observations, observation] });
  }
  return suspects;
}
