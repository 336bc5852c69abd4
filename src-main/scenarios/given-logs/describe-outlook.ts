/** Puts into words who can win the next election, and which entries are safe to apply. */
import { formatList, spellNumber } from '../../text/words.ts';
import type { Outlook, Threat } from './find-outlook.ts';
import { nameNode, nameNodes, type LogLabels } from './given-logs.ts';
import type { Candidacy, LogsQuestion } from './given-nodes.ts';

/** Names the votes that a node can get. */
export function describeVoters(
  { voters, unknown, canWin }: Candidacy,
  node: number,
  question: LogsQuestion,
): string {
  const { nodes } = question;
  if (nodes[node]?.isDown) return 'It is down.';
  if (nodes[node]?.last === undefined) return 'Its log is unknown.';
  const names = [...voters.map((voter) => nameNode(question, voter)), 'its own'];
  const votes = voters.length === 0 ? 'its own vote' : `the votes of ${formatList(names)}`;
  if (unknown.length > 0 && canWin !== true)
    return `It can get ${votes}, and perhaps ${unknown.length === 1 ? 'that' : 'those'} of ${nameNodes(question, unknown)}.`;
  if (nodes.length === 1) return 'It needs only its own vote.';
  if (voters.length === nodes.length - 1)
    return `It can get ${voters.length === 1 ? 'both' : `all ${spellNumber(nodes.length)}`} votes.`;
  return `It can get ${canWin ? '' : 'only '}${votes}.`;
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
