/** Names the writes that did not end as their clients hoped or believe, and the stale reads. */
import type { NodeId } from '../../consensus/replica.ts';
import { formatList, pluralize, uncapitalize } from '../../text/words.ts';
import type { StaleRead, WriteFate } from '../../trace/model/fates/write-fate.ts';
import { getResultsStartNs } from '../../trace/model/given-logs-start.ts';
import type { ProtocolVocabulary } from '../../trace/model/protocols/protocol-vocabulary.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import { formatQuorumCount } from '../../trace/model/quorums.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import { formatValue, formatWrite } from '../../trace/wording/format-write.ts';
import { areAllWritesListed, type RunFates } from './load-run-fates.ts';

/** Writes of one kind share a sentence. The gravest kind is first. */
const KINDS = [
  'acknowledged-lost',
  'committed-lost',
  'removed-from-quorum',
  'removed',
  'unstored',
  'unacknowledged',
  'unacknowledged-without-effect',
  'pending',
  'pending-in-memory',
] as const;
type Kind = (typeof KINDS)[number];

const NAMED_WRITES_MAX = 3;
const NAMED_NODES_MAX = 3;

/** Returns the sentences for the opening of a summary, gravest first and without full stops. */
export function describeRunFates(fates: RunFates, info: TraceInfo): string[] {
  const sentences = (areAllWritesListed(fates) ? describeNotableCalls : countNotableCalls)(fates, info);
  const range = info.groups?.selected;
  if (range === undefined) return sentences;
  return sentences.map((text) => `In range ${range}, ${uncapitalize(text)}`);
}

/** Lost writes are named but never counted, because the checks give that number. */
function describeNotableCalls(fates: RunFates, info: TraceInfo): string[] {
  // The writes that build given logs are not results of the run.
  const startNs = getResultsStartNs(info.givenLogs);
  const select = (...wanted: WriteFate['fate'][]): WriteFate[] =>
    fates.writes.filter(({ fate, invokedNs }) => wanted.includes(fate) && invokedNs >= startNs);
  return [
    ...describeNotableWrites(select('lost'), fates, info),
    ...describeStaleReads(fates.staleReads, info),
    ...describeNotableWrites(select('removed', 'not-stored', 'committed'), fates, info),
  ];
}

/** Under a workload, the writes get one count. Only steps and the console have listed reads. */
function countNotableCalls({ totals, staleReads }: RunFates, info: TraceInfo): string[] {
  const stale = describeStaleReads(staleReads, info);
  // The numbers of a live run would be out of date at once.
  if (totals === null || info.status === 'recording') return stale;
  const { committed } = getVocabulary(info.protocol, info.coverage);
  const { counts, unacknowledged } = totals;
  const count = (n: number): string =>
    `${counts.unknown > 0 ? 'at least ' : ''}${pluralize(n, 'write was', 'writes were')}`;
  const clauses = [
    counts.removed > 0 && `${count(counts.removed)} stored and then removed without being ${committed}`,
    unacknowledged > 0 &&
      `${count(unacknowledged)} ${committed} without ${unacknowledged === 1 ? 'its client' : 'their clients'} knowing`,
  ].filter(Boolean);
  return clauses.length === 0 ? stale : [...stale, clauses.join('; ').replace(/^at/, 'At')];
}

/**
 * Returns one sentence, without a full stop, for each kind of notable write among `writes`.
 *
 * @param qualifier Follows the names of the writes, such as ` to the old leader n1`.
 */
export function describeNotableWrites(
  writes: readonly WriteFate[],
  fates: RunFates,
  info: TraceInfo,
  qualifier = '',
): string[] {
  const byKind = Map.groupBy(writes, (write) => classify(write, fates));
  return KINDS.flatMap((kind) => {
    const alike = byKind.get(kind);
    return alike ? `${nameWrites(alike, qualifier)} ${describeKind(kind, alike, fates, info)}` : [];
  });
}

function classify(write: WriteFate, { isFinal }: RunFates): Kind | undefined {
  const { fate, outcome } = write;
  if (fate === 'lost') return outcome === 'ok' ? 'acknowledged-lost' : 'committed-lost';
  if (fate === 'removed') return write.mostVoters?.isQuorum ? 'removed-from-quorum' : 'removed';
  if (fate === 'not-stored') return write.entry === null ? undefined : 'unstored';
  if (fate === 'pending')
    return selectStored(write, write.nodes).length > 0 ? 'pending' : 'pending-in-memory';
  const isUnaware =
    outcome === 'unknown' ||
    (outcome === 'open' && isFinal) ||
    (outcome === 'fail' && write.tookEffect === true);
  if (fate !== 'committed' || !isUnaware) return undefined;
  return write.tookEffect === false ? 'unacknowledged-without-effect' : 'unacknowledged';
}

function nameWrites(writes: readonly WriteFate[], qualifier: string): string {
  const names = [...new Set(writes.map((write) => formatWrite(write, 'prose')))].slice(0, NAMED_WRITES_MAX);
  const isConditional = writes.every(({ call }) => call === 'cas');
  const noun = writes.some(({ call }) => call === 'delete')
    ? 'operation'
    : isConditional
      ? 'compare-and-set'
      : 'write';
  if (names.length === writes.length)
    return `The ${noun}${writes.length === 1 ? '' : 's'} ${formatList(names)}${qualifier}`;
  const count = writes[0]?.fate === 'lost' ? `Several ${noun}s` : pluralize(writes.length, noun);
  return `${count}${qualifier}, including ${formatList(names)},`;
}

/** Returns the predicate of a sentence. Only that of a single write has details. */
function describeKind(kind: Kind, writes: readonly WriteFate[], fates: RunFates, info: TraceInfo): string {
  const words = getVocabulary(info.protocol, info.coverage);
  const { committed } = words;
  const only = writes.length === 1 ? writes[0] : undefined;
  const was = only ? 'was' : 'were';
  const never = fates.isFinal ? 'never' : 'not';
  const learned = fates.isFinal ? 'never learned' : `${only ? 'has' : 'have'} not learned`;
  const clients = `${only ? 'its client' : 'their clients'} ${learned} the outcome`;
  const rival = only && nameRival(only, fates, words);
  switch (kind) {
    case 'acknowledged-lost':
    case 'committed-lost': {
      const promised = `${was} ${kind === 'acknowledged-lost' ? 'acknowledged' : committed}`;
      // The checks do not count a write as lost while the other nodes still have it.
      if (!writes.every(({ replacedBy }) => replacedBy?.isCommitted)) return `${promised} and then lost`;
      return `${promised}, but ${only ? rival : `other ${words.values}`} ${was} ${committed} in ${only ? 'its' : 'their'} place`;
    }
    case 'removed-from-quorum':
    case 'removed': {
      const where = kind === 'removed' ? formatDisks(only) : formatQuorum(writes, info);
      return `${was} stored${where} but ${never} ${committed}, and ${rival ? `${rival} replaced it` : `${was} removed`}`;
    }
    case 'unstored':
      return `${was} ${words.appended} in memory${formatHolders(only?.removedFrom)} but ${was} dropped before ${only ? 'it' : 'they'} reached a disk`;
    case 'unacknowledged':
      if (only?.outcome === 'fail') return `was ${committed}, but was reported to its client as failed`;
      return `${was} ${committed}, but ${clients}`;
    case 'unacknowledged-without-effect':
      return `${was} ${committed} but changed nothing, and ${clients}`;
    case 'pending':
    case 'pending-in-memory': {
      const stored =
        kind === 'pending'
          ? `${was} stored${formatHolders(only && selectStored(only, only.nodes))}`
          : `${was} ${words.appended} in memory${formatHolders(only?.nodes)}`;
      if (rival && only.replacedBy?.isCommitted)
        return `${stored}, but ${rival} was ${committed} in its place`;
      return `${stored} but not ${committed} ${fates.isFinal ? 'by the end of the run' : 'so far'}`;
    }
  }
}

function selectStored({ storedOn }: WriteFate, nodes: readonly NodeId[]): NodeId[] {
  return nodes.filter((node) => storedOn.includes(node));
}

/** Names the nodes that stored a write. If some of them had no vote, it adds the count of the voters. */
function formatDisks(write: WriteFate | undefined): string {
  if (!write?.mostVoters) return '';
  const { storedOn, mostVoters } = write;
  const nodes = formatHolders(storedOn);
  if (storedOn.every((node) => mostVoters.sets.every(({ voters }) => voters.includes(node)))) return nodes;
  const count = formatQuorumCount(mostVoters, 'voters');
  return nodes === '' ? ` on ${count}` : `${nodes} (${count})`;
}

/** Returns a phrase such as ` on a majority (3 of 5 nodes)`. Only that of a single write has the count. */
function formatQuorum(writes: readonly WriteFate[], { nodes }: TraceInfo): string {
  const counts = writes.flatMap(({ mostVoters }) => mostVoters ?? []);
  const name = counts.every((count) => count.name === 'majority') ? 'majority' : 'quorum';
  const isEveryNode = counts.every(({ sets }) => sets.every(({ voters }) => voters.length === nodes.length));
  const noun = isEveryNode ? 'nodes' : 'voters';
  const [only, second] = counts;
  return ` on a ${name} ${only && !second ? `(${formatQuorumCount(only, noun)})` : `of the ${noun}`}`;
}

function formatHolders(nodes: readonly string[] = []): string {
  return nodes.length === 0 || nodes.length > NAMED_NODES_MAX
    ? ''
    : ` on ${formatList(nodes.toSorted(compareNodeIds))}`;
}

/** Names the entry that took the index of a write. */
function nameRival(
  { replacedBy, entry }: WriteFate,
  fates: RunFates,
  words: ProtocolVocabulary,
): string | undefined {
  if (replacedBy === null) return undefined;
  if (replacedBy.label === entry?.label) return 'another write of the same value';
  const { operation, createdBy, label } = replacedBy;
  const write = fates.writes.find((one) => one.operation === operation);
  if (write) return formatWrite(write, 'prose');
  const what =
    label === 'no-op' ? 'no-op' : label?.startsWith('get ') ? `${words.value} for a read` : words.value;
  return createdBy === null ? `another ${words.value}` : `${createdBy}’s ${what}`;
}

function describeStaleReads([first, ...others]: readonly StaleRead[], info: TraceInfo): string[] {
  if (first === undefined) return [];
  const { node, result, missed } = first;
  const { committed } = getVocabulary(info.protocol, info.coverage);
  const which = others.length === 0 ? 'A stale read' : `The first of ${others.length + 1} stale reads`;
  const answer = result === null ? 'found no value' : `returned ${formatValue(result)}`;
  return [
    `${which} ${answer}${node === null ? '' : ` on ${node}`} after ${formatWrite(missed, 'prose')} had been ${committed}`,
  ];
}
