/** Narrates what was stored, committed and removed. Every statement about a write comes from its fate. */
import { formatList, formatWrite, hasBallots, pluralize } from '../../api/index.ts';
import type { ClusterState, Nanoseconds, WriteFate } from '../../api/index.ts';
import { spellCount, spellNumber } from '../../text/words.ts';
import { formatNodes, loadEvents, TOGETHER_NS, type Happening, type NarrationSource } from './happening.ts';

const NAMED_WRITES_MAX = 2;

export async function loadWriteHappenings(source: NarrationSource): Promise<Happening[]> {
  const happenings = [findStored(source), await loadCommitted(source), await loadRemoved(source)];
  return happenings.filter((happening) => happening !== null);
}

/** Returns `lamp=red`, `a=1 and b=2` or `three writes`. */
export function formatWrites(writes: readonly WriteFate[]): string {
  const labels = writes.map((write) => formatWrite(write, 'label'));
  const isNamed = labels.length <= NAMED_WRITES_MAX && new Set(labels).size === labels.length;
  return isNamed ? formatList(labels) : spellCount(writes.length, 'write');
}

/** Returns a phrase such as `three of five nodes`. */
export function formatShare(count: number, { nodes }: ClusterState): string {
  const all = spellCount(nodes.length, 'node');
  if (count !== nodes.length) return `${spellNumber(count)} of ${all}`;
  return count === 1 ? 'the only node' : count === 2 ? 'both nodes' : `all ${all}`;
}

function findLatest(
  writes: readonly WriteFate[],
  time: 'storedNs' | 'committedNs' | 'removedNs',
): { write: WriteFate; atNs: Nanoseconds } | undefined {
  const timed = writes.flatMap((write) => (write[time] === null ? [] : { write, atNs: write[time] }));
  return timed.sort((a, b) => a.atNs - b.atNs).at(-1);
}

function findStored({ writes, words, state, info }: NarrationSource): Happening | null {
  const latest = findLatest(
    writes.filter(({ fate }) => fate === 'pending'),
    'storedNs',
  );
  const entry = latest?.write.entry;
  // In basic Paxos, the ballot says the same.
  if (!latest || !entry?.createdBy || !words.isLed) return null;
  const { write, atNs } = latest;
  const label = formatWrite(write, 'label');
  const share = formatShare(write.mostNodes, state);
  const text = !hasBallots(info.protocol)
    ? `${entry.createdBy} received ${label} and stored it on ${share}.`
    : `${entry.createdBy} proposed ${label} for slot ${entry.index}, and ${share} accepted it.`;
  return { topic: 'stored', subject: write.operation, atNs, text, brief: '', openSinceNs: atNs };
}

async function loadCommitted(source: NarrationSource): Promise<Happening | null> {
  const { writes, state, info } = source;
  const latest = findLatest(
    writes.filter(({ fate }) => fate === 'committed'),
    'committedNs',
  );
  const entry = latest?.write.entry;
  if (!latest || !entry) return null;
  const { write, atNs } = latest;
  const label = formatWrite(write, 'label');
  const share = formatShare(write.mostNodes, state);
  const end = write.tookEffect === false ? ', but it changed nothing.' : '.';
  const happening = { topic: 'committed', subject: write.operation, atNs } as const;
  if (hasBallots(info.protocol)) {
    const chosen = `${entry.createdBy === null ? '' : `${entry.createdBy}'s value `}${label} was chosen for slot ${entry.index}`;
    return { ...happening, text: `${chosen}, and stored on ${share}${end}`, brief: `${chosen}${end}` };
  }
  // A later leader than the entry's creator may have committed it.
  const commits = await loadEvents(source, { kinds: ['commit'] }, atNs, atNs);
  const leader = commits.find(({ from, to }) => from < entry.index && entry.index <= to)?.source;
  const together = writes.filter(({ fate, committedNs }) => fate === 'committed' && committedNs === atNs);
  const labels = together.every(
    ({ tookEffect, mostNodes }) => tookEffect !== false && mostNodes === write.mostNodes,
  )
    ? formatWrites(together)
    : label;
  const committed = `${leader ?? 'The leader'} committed ${labels}`;
  return { ...happening, text: `${committed} on ${share}${end}`, brief: `${committed}${end}` };
}

async function loadRemoved(source: NarrationSource): Promise<Happening | null> {
  const gone = source.writes.filter(({ fate }) => fate === 'removed' || fate === 'lost');
  const latest = findLatest(gone, 'removedNs');
  const truncation = await loadTruncation(source);
  if (!latest || (truncation && truncation.atNs > latest.atNs)) return truncation;
  const { write, atNs } = latest;
  const alike = gone.filter(
    ({ fate, removedNs, removedFrom }) =>
      fate === write.fate &&
      atNs - (removedNs ?? 0) <= TOGETHER_NS &&
      formatNodes(removedFrom) === formatNodes(write.removedFrom),
  );
  return { topic: 'removed', subject: write.operation, atNs, text: describeGone(source, write, alike) };
}

function describeGone(
  { words, info }: NarrationSource,
  write: WriteFate,
  alike: readonly WriteFate[],
): string {
  const { fate, committedNs, removedFrom, replacedBy } = write;
  const labels = formatWrites(alike);
  const was = alike.length === 1 ? 'was' : 'were';
  if (fate === 'lost')
    return `The cluster lost ${labels}, which had been ${committedNs === null ? 'acknowledged' : words.committed}.`;
  const uncommitted = `${labels}, which ${was} not ${words.committed}`;
  const nodes = formatNodes(removedFrom);
  if (!hasBallots(info.protocol) || alike.length > 1 || !replacedBy?.label)
    return `${nodes} removed ${uncommitted}.`;
  const other = replacedBy.label === labels ? 'another write of the same value' : replacedBy.label;
  return `${nodes} replaced ${uncommitted}, with ${other}.`;
}

/** Covers the entries of a workload, and a write that other nodes still have. */
async function loadTruncation(source: NarrationSource): Promise<Happening | null> {
  const events = await loadEvents(source, { kinds: ['truncate'] });
  const latest = events.at(-1);
  if (latest === undefined) return null;
  const { first, last, atNs } = latest;
  const nodes = events.flatMap((one) =>
    one.first === first && one.last === last && atNs - one.atNs <= TOGETHER_NS ? one.source : [],
  );
  const named = source.writes.filter(
    ({ entry, removedFrom }) =>
      entry &&
      first <= entry.index &&
      entry.index <= last &&
      nodes.every((node) => removedFrom.includes(node)),
  );
  const what = named.length > 0 ? formatWrites(named) : pluralize(last - first + 1, 'entry', 'entries');
  const text = `${formatNodes(nodes)} removed ${what}, which conflicted with the leader's log.`;
  return { topic: 'removed', subject: atNs, atNs, text };
}
