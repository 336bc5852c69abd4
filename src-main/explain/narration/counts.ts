/** Counts the voters that have a write on disk, with the configuration at that time. */
import { spellNumber } from '../../text/words.ts';
import type { EventOf } from '../../trace/model/events.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import { countQuorum, formatQuorumCount, readQuorums, type Voters } from '../../trace/model/quorums.ts';
import { getClusterVoters } from '../../trace/model/state/members.ts';
import { loadEvents, type NarratedCount, type NarrationSource } from './happening.ts';

/** Returns the voters with which a node made a decision. That decision may itself have changed them. */
export async function loadDecidingVoters(
  source: NarrationSource,
  { source: node, seq, atNs }: EventOf<'commit' | 'role'>,
): Promise<Voters> {
  const changes = await loadEvents(source, { kinds: ['configuration'], sources: [node] }, atNs);
  if (changes.length === 0) return getClusterVoters(source.state.nodes, node);
  const adopted = changes.findLast((one) => one.atNs === atNs && one.seq < seq && one.stage !== 'committed');
  return (
    adopted?.configuration ??
    getClusterVoters((await source.ask('stateAt', { atNs: Math.max(atNs - 1, 0) })).nodes, node)
  );
}

/** By default, a write is counted with the voters of its leader, for as long as that node leads. */
export function countCopies(
  { info, state }: NarrationSource,
  { operation, nodes, storedOn, entry }: WriteFate,
  voters?: Voters,
): NarratedCount {
  const leader = state.nodes.find(
    ({ id, role, term }) => id === entry?.createdBy && role === 'leader' && term === entry.term,
  );
  const count = countQuorum(
    voters ?? getClusterVoters(state.nodes, leader?.id),
    readQuorums(info.options).commit,
    (node) => nodes.includes(node) && storedOn.includes(node),
  );
  return { subject: operation, ...count };
}

/** Returns a phrase such as `three of five nodes`, or `two of three voters` if some nodes do not vote. */
export function formatShare(count: NarratedCount, { state, words }: NarrationSource): string {
  const [set, joint] = count.sets;
  const isEveryNode = !joint && state.nodes.every(({ id }) => set?.voters.includes(id));
  const [one, many] = isEveryNode ? ['node', 'nodes'] : [words.voter, words.voters];
  const size = set?.voters.length ?? 0;
  if (joint || set?.counted.length !== size)
    return formatQuorumCount(count, many, (number) => (number === 0 ? 'none' : spellNumber(number)));
  return size === 1 ? `the only ${one}` : size === 2 ? `both ${many}` : `all ${spellNumber(size)} ${many}`;
}
