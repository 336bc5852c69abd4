/** Puts into words who can win the next election, and which entries are safe to apply. */
import { formatList, spellCount, spellNumber } from '../../text/words.ts';
import type { Outlook, Threat } from './find-outlook.ts';
import { nameNode, nameNodes, type LogLabels } from './given-logs.ts';
import { getQuorumSize, MAJORITY } from '../../trace/model/quorums.ts';

/** Names the votes that a node can get. */
export function describeVoters({ candidates }: Outlook, node: number, labels: LogLabels): string {
  const { voters = [], canWin = false } = candidates[node] ?? {};
  if (voters.length === 0)
    return candidates.length === 1 ? 'It needs only its own vote.' : 'It can get only its own vote.';
  if (voters.length === candidates.length - 1)
    return `It can get ${voters.length === 1 ? 'both' : `all ${spellNumber(candidates.length)}`} votes.`;
  const names = [...voters.map((voter) => nameNode(labels, voter)), 'its own'];
  return `It can get ${canWin ? '' : 'only '}the votes of ${formatList(names)}.`;
}

/** Says which entries are safe, and who could overwrite the others. */
export function describeSafeEntries(
  { candidates, safe, conflicting, threat }: Outlook,
  labels: LogLabels,
): string {
  if (safe.length === 0 && threat === undefined) return 'There are no entries to apply.';
  const winners = [...candidates.keys()].filter((node) => candidates[node]?.canWin);
  const winner = formatList(
    winners.map((node) => nameNode(labels, node)),
    'or',
  );
  return [
    `In a cluster of ${spellNumber(candidates.length)}, ${describeSafeIndexes(safe.length, threat !== undefined, labels)}.`,
    threat
      ? describeThreat(threat, labels.firstIndex + safe.length, labels)
      : `Every future leader has ${safe.length === 1 ? 'that entry' : 'those entries'}.`,
    conflicting.length > 0 &&
      `The conflicting entries of ${nameNodes(labels, conflicting)} are not safe: ${threat ? 'any winner' : winner} would overwrite them.`,
  ]
    .filter(Boolean)
    .join(' ');
}

export function describeAssumptions({ candidates: { length } }: Outlook): string {
  return [
    `A winner needs ${spellNumber(getQuorumSize(length, MAJORITY))} of ${spellCount(length, 'vote')}.`,
    // Hardly any question is about a cluster of one or two.
    length < 3 && 'If the cluster has more nodes, add their logs, because the answers can change.',
    'The answers assume that no leader is in office and no message is in flight.',
    'Safe means that no other entry can ever be committed at that index. It does not mean committed.',
  ]
    .filter(Boolean)
    .join(' ');
}

function describeSafeIndexes(count: number, hasMore: boolean, { firstIndex }: LogLabels): string {
  if (count === 0) return 'none of these entries is safe to apply';
  if (count === 1) return `${hasMore ? 'only index' : 'index'} ${firstIndex} is safe to apply`;
  return `indexes ${firstIndex} ${count === 2 ? 'and' : 'to'} ${firstIndex + count - 1} are safe to apply`;
}

function describeThreat(
  { leader, mustAppend, holders, earlier, parts }: Threat,
  index: number,
  labels: LogLabels,
): string {
  const name = nameNode(labels, leader);
  const harm = `overwrite index ${index} of ${nameNodes(labels, holders)}${mustAppend ? ' with a new entry' : ''}`;
  if (earlier.length === 0) return `${name} can win, and ${harm}.`;
  const deliveries = [...Map.groupBy(parts, ({ length }) => length)].map(
    ([length, alike]) =>
      `only up to index ${labels.firstIndex + length - 1} to ${nameNodes(
        labels,
        alike.map(({ node }) => node),
      )}`,
  );
  const sent = earlier.length === 1 ? `its log ${formatList(deliveries)}` : 'only parts of their logs';
  return `${name} cannot win now, but ${nameNodes(labels, earlier)} can win first, and send ${sent}. Then ${name} can win, and ${harm}.`;
}
