/** Narrates what was stored, committed and removed. Every statement about a write comes from its fate. */
import { spellCount, formatList, pluralize } from '../../text/words.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import type { WriteFate } from '../../trace/model/fates/write-fate.ts';
import { hasBallots } from '../../trace/model/protocols/protocols.ts';
import { formatWrite } from '../../trace/wording/format-write.ts';
import { countCopies, formatShare, loadDecidingVoters } from './counts.ts';
import {
  formatNodes,
  loadEvents,
  quoteReason,
  TOGETHER_NS,
  type Happening,
  type NarrationSource,
} from './happening.ts';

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

function findLatest(
  writes: readonly WriteFate[],
  time: 'appendedNs' | 'committedNs' | 'removedNs',
): { write: WriteFate; atNs: Nanoseconds } | undefined {
  const timed = writes.flatMap((write) => (write[time] === null ? [] : { write, atNs: write[time] }));
  return timed.sort((a, b) => a.atNs - b.atNs).at(-1);
}

function findStored(source: NarrationSource): Happening | null {
  const { writes, words, info } = source;
  const latest = findLatest(
    writes.filter(({ fate }) => fate === 'pending'),
    'appendedNs',
  );
  const entry = latest?.write.entry;
  // In basic Paxos, the ballot says the same.
  if (!latest || !entry?.createdBy || !words.isLed) return null;
  const { write, atNs } = latest;
  const label = formatWrite(write, 'label');
  const count = countCopies(source, write);
  const share = formatShare(count, source);
  const isStored = write.storedNs !== null;
  const text = !hasBallots(info.protocol)
    ? `${entry.createdBy} received ${label} and ${isStored ? `stored it on ${share}` : 'appended it to its log'}.`
    : `${entry.createdBy} proposed ${label} for slot ${entry.index}${isStored ? `, and ${share} accepted it` : ''}.`;
  return {
    topic: 'stored',
    subject: write.operation,
    atNs,
    text,
    brief: '',
    counts: isStored ? [count] : [],
    openSinceNs: atNs,
  };
}

async function loadCommitted(source: NarrationSource): Promise<Happening | null> {
  const { writes, info } = source;
  const latest = findLatest(
    writes.filter(({ fate }) => fate === 'committed'),
    'committedNs',
  );
  const entry = latest?.write.entry;
  if (!latest || !entry) return null;
  const { write, atNs } = latest;
  const label = formatWrite(write, 'label');
  // A later leader than the entry's creator may have committed it.
  const commits = hasBallots(info.protocol)
    ? []
    : await loadEvents(source, { kinds: ['commit'] }, atNs, atNs);
  const commit = commits.find(({ from, to }) => from < entry.index && entry.index <= to);
  const voters = commit && (await loadDecidingVoters(source, commit));
  const count = countCopies(source, write, voters);
  const share = formatShare(count, source);
  const end = write.tookEffect === false ? ', but it changed nothing.' : '.';
  const happening = { topic: 'committed', subject: write.operation, atNs, counts: [count] } as const;
  if (hasBallots(info.protocol)) {
    const chosen = `${entry.createdBy === null ? '' : `${entry.createdBy}'s value `}${label} was chosen for slot ${entry.index}`;
    return { ...happening, text: `${chosen}, and stored on ${share}${end}`, brief: `${chosen}${end}` };
  }
  const together = writes.filter(({ fate, committedNs }) => fate === 'committed' && committedNs === atNs);
  const labels = together.every(
    (one) => one.tookEffect !== false && formatShare(countCopies(source, one, voters), source) === share,
  )
    ? formatWrites(together)
    : label;
  const committed = `${commit?.source ?? 'The leader'} committed ${labels}`;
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
  const { first, last, atNs, reason } = latest;
  const reasons = events
    .filter(
      (one) =>
        one.first === first && one.last === last && one.reason === reason && atNs - one.atNs <= TOGETHER_NS,
    )
    .map(quoteReason);
  const nodes = reasons.map(({ node }) => node);
  const named = source.writes.filter(
    ({ entry, removedFrom }) =>
      entry &&
      first <= entry.index &&
      entry.index <= last &&
      nodes.every((node) => removedFrom.includes(node)),
  );
  const what = named.length > 0 ? formatWrites(named) : pluralize(last - first + 1, 'entry', 'entries');
  const text = `${formatNodes(nodes)} removed ${what}: ${reason}.`;
  return { topic: 'removed', subject: atNs, atNs, text, reasons };
}
