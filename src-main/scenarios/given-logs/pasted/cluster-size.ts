/** Finds the nodes that the remarks add to those with a line. Their number decides what a majority is. */
import { spellCount, spellNumber } from '../../../text/words.ts';
import { getQuorumSize, MAJORITY } from '../../../trace/model/quorums.ts';
import { PasteError, quoteWhole } from './lines.ts';
import { continueNames } from './mentioned-names.ts';
import type { Fact } from './remarks.ts';
import { parseCount } from './words.ts';

/** A fact whose nodes are positions. */
export interface PlacedFact extends Fact {
  readonly nodes: readonly number[];
}

interface ClusterKind {
  /** What a node is called, and the start of a name for one that has none. */
  readonly noun: string;
  readonly prefix: string;
  readonly sizeMax: number;
}

/** Refuses a fact that was read, but cannot be used. `reason` continues the sentence after the quotation. */
export function refuseFact({ source }: Fact, reason: string): never {
  throw new PasteError(source.number, `${quoteWhole(source.text)} ${reason}`);
}

/** Refuses a fact that follows a question and varies an earlier one, because the two may be about different situations. */
export function checkParts(facts: readonly Fact[]): void {
  const identify = ({ value, nodes }: Fact): string => `${parseCount(value) || value} ${nodes.join()}`;
  for (const fact of facts)
    if (
      facts.some(
        (one) =>
          one.kind === fact.kind &&
          (one.part ?? Infinity) < (fact.part ?? 0) &&
          identify(one) !== identify(fact),
      )
    )
      refuseFact(fact, 'may start another part of the question. Paste one part at a time.');
}

/** Returns the names of all nodes, and the facts that are not about the size, with each node as a position. */
export function completeCluster(
  listed: readonly string[],
  facts: readonly Fact[],
  { noun, prefix, sizeMax }: ClusterKind,
): { names: string[]; facts: PlacedFact[] } {
  const listUnlisted = (some: readonly Fact[]): string[] =>
    some.flatMap(({ nodes }) => nodes.filter((node) => typeof node === 'string'));
  const named = [...listed, ...new Set(listUnlisted(facts.filter(({ kind }) => kind !== 'mention')))];
  const sizes = facts.filter(({ kind }) => kind === 'size');
  checkParts(sizes);
  const size = Math.max(named.length, ...sizes.map(({ value }) => parseCount(value)));
  const cause = sizes.find(({ value }) => parseCount(value) === size);
  const tooMany = size > sizeMax && (cause ?? facts.find((fact) => listUnlisted([fact]).length > 0));
  if (tooMany) refuseFact(tooMany, `needs ${spellCount(size, noun)}, but the limit is ${sizeMax}.`);
  // A second number can only count the nodes that are shown.
  const other = sizes.find(({ value }) => !cause || ![size, listed.length].includes(parseCount(value)));
  if (other) refuseFact(other, `does not fit the ${spellCount(size, noun)} of this question.`);
  const names = [...named, ...continueNames(named, size - named.length, prefix)];
  const majority = getQuorumSize(size, MAJORITY);
  for (const fact of facts) {
    const stranger = listUnlisted([fact]).find((name) => !names.includes(name));
    if (stranger) refuseFact(fact, `mentions ${stranger}, which has no line. Add one, or “${stranger}: ?”.`);
    if (fact.kind === 'quorum' && parseCount(fact.value) !== majority)
      refuseFact(
        fact,
        `cannot be used, because the lab's quorum is a majority: ${spellNumber(majority)} of ${spellNumber(size)}.`,
      );
    if (fact.kind === 'member' && ![size, listed.length].includes(fact.nodes.length))
      refuseFact(fact, `names only some of the ${noun}s, and what it says about them was not understood.`);
  }
  return {
    names,
    facts: facts
      .filter(({ kind }) => !['size', 'quorum', 'member', 'mention'].includes(kind))
      .map((fact) => ({
        ...fact,
        nodes: fact.nodes.map((node) => (typeof node === 'string' ? names.indexOf(node) : node)),
      })),
  };
}
