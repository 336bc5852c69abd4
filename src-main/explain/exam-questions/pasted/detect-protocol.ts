/** Recognizes which protocol a pasted question is about, so that it is never judged by the rules of the other one. */
import { parsePastedLogs } from '../../../scenarios/given-logs/pasted/parse-pasted-logs.ts';
import { parsePastedAcceptors } from './parse-pasted-acceptors.ts';

export type ExamProtocol = 'paxos' | 'raft';

const PAXOS_WORDS = /paxos|acceptor|ballot|promise|propos(?:al|er)|prepare|accepted|\b[nv]_[pa]\b/i;
/** The other words also occur in questions on Raft. */
const ONLY_PAXOS_WORDS = /acceptor|ballot/i;
const RAFT_WORDS = /\b(?:raft|terms?|logs?|index(?:es)?|followers?|entries)\b/i;
/** A line whose only data is one pair, as in `A1: (2, 7)`. */
const PAIR = /^[^(<⟨]*[(<⟨] ?[^\s,]+, ?[^\s,]+ ?[)>⟩]\W*$/;

/** Returns undefined if the text could be either, or is neither. */
export function detectProtocol(text: string): ExamProtocol | undefined {
  const [raft, paxos] = [parsePastedLogs(text), parsePastedAcceptors(text)];
  const nodes = 'nodes' in raft ? raft.nodes : [];
  const logs = nodes.flatMap(({ log }) => (log?.length ? [log] : []));
  const form = 'form' in paxos && paxos.names.length > 1 ? paxos.form : undefined;
  const [hasPaxosWords, hasRaftWords] = [PAXOS_WORDS.test(text), RAFT_WORDS.test(text)];
  if (hasRaftWords && !hasPaxosWords && (/\braft\b/i.test(text) || nodes.some(({ last }) => last?.term)))
    return 'raft';
  if (hasPaxosWords && !hasRaftWords && (form !== undefined || ONLY_PAXOS_WORDS.test(text))) return 'paxos';
  if (logs.length === 0) return form !== undefined && nodes.length === 0 ? 'paxos' : undefined;
  if (form === 'states' && text.split(/\r?\n/).filter((line) => PAIR.test(line)).length >= logs.length)
    return 'paxos';
  // Two numbers may be a ballot and a value, and a list of pairs may be a log or the accepted proposals.
  return form !== 'messages' && logs.length > 1 && logs.some(({ length }) => length !== 2)
    ? 'raft'
    : undefined;
}
