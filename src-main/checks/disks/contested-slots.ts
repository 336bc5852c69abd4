/**
 * Selects the value that the disks must hold in each slot for which a Paxos run proposed several. It is a value that a
 * node committed. The value with the highest ballot is not enough, because a faulty proposer can replace a chosen value
 * on a few nodes. If nodes committed different values, the one with the highest ballot counts, and then the first.
 */
import type { LogIndex, NodeId, Term } from '../../consensus/replica.ts';
import type { EventKind, TraceEvent } from '../../trace/model/events.ts';
import { readEventsOfKinds } from '../../trace/reader/rows.ts';
import type { SqliteDatabase } from '../../trace/sqlite.ts';
import { CreatedEntryStore, type CreatedEntry } from '../model/created-entries.ts';
import { NodeStateTracker } from '../model/known-nodes.ts';
import { ValueVersionTracker } from '../model/value-versions.ts';
import { groupHandlers, type RuleHandlers } from '../model/rule-handlers.ts';

export interface ProposedValue {
  /** The ballot in which the value was first proposed. */
  readonly term: Term;
  readonly content: CreatedEntry;
}

interface Candidate {
  readonly term: Term;
  /** Undefined if the ballot was reused, and the events do not show which of its values this is. */
  readonly content: CreatedEntry | undefined;
  /** The highest ballot in which any node accepted the value. */
  ballot: Term;
}

interface Contest {
  readonly proposed: Candidate[];
  readonly committed: Set<Candidate>;
}

const KINDS: readonly EventKind[] = ['node-started', 'inherited', 'accept', 'choose', 'commit'];

/**
 * Returns the value of each contested slot, or undefined where it is unknown.
 *
 * @param slots For each slot, the ballot of each of its proposals.
 */
export function resolveContestedSlots(
  trace: SqliteDatabase,
  slots: ReadonlyMap<LogIndex, readonly Term[]>,
): Map<LogIndex, ProposedValue | undefined> {
  if (slots.size === 0) return new Map();
  // A long run has many deliveries, and only the values of a reused ballot need them.
  const isReused = [...slots.values()].some((terms) => new Set(terms).size < terms.length);
  const events = readEventsOfKinds(trace, new Set(isReused ? [...KINDS, 'deliver'] : KINDS));
  const contests = readContests(events, [...slots.keys()]);
  return new Map([...contests].map(([slot, contest]) => [slot, selectValue(contest)]));
}

/** A node can crash before it records a commit. If no commit is recorded, every proposed value is a candidate. */
function selectValue({ proposed, committed }: Contest): ProposedValue | undefined {
  const candidates = committed.size > 0 ? [...committed] : proposed;
  const [best] = candidates
    .filter(({ content }) => content !== undefined)
    .sort((a, b) => b.ballot - a.ballot);
  return best?.content && { term: best.term, content: best.content };
}

function readContests(events: Iterable<TraceEvent>, slots: readonly LogIndex[]): Map<LogIndex, Contest> {
  const contests = new Map(
    slots.map((slot): [LogIndex, Contest] => [slot, { proposed: [], committed: new Set() }]),
  );
  const cluster = new NodeStateTracker();
  const created = new CreatedEntryStore();
  const versions = new ValueVersionTracker(cluster, created);
  const note = (node: NodeId, slot: LogIndex, term: Term, ballot: Term, isCommitted: boolean): void => {
    const contest = contests.get(slot);
    if (contest === undefined || created.listEntries(slot, term).length === 0) return;
    const content = versions.entryOf(node, slot, term);
    let candidate = contest.proposed.find((each) => each.term === term && each.content === content);
    if (candidate === undefined) contest.proposed.push((candidate = { term, content, ballot }));
    candidate.ballot = Math.max(candidate.ballot, ballot);
    if (isCommitted) contest.committed.add(candidate);
  };
  const own: RuleHandlers = {
    // A fork does not record the ballot in which an inherited value was accepted. It is at least `term`.
    inherited: ({ first, last, term, hash }, { source }) => {
      for (let slot = first; slot <= last; slot++) note(source, slot, term, term, hash !== undefined);
    },
    accept: ({ first, last, term, ballot }, { source }) => {
      for (let slot = first; slot <= last; slot++) note(source, slot, term, ballot, false);
    },
    commit: ({ from, to }, { source }) => {
      const { log } = cluster.node(source);
      for (let slot = from + 1; slot <= to; slot++) note(source, slot, log.termAt(slot), 0, true);
    },
  };
  const handlers = groupHandlers([cluster.on, created.on, versions.on, own]);
  for (const event of events) for (const handle of handlers.get(event.kind) ?? []) handle(event, event);
  return contests;
}
