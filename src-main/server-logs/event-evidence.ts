/** Finds the log lines that each imported event was read or inferred from. */
import type { NodeId } from '../consensus/replica.ts';
import type { EventKind, EventProvenance } from '../trace/model/events.ts';
import { SOURCE_LINES_MAX, type SourceLine } from '../trace/model/source-lines.ts';
import { toCommonClock } from './clocks/clocks.ts';
import type { ClusterLogSummary } from './servers/cluster-survey.ts';
import { showsLeading } from './servers/shared-facts.ts';
import type { MergedLine } from './clocks/merged-logs.ts';

type Cluster = Pick<ClusterLogSummary, 'servers' | 'clocks' | 'members' | 'leaderships'>;

interface CitingEvent extends EventProvenance {
  readonly kind: EventKind;
  readonly fault?: string;
  /** The node that the event is about, if that is not its source. */
  readonly node?: NodeId;
  /** The type and targets of a fault. */
  readonly type?: string;
  readonly targets?: readonly string[];
}

/** A line with its time on the common clock. */
interface TimedLine {
  readonly atUs: number;
  readonly source: SourceLine;
}

/** The lines that can explain an event that has no line of its own. Each list is in time order. */
interface Landmarks {
  /** The first and last lines of each server's logs, and the lines around their longest silences. */
  readonly edges: ReadonlyMap<NodeId, readonly TimedLine[]>;
  /** The lines that name a leader or report its loss. */
  readonly leaders: readonly (TimedLine & { readonly leader: NodeId | undefined })[];
}

/** The limit on the lines about leaders that are kept in memory. */
const LEADER_LINES_MAX = 50_000;

export class EventEvidence {
  readonly #cluster: Cluster;
  /** For each node, the last line that gave a reason for its next role change. */
  readonly #reasons = new Map<NodeId, SourceLine>();
  /** For each node, the line that announced its shutdown. */
  readonly #stops = new Map<NodeId, SourceLine>();
  /** For each node, the last line of the incarnation that ended most recently. */
  readonly #ends = new Map<NodeId, SourceLine>();
  /** The node of each fault that has started. */
  readonly #targets = new Map<string | undefined, NodeId>();
  #landmarks: Landmarks | undefined;
  #atUs = 0;
  #current: SourceLine | undefined;
  #latest: SourceLine | undefined;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  /** @param line The line that is being converted, or undefined for a time between lines. */
  moveTo(atUs: number, line: MergedLine | undefined): void {
    this.#atUs = atUs;
    this.#current = line?.source;
    if (line === undefined) return;
    const { node, source, facts } = line;
    this.#latest = source;
    for (const { kind } of facts) {
      if (kind === 'because') this.#reasons.set(node, source);
      else if (kind === 'stop') this.#stops.set(node, source);
      else if (kind === 'ended') this.#ends.set(node, source);
    }
  }

  /** Returns the source lines of an event that `source` records now. An event may bring its own lines. */
  findLines(source: string, event: CitingEvent): SourceLine[] {
    const subject = event.node ?? event.targets?.[0] ?? this.#targets.get(event.fault) ?? source;
    if (event.kind === 'fault-started') this.#targets.set(event.fault, subject);
    const found = event.sourceLines ?? [...this.#takeEarlier(subject, event), ...this.#now(subject, event)];
    const distinct = new Map<string, SourceLine>();
    for (const line of found) if (line !== undefined) distinct.set(`${line.line} ${line.file}`, line);
    const lines = distinct.size === 0 && this.#latest !== undefined ? [this.#latest] : [...distinct.values()];
    return lines.slice(0, SOURCE_LINES_MAX).map(({ file, line, text }) => ({ file, line, text }));
  }

  /** Returns the earlier lines that led to the event, and forgets them. */
  #takeEarlier(node: NodeId, { kind }: CitingEvent): (SourceLine | undefined)[] {
    // The exit that follows the fault cites the same lines.
    if (kind === 'fault-started') return [this.#stops.get(node), this.#ends.get(node)];
    const kept =
      kind === 'role' ? [this.#reasons] : kind === 'process-exited' ? [this.#stops, this.#ends] : [];
    const lines = kept.map((byNode) => byNode.get(node));
    for (const byNode of kept) byNode.delete(node);
    if (kind === 'process-exited') this.#reasons.delete(node);
    return lines;
  }

  #now(node: NodeId, { kind, type }: CitingEvent): (SourceLine | undefined)[] {
    if (kind === 'run-stopped') return [this.#latest];
    const isStall = kind === 'process-paused' || type === 'pause';
    if (this.#current !== undefined && !isStall) return [this.#current];
    const atUs = this.#atUs;
    const { edges, leaders } = (this.#landmarks ??= findLandmarks(this.#cluster));
    const begins = this.#cluster.leaderships.some(
      ({ leader, fromUs, isLogged, isOngoing }) =>
        (!isLogged || isOngoing) && leader === node && fromUs === atUs,
    );
    const naming = begins ? leaders.filter(({ leader }) => leader === node) : [];
    const followed = naming.find((line) => line.atUs >= atUs) ?? naming.at(-1);
    if (followed !== undefined) return [followed.source];
    // Cite both sides of the node's silence, and what the others logged about their leader during it.
    const own = edges.get(node) ?? [];
    const isEnd = kind === 'gap' || kind === 'process-resumed' || kind === 'fault-ended';
    const isBefore = (line: TimedLine): boolean => (isEnd ? line.atUs < atUs : line.atUs <= atUs);
    const after = own.find((line) => !isBefore(line));
    const change = leaders.find((line) => line.atUs >= atUs);
    const isDuring = change !== undefined && !isEnd && change.atUs <= (after?.atUs ?? Infinity);
    return [own.findLast(isBefore)?.source, isDuring ? change.source : undefined, after?.source];
  }
}

function findLandmarks({ servers, clocks, members }: Cluster): Landmarks {
  const edges = new Map<NodeId, TimedLine[]>();
  const leaders: Landmarks['leaders'][number][] = [];
  for (const [at, { node, logs }] of servers.entries()) {
    const clock = clocks[at];
    const own: TimedLine[] = [];
    let hasLed = false;
    for (const log of logs) {
      const resumesUs = new Set([log.firstUs, ...log.silences.map(({ toUs }) => toUs)]);
      let previous: TimedLine | undefined;
      for (const { atUs, facts, source } of log.lines()) {
        const line = { atUs: clock === undefined ? atUs : toCommonClock(clock, atUs), source };
        if (resumesUs.delete(atUs)) own.push(...(previous === undefined ? [] : [previous]), line);
        previous = line;
        if (leaders.length >= LEADER_LINES_MAX) continue;
        for (const fact of facts) {
          if (fact.kind === 'leader' && fact.former !== undefined)
            leaders.push({ ...line, leader: members.nodeOf(fact.former.member) });
          if (fact.kind === 'cast' && fact.lease?.votedFor !== undefined)
            leaders.push({ ...line, leader: members.nodeOf(fact.lease.votedFor) });
          const isFirstSign: boolean =
            !hasLed && (showsLeading(fact) || 'hasLostLeadership' in fact || 'ledWithinMs' in fact);
          hasLed ||= isFirstSign;
          if (isFirstSign || (fact.kind === 'role' && fact.to === 'leader'))
            leaders.push({ ...line, leader: node });
          else if (fact.kind === 'leader')
            leaders.push({
              ...line,
              leader: fact.leader === undefined ? undefined : members.nodeOf(fact.leader),
            });
        }
      }
      if (previous !== undefined) own.push(previous);
    }
    edges.set(node, own.sort(byTime));
  }
  return { edges, leaders: leaders.sort(byTime) };
}

function byTime(a: TimedLine, b: TimedLine): number {
  return a.atUs - b.atUs;
}
