/**
 * The second pass, which merges all servers' facts into one sequence. Clocks cannot order lines that are
 * close in time, so a line that depends on another server's line waits for it.
 */
import type { NodeId } from '../../../consensus/replica.ts';
import { readLines } from '../lines.ts';
import { effectIn, causeIn, type Cause, type Placed } from './causes.ts';
import { commonUs, type ServerClock } from './clocks.ts';
import type { Fact } from './facts.ts';
import { LogLines } from './log-line.ts';
import { LINE_BYTES_MAX, yearOf } from './log-survey.ts';
import { factsOf } from './log-system.ts';
import type { Members } from './members.ts';
import { resolveCandidacy } from './pre-votes.ts';
import { knownUntilUs, type LoggingServer } from './servers.ts';

const SECOND_US = 1_000_000;
/** The maximum skew between aligned clocks. A matching line that is later than this is unrelated. */
const WAITS_MAX_US = 5 * SECOND_US;
const QUIET_US = 50_000;
const STARTS_WITHIN_US = 5 * SECOND_US;

/** Marks the end of an incarnation: either the server restarts after this, or its log ends. */
export interface Ended {
  readonly kind: 'ended';
  readonly isLast: boolean;
}

/** The facts of one line, or an end marker. */
export interface Heard {
  readonly node: NodeId;
  /** Microseconds since 1970, on the common clock. */
  readonly atUs: number;
  readonly facts: readonly (Fact | Ended)[];
}

export interface Merging {
  readonly servers: readonly LoggingServer[];
  readonly clocks: readonly ServerClock[];
  readonly members: Members;
  /** The actions of each server that are visible in other logs. */
  readonly causes: ReadonlyMap<Cause, Placed>;
  /** Receives the progress of reading each file. */
  readonly progress: (file: string, bytesRead: number) => void;
}

export function* mergedLogs(merging: Merging): Generator<Heard> {
  yield* new Merge(merging).all();
}

class Merge {
  readonly #members: Members;
  readonly #streams: Generator<Heard>[];
  readonly #heads: (Heard | undefined)[];
  readonly #causes: ReadonlyMap<Cause, Placed>;
  /** The number of times that each cause was emitted. `#shown` counts its effects. */
  readonly #told = new Map<Cause, number>();
  readonly #shown = new Map<Cause, number>();

  constructor(merging: Merging) {
    this.#members = merging.members;
    this.#causes = merging.causes;
    this.#streams = merging.servers.map((server, at) => heardFrom(server, merging.clocks[at], merging));
    this.#heads = this.#streams.map(nextOf);
  }

  *all(): Generator<Heard> {
    for (let first = this.#first(); first !== undefined; first = this.#first())
      yield* this.#take(first, new Set());
  }

  #first(): number | undefined {
    let first: number | undefined;
    for (const [at, head] of this.#heads.entries())
      if (head !== undefined && (first === undefined || head.atUs < (this.#heads[first]?.atUs ?? Infinity)))
        first = at;
    return first;
  }

  /** @param waiting The servers whose next line is waiting for this one. */
  *#take(server: number, waiting: ReadonlySet<number>): Generator<Heard> {
    const head = this.#heads[server];
    if (head === undefined) return;
    const behind = new Set(waiting).add(server);
    for (const cause of this.#causesOf(head)) {
      const shown = (this.#shown.get(cause) ?? 0) + 1;
      this.#shown.set(cause, shown);
      const { server: at = server, times = 0 } = this.#causes.get(cause) ?? {};
      // Two servers are waiting for each other, so a clock must have changed in between.
      if (behind.has(at)) continue;
      const isNear = (): boolean => (this.#heads[at]?.atUs ?? Infinity) < head.atUs + WAITS_MAX_US;
      while ((this.#told.get(cause) ?? 0) < Math.min(shown, times) && isNear()) yield* this.#take(at, behind);
    }
    this.#heads[server] = nextOf(this.#streams[server]);
    this.#pass(head);
    yield head;
  }

  #causesOf({ node, facts }: Heard): Cause[] {
    return facts.flatMap((fact) => {
      const cause = fact.kind === 'ended' ? undefined : effectIn(fact, node, this.#members);
      return cause === undefined ? [] : [cause];
    });
  }

  #pass({ node, facts }: Heard): void {
    for (const fact of facts) {
      const cause = fact.kind === 'ended' ? undefined : causeIn(fact, node, this.#members);
      if (cause !== undefined) this.#told.set(cause, (this.#told.get(cause) ?? 0) + 1);
    }
  }
}

function nextOf(stream: Generator<Heard> | undefined): Heard | undefined {
  const next = stream?.next();
  return next === undefined || next.done === true ? undefined : next.value;
}

/** Yields the facts of one server, skipping lines that have none. */
function* heardFrom(
  { node, logs }: LoggingServer,
  clock: ServerClock | undefined,
  { progress }: Merging,
): Generator<Heard> {
  let lastUs = -Infinity;
  let isUp = false;
  let isBeginning = false;
  let tellsBegins = false;
  // The last interval without lines. A process may log a few lines before the one that marks its start.
  let quiet = { fromUs: -Infinity, toUs: -Infinity };
  const at = (us: number): number => (clock === undefined ? us : commonUs(clock, us));
  for (const log of logs) {
    const { file, system, passingMembers } = log;
    let members = 0;
    const reading = new LogLines(yearOf(file));
    const knownUs = knownUntilUs(log, lastUs);
    const options = { lineBytesMax: LINE_BYTES_MAX, progress: (bytes: number) => progress(file, bytes) };
    for (const { text } of readLines(file, options)) {
      const line = reading.read(text);
      if (line === undefined) continue;
      const ownUs = Math.max(line.atUs ?? lastUs, lastUs);
      if ((line.atUs ?? lastUs) <= knownUs) continue;
      const facts = factsOf(system, line).filter(
        (fact) => fact.kind !== 'members' || !passingMembers.has(++members),
      );
      tellsBegins ||= facts.some(({ kind }) => kind === 'begin');
      // Vault can recreate its Raft instance without restarting the process.
      const begins =
        !isBeginning && facts.some(({ kind }) => kind === 'begin' || (kind === 'start' && !tellsBegins));
      const isBehindQuiet = ownUs - lastUs <= QUIET_US && quiet.toUs > ownUs - STARTS_WITHIN_US;
      const endedUs = isBehindQuiet ? quiet.fromUs : lastUs;
      // All earlier lines may belong to the startup of this same process.
      if (begins && isUp && endedUs !== -Infinity)
        yield { node, atUs: at(endedUs), facts: [{ kind: 'ended', isLast: false }] };
      if (begins) isBeginning = true;
      if (facts.some(({ kind }) => kind === 'start')) isBeginning = false;
      isUp = true;
      if (ownUs - lastUs > QUIET_US) quiet = { fromUs: lastUs, toUs: ownUs };
      lastUs = ownUs;
      if (facts.length > 0)
        yield {
          node,
          atUs: at(ownUs),
          facts: facts.map((fact) => resolveCandidacy(fact, line.atUs ?? ownUs, log)),
        };
    }
  }
  if (isUp) yield { node, atUs: at(lastUs), facts: [{ kind: 'ended', isLast: true }] };
}
