/** Finds the roles, current terms and commit indexes that contradict the logs of a question, without a search. */
import { spellCount } from '../../text/words.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';
import { nameNode, nameNodes, startsWith, type LogTerms } from './given-logs.ts';
import { listCandidacies, type GivenNode, type LogsQuestion } from './given-nodes.ts';

/** Returns whole sentences. Each holds whatever the question leaves out. */
export function findContradictions(question: LogsQuestion): string[] {
  const { nodes } = question;
  const own = nodes.flatMap(({ last, term = Infinity, commitIndex = -1 }, node) => {
    const name = nameNode(question, node);
    if (last && last.term > term)
      return `A node's term is at least that of its last entry. But ${name} is in term ${term}, and has an entry of term ${last.term}.`;
    return last && commitIndex > last.index
      ? `${name} has the commit index ${commitIndex}, but its log ends at index ${last.index}.`
      : [];
  });
  if (own.length > 0) return own;
  return [...nodes.flatMap((_, node) => findRivals(question, node)), ...findMissingTerms(question)];
}

/** True if the question calls the node the leader, and shows no later term. */
export function isCurrentLeader({ nodes }: LogsQuestion, node: number): boolean {
  const { role, term = Infinity } = nodes[node] ?? {};
  return (
    role === 'leader' && nodes.every((other) => Math.max(other.term ?? 0, other.last?.term ?? 0) <= term)
  );
}

/** The voters of the latest leader have received entries only from it since, so it could win their votes again. */
export function findUnelectableLeader(question: LogsQuestion): { node: number; reason: string } | undefined {
  const candidacies = listCandidacies(question.nodes.map(({ last }) => ({ ...(last && { last }) })));
  const node = candidacies.findIndex(({ canWin }, at) => canWin === false && isCurrentLeader(question, at));
  const { voters = [], unknown = [] } = candidacies[node] ?? {};
  const ahead = [...candidacies.keys()].filter((at) => ![node, ...voters, ...unknown].includes(at));
  if (node < 0) return undefined;
  return {
    node,
    reason: `The log of the latest leader is at least as up to date as the logs of a majority. But ${nameNodes(question, ahead)} ${ahead.length === 1 ? 'has a more up-to-date log' : 'have more up-to-date logs'} than ${nameNode(question, node)}.`,
  };
}

function findRivals(question: LogsQuestion, node: number): string[] {
  const leader = question.nodes[node];
  const term = leader?.term;
  if (leader?.role !== 'leader' || term === undefined) return [];
  const name = nameNode(question, node);
  return question.nodes.flatMap((other, at) => {
    const otherName = nameNode(question, at);
    if (at < node && other.role === 'leader' && other.term === term)
      return `A term has at most one leader, but ${otherName} and ${name} both lead term ${term}.`;
    return hasEntryBeyond(other, leader, term)
      ? `Only the leader of term ${term} creates entries of that term, and it removes none. But ${otherName} has an entry of term ${term} that the leader ${name} lacks.`
      : [];
  });
}

function hasEntryBeyond(other: GivenNode, leader: GivenNode, term: number): boolean {
  const upToTerm = (log: LogTerms): LogTerms => log.slice(0, log.lastIndexOf(term) + 1);
  if (other.log && leader.log) return !startsWith(leader.log, upToTerm(other.log));
  return (
    other.last?.term === term &&
    leader.last !== undefined &&
    (leader.last.term < term || leader.last.index < other.last.index)
  );
}

/** A node that has voted in a term is never in an earlier one again. */
function findMissingTerms(question: LogsQuestion): string[] {
  const { nodes } = question;
  const led = Math.max(
    ...nodes.map(({ last, role, term = 0 }) => Math.max(last?.term ?? 0, role === 'leader' ? term : 0)),
  );
  const behind = nodes.flatMap(({ term = Infinity }, node) => (term < led ? node : []));
  const needed = getQuorumSize(nodes.length, MAJORITY);
  if (nodes.length - behind.length >= needed) return [];
  return [
    `The leader of term ${led} needed ${spellCount(needed, 'vote')} in that term. But ${nameNodes(question, behind)} ${behind.length === 1 ? 'is' : 'are'} still in an earlier term.`,
  ];
}
