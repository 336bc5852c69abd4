/** Explains what a node is doing. */
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { isNodeDown, type NodeState } from '../../trace/model/state/state.ts';

/** Returns a sentence about the node's part in the protocol, or null if it has not taken one yet. */
export function explainNodeRole(
  node: Pick<NodeState, 'id' | 'status' | 'role' | 'leader' | 'asleepSinceNs'>,
  words: ProtocolVocabulary,
): string | null {
  const { id, status, role, leader } = node;
  if (isNodeDown(node)) return `${id} is down, so it sends and receives nothing.`;
  if (status === 'paused')
    return `${id} keeps its state, but handles no messages or timers until it resumes.`;
  if (status !== 'running') return null;
  if (node.asleepSinceNs !== undefined)
    return role === 'leader'
      ? `${id} leads an idle range, so it sleeps and sends no heartbeats. The next request wakes it.`
      : `${id} sleeps, with no election timer. It wakes if its leader sends a message, or if that node goes silent.`;
  if (!words.isLed)
    return `There is no leader: ${id} may propose values itself, and answers the proposals of others.`;
  switch (role) {
    case 'leader':
      return `As the leader, ${id} puts the clients’ writes in order and sends them to the other nodes.`;
    case 'candidate':
      return `${id} wants to become the leader, and is asking the other nodes for their ${words.votes}.`;
    case 'pre-candidate':
      return `${id} is asking whether it could win an election, before it starts one.`;
    case 'learner':
      return `${id} receives the leader’s ${words.entries}, but does not count towards a quorum.`;
    default:
      return leader === null
        ? `${id} waits for ${words.entries} from a leader.`
        : `${id} regards ${leader} as the leader, and stores the ${words.entries} that it receives from it.`;
  }
}
