import type { ConfigurationInForce, NodeState, ProtocolWords, Standing } from '../../src-main/api/index.ts';
import { RAFT_WORDS, standingOf } from '../../src-main/api/index.ts';
import { count } from './figures.ts';

/**
 * Returns the cluster's active configuration, as far as it can be determined. This is the configuration of
 * the leader with the highest term, even if it has crashed. Without a leader, it is the latest configuration
 * that any node knows to be committed.
 */
export function configurationOf(nodes: readonly NodeState[]): ConfigurationInForce | null {
  let leader: NodeState | null = null;
  let newest: ConfigurationInForce | null = null;
  for (const node of nodes) {
    const known = node.configuration;
    if (known === null || known.configuration.voters.length === 0) continue;
    if (node.role === 'leader' && node.status !== 'stopped' && (leader === null || node.term > leader.term))
      leader = node;
    if (newest === null || rank(known) > rank(newest)) newest = known;
  }
  return leader?.configuration ?? newest;
}

/** Ranks configurations: committed ones highest, then by log index. */
function rank({ index, committed }: ConfigurationInForce): number {
  return (committed === false ? 0 : Number.MAX_SAFE_INTEGER / 2) + (index ?? 0);
}

const STANDINGS: Record<Standing, string | null> = {
  voter: null,
  joining: 'joining',
  leaving: 'leaving',
  learner: null,
  outsider: 'not a member',
};

/**
 * Returns a label for an unusual membership status: `joining`, `leaving`, `left` or `not a member`. Returns
 * null for ordinary voters and learners.
 */
export function standingWord(node: NodeState, inForce: ConfigurationInForce | null): string | null {
  if (inForce === null) return null;
  const standing = standingOf(inForce.configuration, node.id);
  if (standing === 'outsider' && node.lastIndex > 0) return 'left';
  return STANDINGS[standing];
}

export function isOutsider(node: NodeState, inForce: ConfigurationInForce | null): boolean {
  return inForce !== null && standingOf(inForce.configuration, node.id) === 'outsider';
}

/**
 * Describes where a configuration comes from: `entry 14, committed`, `entry 14, not committed yet` or
 * `the start of the cluster`.
 */
export function originWords(
  { index, committed }: ConfigurationInForce,
  words: ProtocolWords = RAFT_WORDS,
): string {
  if (index === null) return 'before the last restart';
  const entry = index === 0 ? 'the start of the cluster' : `${words.entry} ${count(index)}`;
  if (index === 0 || committed === null) return entry;
  return committed ? `${entry}, ${words.committed}` : `${entry}, not ${words.committed} yet`;
}
