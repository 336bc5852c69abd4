/**
 * The first of two passes over a server's log. It finds which server wrote the log, the time range that it
 * covers, and the facts that can be matched with other logs. Memory use is bounded regardless of the log's
 * length.
 */
import { statSync } from 'node:fs';
import { readLines } from '../lines.ts';
import type { LogFact, MemberRef } from './facts.ts';
import { LogLineParser, type LogLine } from './log-line.ts';
import type { LogSourceSystem } from './log-system.ts';
import { parseLogFacts } from './log-system.ts';
import { getMemberRefKind, type MemberRegistry, type MemberRefKind } from './member-registry.ts';

export const LINE_BYTES_MAX = 4 * 1024 * 1024;
/**
 * The limit on election facts per file. A server that starts an election every second takes about a day to
 * reach it.
 */
const KEPT_MAX = 200_000;
const SILENCES_MAX = 32;
/** The limit on member references. No real cluster has this many, even counting all aliases. */
const MEMBERS_MAX = 1_000;

const PASSING_US = 1_000_000;

const RETURNS_MAX = 10;

/**
 * Thrown if a file is not the log of a single server. The message completes a sentence that starts with the
 * file name.
 */
export class MixedServerLogError extends Error {}

/** A fact with the timestamp of its line, on its server's clock. */
export interface TimestampedLogFact<F extends LogFact = LogFact> {
  readonly fact: F;
  readonly atUs: number;
  readonly withinUs: number;
}

/** The facts that can be matched with another server's log, or that describe another server. */
export type CrossServerFact = Extract<
  LogFact,
  { kind: 'ask' | 'cast' | 'answer' | 'leader' | 'follower' | 'role' | 'start' }
>;

/** An interval without log lines. */
export interface SilentInterval {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ServerLogSummary {
  readonly file: string;
  /** The file name without its folder. */
  readonly name: string;
  readonly system: LogSourceSystem;
  readonly lines: number;
  readonly firstUs: number;
  readonly lastUs: number;
  readonly isZoned: boolean;
  /** References to the server that wrote the log. */
  readonly self: ReadonlySet<MemberRef>;
  /** References to servers that did not write the log. */
  readonly others: ReadonlySet<MemberRef>;
  /** References to all members mentioned, including the server itself. */
  readonly met: ReadonlySet<MemberRef>;
  readonly shared: readonly TimestampedLogFact<CrossServerFact>[];
  /** The longest intervals without lines. */
  readonly silences: readonly SilentInterval[];
  /** The times at which the server, as leader, found that it had no quorum. */
  readonly aloneUs: ReadonlySet<number>;
  readonly hasPreVotes: boolean;
  /**
   * The times at which the server became a candidate and then won without a pre-vote, as happens after a
   * leadership transfer.
   */
  readonly wonDirectlyUs: ReadonlySet<number>;
  /** True if the timestamps mostly decrease from line to line. */
  readonly isReversed: boolean;
  /**
   * The positions, in log order, of the cluster configurations that were immediately replaced by another.
   * They appear because a starting server replays all its past configurations.
   */
  readonly passingMembers: ReadonlySet<number>;
  readonly version: string | undefined;
}

const SHARED: ReadonlySet<LogFact['kind']> = new Set<CrossServerFact['kind']>([
  'ask',
  'cast',
  'answer',
  'leader',
  'follower',
  'role',
  'start',
]);

/** Runs the first pass over a log. Returns undefined if no line has a timestamp. */
export function scanServerLog(
  { file, name, system }: Pick<ServerLogSummary, 'file' | 'name' | 'system'>,
  members: MemberRegistry,
  progress: (bytesRead: number) => void,
): ServerLogSummary | undefined {
  const survey = new Survey(members);
  const reading = new LogLineParser(getFileModifiedYear(file));
  for (const { text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX, progress })) {
    const line = reading.read(text);
    if (line !== undefined) survey.take(line, parseLogFacts(system, line));
  }
  return survey.found({ file, name, system });
}

/** Returns the year in which the file was last modified, for syslog lines that have no year. */
export function getFileModifiedYear(file: string): number {
  return statSync(file).mtime.getUTCFullYear();
}

class Survey {
  readonly #members: MemberRegistry;
  readonly #self = new Set<MemberRef>();
  /** The server's most recent reference to itself, for each kind of reference. */
  readonly #speaking = new Map<MemberRefKind, MemberRef>();
  #returns = 0;
  readonly #others = new Set<MemberRef>();
  readonly #met = new Set<MemberRef>();
  readonly #shared: TimestampedLogFact<CrossServerFact>[] = [];
  #silences: SilentInterval[] = [];
  readonly #aloneUs = new Set<number>();
  #lines = 0;
  #firstUs: number | undefined;
  #lastUs = 0;
  #isZoned = true;
  #hasPreVotes = false;
  readonly #wonDirectlyUs = new Set<number>();
  /** The time of the last role line, if that line may have been a pre-vote. */
  #mayBePreUs: number | undefined;
  #previousUs: number | undefined;
  /**
   * The number of lines whose timestamp increases, minus the number whose timestamp decreases. Used to detect
   * a log in reverse order.
   */
  #trend = 0;
  /** True if the process has just started and has not discovered any member yet. */
  #awaitsFirstMember = false;
  readonly #passingMembers = new Set<number>();
  #configurations = 0;
  #configuredUs = -Infinity;
  #version: string | undefined;

  constructor(members: MemberRegistry) {
    this.#members = members;
  }

  take({ atUs, withinUs, isZoned }: LogLine, facts: readonly LogFact[]): void {
    this.#lines++;
    if (atUs !== undefined) this.#noteTimestamp(atUs, isZoned);
    for (const fact of facts) {
      this.#learn(fact);
      if (fact.kind === 'role') this.#noteRole(fact, atUs ?? this.#lastUs);
      if (this.#shared.length < KEPT_MAX && isShared(fact))
        this.#shared.push({ fact, atUs: atUs ?? this.#lastUs, withinUs });
    }
  }

  found(log: Pick<ServerLogSummary, 'file' | 'name' | 'system'>): ServerLogSummary | undefined {
    if (this.#firstUs === undefined) return undefined;
    const own = [...this.#self].filter((ref) => getMemberRefKind(ref) !== 'name');
    this.#members.joinOwn(own);
    // Different members may have the same name, so a name alone must not merge them.
    for (const ref of this.#self) this.#members.join([...own.slice(0, 1), ref]);
    return {
      ...log,
      lines: this.#lines,
      firstUs: this.#firstUs,
      lastUs: this.#lastUs,
      isZoned: this.#isZoned,
      self: this.#self,
      others: this.#others,
      met: this.#met,
      shared: this.#shared,
      silences: this.#silences,
      aloneUs: this.#aloneUs,
      hasPreVotes: this.#hasPreVotes,
      wonDirectlyUs: this.#wonDirectlyUs,
      isReversed: this.#trend < -1,
      passingMembers: this.#passingMembers,
      version: this.#version,
    };
  }

  #noteTimestamp(atUs: number, isZoned: boolean): void {
    this.#isZoned &&= isZoned;
    this.#trend += Math.sign(atUs - (this.#previousUs ?? atUs));
    this.#previousUs = atUs;
    if (this.#firstUs === undefined) this.#firstUs = atUs;
    else this.#noteSilence({ fromUs: this.#lastUs, toUs: atUs });
    this.#lastUs = Math.max(this.#lastUs, atUs);
  }

  #noteRole({ to, mayBePre }: Extract<LogFact, { kind: 'role' }>, atUs: number): void {
    if (to === 'leader' && this.#mayBePreUs !== undefined) this.#wonDirectlyUs.add(this.#mayBePreUs);
    this.#mayBePreUs = mayBePre === true ? atUs : undefined;
  }

  /**
   * Records how the server refers to itself. A server may restart with a new id but never returns to an
   * earlier one, so such a return means that the file mixes several servers.
   */
  #noteSelf(member: MemberRef): void {
    const kind = getMemberRefKind(member);
    if (this.#speaking.get(kind) === member) return;
    // A server can legitimately get an earlier address back, so tolerate that a limited number of times.
    if (this.#self.has(member) && (kind !== 'address' || ++this.#returns > RETURNS_MAX))
      throw new MixedServerLogError('contains lines from several servers');
    this.#speaking.set(kind, member);
    this.#self.add(member);
  }

  /** Records a member that the log mentions. */
  #noteMember(member: MemberRef): void {
    if (member === '' || this.#met.has(member)) return;
    if (this.#met.size >= MEMBERS_MAX)
      throw new MixedServerLogError('mentions more members than a cluster can have');
    this.#met.add(member);
    this.#members.know(member);
  }

  #noteSilence(silence: SilentInterval): void {
    const shortest = this.#silences.at(-1);
    const length = getSilenceDurationUs(silence);
    if (
      length <= 0 ||
      (this.#silences.length >= SILENCES_MAX &&
        shortest !== undefined &&
        length <= getSilenceDurationUs(shortest))
    )
      return;
    this.#silences = [...this.#silences, silence]
      .sort((a, b) => getSilenceDurationUs(b) - getSilenceDurationUs(a))
      .slice(0, SILENCES_MAX);
  }

  #learn(fact: LogFact): void {
    switch (fact.kind) {
      case 'self':
        this.#noteSelf(fact.member);
        break;
      case 'other':
        if (fact.member !== '') this.#others.add(fact.member);
        break;
      case 'start':
        this.#awaitsFirstMember = true;
        break;
      case 'joined':
        if (this.#awaitsFirstMember) this.#noteSelf(fact.member);
        this.#awaitsFirstMember = false;
        break;
      case 'because':
        if (fact.isAlone) this.#aloneUs.add(this.#lastUs);
        break;
      case 'alias':
        this.#members.join(fact.refs, fact.called);
        break;
      case 'members':
        if (this.#lastUs - this.#configuredUs < PASSING_US) this.#passingMembers.add(this.#configurations);
        this.#configurations++;
        this.#configuredUs = this.#lastUs;
        for (const refs of [fact.members.voters, fact.members.learners])
          for (const ref of refs) this.#noteMember(ref);
        break;
      case 'ask':
        this.#noteMember(fact.to);
        break;
      case 'cast':
        this.#noteMember(fact.candidate);
        break;
      case 'answer':
        this.#noteMember(fact.voter);
        break;
      case 'leader':
        // Do not count a leader learned through gossip as a member, because its name there may differ from
        // the one in the member list.
        if (fact.isHearsay !== true) this.#noteMember(fact.leader ?? '');
        break;
      case 'preVotes':
        this.#hasPreVotes = true;
        break;
      case 'version':
        this.#version = `${fact.system} ${fact.version}`;
        break;
      default:
        break;
    }
  }
}

export function getSilenceDurationUs({ fromUs, toUs }: SilentInterval): number {
  return toUs - fromUs;
}

function isShared(fact: LogFact): fact is CrossServerFact {
  return SHARED.has(fact.kind) && !('isHearsay' in fact);
}
