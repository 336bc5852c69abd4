/**
 * Parses link selectors: `all`, `from leader`, `to n2`, `of n3` (both directions), `between n1 and n2`,
 * `n1>n2`.
 */
import { z } from 'zod';
import type { NodeId } from '../../consensus/replica.ts';
import { listAllLinks, listLinksBetween } from '../../trace/model/faults/links.ts';
import type { LinkName } from '../../trace/model/faults/fault.ts';
import { NODE_NAME_SOURCE } from '../../trace/model/node-names.ts';
import { COUNTED_FOLLOWERS_SOURCE, type NodeTarget } from './names.ts';
import { correctPhrase, listWords, reportFlaw } from '../problems/flaw.ts';

/**
 * Selects the directed links from `from` to `to`. An absent end matches every node, and `both` adds the
 * reverse direction.
 */
export interface LinkSelector {
  readonly from?: NodeTarget;
  readonly to?: NodeTarget;
  readonly both: boolean;
}

const NODE = String.raw`(leader|followers?|${COUNTED_FOLLOWERS_SOURCE}|${NODE_NAME_SOURCE}|\$[a-z][a-z0-9-]*)`;
const PHRASES: readonly [RegExp, (ends: readonly string[]) => LinkSelector][] = [
  [/^all$/, () => ({ both: false })],
  [new RegExp(`^from ${NODE}$`), ([from = '']) => ({ from, both: false })],
  [new RegExp(`^to ${NODE}$`), ([to = '']) => ({ to, both: false })],
  [new RegExp(`^of ${NODE}$`), ([from = '']) => ({ from, both: true })],
  [new RegExp(`^between ${NODE} and ${NODE}$`), ([from = '', to = '']) => ({ from, to, both: true })],
  [new RegExp(`^${NODE} ?> ?${NODE}$`), ([from = '', to = '']) => ({ from, to, both: false })],
];

const WORDS = listWords(['follower', ...PHRASES.map(([pattern]) => pattern.source)]);
const EXAMPLES = 'all, from leader, to n2, of n3, between n1 and n2, or n1>n2';
const EXPECTED_LINKS = `expected links such as ${EXAMPLES}`;

export const linkSelectorInputSchema = z.string(EXPECTED_LINKS);

export const linkSelectorSchema = z
  .union(
    [
      linkSelectorInputSchema,
      z.array(linkSelectorInputSchema).min(1, 'at least one link is required').max(72),
    ],
    {
      error: EXPECTED_LINKS,
    },
  )
  .transform((given, context): LinkSelector[] =>
    [given].flat().flatMap((text, at) => {
      const choice = readLinks(text);
      if (typeof choice !== 'string') return [choice];
      const correction = correctPhrase(text, WORDS, (other) => typeof readLinks(other) !== 'string');
      reportFlaw(context, {
        ...correction,
        path: Array.isArray(given) ? [at] : [],
        message: choice,
        details: `Examples: ${EXAMPLES}.`,
      });
      return [];
    }),
  );

/** Returns the node references in the selectors. */
export function listLinkEnds(choices: readonly LinkSelector[]): NodeTarget[] {
  return choices.flatMap(({ from, to }) => [from, to].filter((end) => end !== undefined));
}

/** Parses a link selector. Returns an error message if it is invalid. */
function readLinks(text: string): LinkSelector | string {
  for (const [pattern, choice] of PHRASES) {
    const match = pattern.exec(text.trim());
    if (match === null) continue;
    const chosen = choice(match.slice(1));
    const isLoop = chosen.from !== undefined && chosen.from === chosen.to;
    return isLoop ? 'a link must connect two different nodes' : chosen;
  }
  return `"${text}" is not a valid link selector`;
}

/**
 * Returns the selected links without duplicates. `resolve` maps a target to nodes; a target that matches no
 * node selects no links.
 */
export function resolveLinks(
  choices: readonly LinkSelector[],
  nodes: readonly NodeId[],
  resolve: (target: NodeTarget) => readonly NodeId[],
): LinkName[] {
  const found = new Set<LinkName>();
  for (const { from, to, both } of choices) {
    if (from === undefined && to === undefined) for (const link of listAllLinks(nodes)) found.add(link);
    const senders = from === undefined ? nodes : resolve(from);
    const receivers = to === undefined ? nodes : resolve(to);
    for (const link of listLinksBetween(senders, receivers)) found.add(link);
    if (both) for (const link of listLinksBetween(receivers, senders)) found.add(link);
  }
  return [...found];
}
