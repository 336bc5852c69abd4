/** Tells a run as a few numbered steps, in each of which one candidate, leader or proposer acts. */
import type { HarmStep } from '../../api/rule-answer.ts';
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import { formatList } from '../../text/words.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import type { Decision, DecisionOf, Value } from './decisions.ts';
import { describeLogEnd, type Difference } from './describe-difference.ts';

/** A decision, or the place at which the two rules first differ. */
type Item =
  | Decision
  | (Pick<Decision, 'owner' | 'node' | 'term' | 'atNs'> & Difference & { readonly kind: 'difference' });

/** The facts that earlier steps have stated. */
interface StatedFacts {
  /** The value that was first committed at each index, and the node that committed it. */
  readonly commits: Map<LogIndex, { readonly value: Value; readonly node: NodeId }>;
  /** The highest term that has a leader. */
  newestTerm: number;
}

export interface Story {
  readonly decisions: readonly Decision[];
  readonly difference: Difference | undefined;
  /** From this time on, progress is due, so attempts that fail are part of the story. */
  readonly stableNs: Nanoseconds;
}

/** A longer story keeps its marked step and its end. */
const STEPS_MAX = 9;
/** The decisions that share one sentence with a decision of each kind. */
const SAME_EFFECT: Partial<Record<Item['kind'], readonly Item['kind'][]>> = {
  propose: ['propose', 'store'],
  store: ['store'],
  commit: ['commit', 'acknowledge'],
  acknowledge: ['commit', 'acknowledge'],
};
/** A longer list of values is shortened. */
const VALUES_MAX = 4;

export function describeSteps(
  { decisions, difference, stableNs }: Story,
  words: ProtocolVocabulary,
): HarmStep[] {
  const items: Item[] = [...decisions];
  if (difference !== undefined) {
    const { owner, node, term, atNs } = difference.decision;
    // The sentences about the difference already describe a vote or a rejection.
    const replaced = decisions[difference.at];
    const isDescribed = replaced?.node === node && (replaced.kind === 'vote' || replaced.kind === 'reject');
    items.splice(difference.at, isDescribed ? 1 : 0, {
      ...difference,
      kind: 'difference',
      owner,
      node,
      term,
      atNs,
    });
  }
  const stated: StatedFacts = { commits: new Map(), newestTerm: 0 };
  const steps = groupByOwner(items.filter((item) => isNeeded(item, items, stableNs))).flatMap(
    (group) => new StepWriter(group, words, stated).write() ?? [],
  );
  const isKept = (step: HarmStep, at: number): boolean =>
    step.difference !== undefined || at > steps.length - STEPS_MAX;
  return steps.length <= STEPS_MAX ? steps : steps.filter(isKept);
}

/** A successful election is described only by its result. Failed attempts matter only while progress is due. */
function isNeeded(item: Item, all: readonly Item[], stableNs: Nanoseconds): boolean {
  if (item.kind !== 'campaign' && item.kind !== 'vote' && item.kind !== 'reject') return true;
  if (item.atNs < stableNs) return false;
  const isSameAttempt = (other: Item): boolean => other.owner === item.owner && other.term === item.term;
  // Such a failure only teaches the node the current term.
  const isOutdated = (other: Item): boolean => 'promised' in other && other.promised > other.term;
  if (item.kind === 'reject')
    return (
      !isOutdated(item) &&
      !all.some((other) => isSameAttempt(other) && other.kind === 'store' && other.node === item.node)
    );
  const attempt = all.filter(isSameAttempt);
  if (item.kind === 'campaign')
    return !attempt.some((other) => other.kind === 'win' || other.kind === 'difference' || isOutdated(other));
  return !attempt.some((other) => other.kind === 'win' || isOutdated(other));
}

function groupByOwner(items: readonly Item[]): Item[][] {
  const groups: Item[][] = [];
  for (const item of items) {
    const group = groups.at(-1);
    if (group !== undefined && continuesStep(group, item)) group.push(item);
    else groups.push([item]);
  }
  return groups;
}

function continuesStep(group: readonly Item[], item: Item): boolean {
  // A crash or a restart belongs to the step that follows it.
  const isAside = ({ kind }: Item): boolean => kind === 'down' || kind === 'restart';
  const last = group.at(-1);
  if (last === undefined || isAside(last)) return true;
  if (isAside(item) || item.kind === 'difference' || last.owner !== item.owner) return false;
  // The marked step has only the difference and its direct effect.
  if (last.kind !== 'difference' && group.some(({ kind }) => kind === 'difference'))
    return SAME_EFFECT[last.kind]?.includes(item.kind) === true;
  return item.term <= last.term || !group.some(({ kind }) => kind === 'win');
}

function nameValues(values: readonly Value[]): string {
  const names = values.map(({ name }) => name);
  return formatList(
    names.length > VALUES_MAX ? [`${names.length - 1} earlier values`, ...names.slice(-1)] : names,
  );
}

class StepWriter {
  readonly #all: readonly Item[];
  /** The items that no sentence describes yet. */
  readonly #items: Item[];
  readonly #words: ProtocolVocabulary;
  readonly #stated: StatedFacts;
  readonly #sentences: string[] = [];
  #subject: string | undefined;

  constructor(items: readonly Item[], words: ProtocolVocabulary, stated: StatedFacts) {
    this.#all = items;
    this.#items = [...items];
    this.#words = words;
    this.#stated = stated;
  }

  /** Returns undefined if nothing happens that the story needs. */
  write(): HarmStep | undefined {
    for (let item = this.#items.shift(); item !== undefined; item = this.#items.shift()) this.#describe(item);
    const last = this.#all.at(-1);
    if (last === undefined || this.#sentences.length === 0) return undefined;
    const difference = this.#all.find((item) => item.kind === 'difference')?.verdicts;
    return {
      title: last.term === 0 ? last.owner : `${last.owner} in ${this.#words.named(last.term)}`,
      text: this.#sentences.join(' '),
      ...(difference !== undefined && { difference }),
      endNs: last.atNs,
      nodes: [...new Set(this.#all.flatMap(({ owner, node }) => [owner, node]))].sort(),
    };
  }

  #say(subject: string, predicate: string): void {
    this.#sentences.push(
      `${subject === this.#subject && !subject.includes(' ') ? 'It' : subject} ${predicate}.`,
    );
    this.#subject = subject;
  }

  /** Removes and returns the matching items, so that one sentence can describe them all. */
  #take<Kind extends Decision['kind']>(
    kind: Kind,
    matches: (item: DecisionOf<Kind>) => boolean,
  ): DecisionOf<Kind>[] {
    const taken = this.#items.filter((item): item is DecisionOf<Kind> => item.kind === kind).filter(matches);
    for (const item of taken) this.#items.splice(this.#items.indexOf(item), 1);
    return taken;
  }

  #describe(item: Item): void {
    const { node, owner, term } = item;
    const { promised, named } = this.#words;
    switch (item.kind) {
      case 'difference':
        this.#sentences.push(...(item.situation === '' ? [] : [item.situation]), item.verdicts);
        this.#subject = undefined;
        return;
      case 'campaign':
        return this.#say(node, promised ? `prepares ${named(term)}` : `starts an election in ${named(term)}`);
      case 'vote':
        return this.#describeVote(item);
      case 'win':
        return this.#describeWin(item);
      case 'propose':
      case 'store':
        return this.#describeValues(item);
      case 'commit':
        return this.#describeCommit(item);
      case 'reject':
        this.#take('reject', (other) => other.node === node);
        return this.#say(node, `rejects the ${promised ? 'Accept' : 'entries'} of ${owner}: ${item.reason}`);
      case 'acknowledge':
        return this.#say(node, `acknowledges ${nameValues(item.values)}`);
      case 'read':
        return this.#say(node, `answers a read with ${item.result}`);
      case 'restart':
        return this.#say(node, 'restarts');
      case 'down':
        return this.#say(node, item.error === undefined ? 'crashes' : 'stops on an assertion');
    }
  }

  #describeVote({ node, owner, isGranted, reason, comparesLogs, log, candidate }: DecisionOf<'vote'>): void {
    const why = comparesLogs
      ? `the log of ${node} ${describeLogEnd(log)}, and that of ${owner} ${describeLogEnd(candidate)}`
      : reason;
    this.#say(
      node,
      isGranted ? `gives ${owner} its ${this.#words.vote}` : `refuses its ${this.#words.vote}: ${why}`,
    );
  }

  #describeWin({ node, term, voters }: DecisionOf<'win'>): void {
    const { named, isLed, vote, votes } = this.#words;
    this.#stated.newestTerm = Math.max(this.#stated.newestTerm, term);
    const others = voters.slice(1).map((voter) => voter.node);
    const support =
      others.length === 0
        ? `only its own ${vote}`
        : `the ${others.length === 1 ? vote : votes} of ${formatList(others.sort())}`;
    const isCounted = this.#all.some(
      (item) => item.kind === 'difference' && item.decision.kind === 'win' && item.term === term,
    );
    if (isLed) this.#say(node, `becomes the leader of ${named(term)}${isCounted ? '' : ` with ${support}`}`);
    else if (!isCounted) this.#say(node, `prepares ${named(term)} and gets ${support}`);
  }

  #describeValues(first: DecisionOf<'propose' | 'store'>): void {
    const { kind, node, owner, term } = first;
    const own = [first, ...this.#take(kind, (item) => item.node === node && item.term === term)];
    const values = own.flatMap((item) => item.values);
    // The same sentence names the other nodes that store exactly these values.
    const listStored = (other: NodeId): string =>
      this.#items
        .flatMap((item) =>
          item.kind === 'store' && item.node === other ? item.values.map(({ index }) => index) : [],
        )
        .join();
    const copies = this.#take(
      'store',
      (item) => item.term === term && listStored(item.node) === values.map(({ index }) => index).join(),
    );
    const holders = [...new Set([node, ...copies.map((item) => item.node)])];
    const replacers = [...own, ...copies].filter((item) => item.replaced.length > 0);
    const replaced = [...new Set(replacers.flatMap((item) => item.replaced.map(({ name }) => name)))];
    const nodes = [...new Set(replacers.map((item) => item.node))];
    const instead =
      replaced.length === 0
        ? ''
        : `, in place of ${formatList(replaced)}${nodes.length < holders.length ? ` on ${formatList(nodes)}` : ''}`;
    const isDeposed = kind === 'propose' && this.#words.isLed && this.#stated.newestTerm > term;
    if (isDeposed) this.#say(owner, `still believes that it leads ${this.#words.named(term)}`);
    const [names, where, isAlone] = [nameValues(values), formatList(holders.sort()), holders.length === 1];
    if (this.#words.promised && kind === 'store')
      this.#say(where, `accept${isAlone ? 's' : ''} ${names} in ${this.#words.named(term)}${instead}`);
    else if (this.#words.promised)
      this.#say(
        owner,
        `proposes ${names}, which ${isAlone ? `so far only ${where} accepts` : `${where} accept`}${instead}`,
      );
    else if (kind === 'store') this.#say(owner, `copies ${names} to ${where}${instead}`);
    else this.#say(owner, `stores ${names} ${isAlone ? 'in its own log' : `on ${where}`}${instead}`);
  }

  #describeCommit(first: DecisionOf<'commit'>): void {
    const { node } = first;
    const all = [first, ...this.#take('commit', (item) => item.node === node)].flatMap((item) => item.values);
    const clashes = ({ index, term }: Value): boolean =>
      (this.#stated.commits.get(index)?.value.term ?? term) !== term;
    // That a node learns what is already committed is routine.
    const values = all.filter((value) => clashes(value) || !this.#stated.commits.has(value.index));
    const acknowledged = this.#take('acknowledge', (item) => item.node === node).flatMap(
      (item) => item.values,
    );
    const [start] = values;
    if (start === undefined) return;
    const { entry, promised, committed } = this.#words;
    const isOne = values.length === 1;
    const nameAt = (index: LogIndex): string => `${promised ? 'for' : 'as'} ${entry} ${index}`;
    const action = promised
      ? `learns that ${nameValues(values)} ${isOne ? 'is' : 'are'} chosen`
      : `commits ${nameValues(values)}`;
    const answered =
      acknowledged.length === values.length ? (isOne ? 'it' : 'them') : nameValues(acknowledged);
    this.#say(
      node,
      `${action}${isOne ? ` ${nameAt(start.index)}` : ''}${acknowledged.length === 0 ? '' : `, and acknowledges ${answered}`}`,
    );
    const rival = this.#stated.commits.get(values.find(clashes)?.index ?? 0);
    if (rival !== undefined)
      this.#say(
        `But ${rival.value.name}`,
        `is already ${committed} ${isOne ? 'there' : nameAt(rival.value.index)} on ${rival.node}`,
      );
    for (const value of values)
      if (!this.#stated.commits.has(value.index)) this.#stated.commits.set(value.index, { value, node });
  }
}
