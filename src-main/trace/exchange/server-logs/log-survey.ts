/**
 * The first of two readings of a server's log: whose it is, which stretch of time it covers, and what it shares with the logs of others. Its length
 * does not matter, because little is kept.
 */
import { statSync } from 'node:fs';
import { readLines } from '../lines.ts';
import type { Fact, MemberRef } from './facts.ts';
import { LogLines, type LogLine } from './log-line.ts';
import type { LogSystem } from './log-system.ts';
import { factsOf } from './log-system.ts';
import { refKindOf, type Members, type RefKind } from './members.ts';

export const LINE_BYTES_MAX = 4 * 1024 * 1024;
/** Facts on elections that are kept of one file; a server that stands for election every second takes a day for so many. */
const KEPT_MAX = 200_000;
const SILENCES_MAX = 32;
/** No cluster has so many, by all their names. */
const MEMBERS_MAX = 1_000;

const PASSING_US = 1_000_000;

const RETURNS_MAX = 10;

/** The file is not the log of one server. The message goes on from its name. */
export class NotOneServer extends Error {}

/** What a line told, and when, by the clock of its server. */
export interface Told<F extends Fact = Fact> {
  readonly fact: F;
  readonly atUs: number;
  readonly withinUs: number;
}

/** The facts that two servers have in common, or that tell of a third. */
export type SharedFact = Extract<
  Fact,
  { kind: 'ask' | 'cast' | 'answer' | 'leader' | 'follower' | 'role' | 'start' }
>;

/** A stretch without lines. */
export interface Silence {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface SurveyedLog {
  readonly file: string;
  /** What it is called, without its folder. */
  readonly name: string;
  readonly system: LogSystem;
  readonly lines: number;
  readonly firstUs: number;
  readonly lastUs: number;
  readonly isZoned: boolean;
  /** Names of the server that wrote it. */
  readonly self: ReadonlySet<MemberRef>;
  /** Names of servers that did not. */
  readonly others: ReadonlySet<MemberRef>;
  /** Names of those who take part, its own among them. */
  readonly met: ReadonlySet<MemberRef>;
  readonly shared: readonly Told<SharedFact>[];
  /** The longest ones. */
  readonly silences: readonly Silence[];
  /** When it led and found that it had no quorum. */
  readonly aloneUs: ReadonlySet<number>;
  readonly hasPreVotes: boolean;
  /** The times of candidacies that became leaderships with no pre-vote in between, as after a leadership transfer. */
  readonly wonDirectlyUs: ReadonlySet<number>;
  /** Whether the timestamps mostly decrease from line to line. */
  readonly isReversed: boolean;
  /**
   * Configurations, by their number in the log, that the next one replaced at once: a server that starts goes through all those that it ever had.
   */
  readonly passingMembers: ReadonlySet<number>;
  readonly version: string | undefined;
}

const SHARED: ReadonlySet<Fact['kind']> = new Set<SharedFact['kind']>([
  'ask',
  'cast',
  'answer',
  'leader',
  'follower',
  'role',
  'start',
]);

/** @returns undefined for a file without a line that carries a time */
export function surveyLog(
  { file, name, system }: Pick<SurveyedLog, 'file' | 'name' | 'system'>,
  members: Members,
  progress: (bytesRead: number) => void,
): SurveyedLog | undefined {
  const survey = new Survey(members);
  const reading = new LogLines(yearOf(file));
  for (const { text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX, progress })) {
    const line = reading.read(text);
    if (line !== undefined) survey.take(line, factsOf(system, line));
  }
  return survey.found({ file, name, system });
}

/** Lines of syslog name no year: it is taken for that in which the file was written last. */
export function yearOf(file: string): number {
  return statSync(file).mtime.getUTCFullYear();
}

class Survey {
  readonly #members: Members;
  readonly #self = new Set<MemberRef>();
  /** Kind of name -> the one by which the server called itself last. */
  readonly #speaking = new Map<RefKind, MemberRef>();
  #returns = 0;
  readonly #others = new Set<MemberRef>();
  readonly #met = new Set<MemberRef>();
  readonly #shared: Told<SharedFact>[] = [];
  #silences: Silence[] = [];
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
  /** The number of lines that are later than the line before, minus the number that are earlier. */
  #trend = 0;
  /** The process has just begun. */
  #knowsNobody = false;
  readonly #passingMembers = new Set<number>();
  #configurations = 0;
  #configuredUs = -Infinity;
  #version: string | undefined;

  constructor(members: Members) {
    this.#members = members;
  }

  take({ atUs, withinUs, isZoned }: LogLine, facts: readonly Fact[]): void {
    this.#lines++;
    if (atUs !== undefined) this.#hear(atUs, isZoned);
    for (const fact of facts) {
      this.#learn(fact);
      if (fact.kind === 'role') this.#noteRole(fact, atUs ?? this.#lastUs);
      if (this.#shared.length < KEPT_MAX && isShared(fact))
        this.#shared.push({ fact, atUs: atUs ?? this.#lastUs, withinUs });
    }
  }

  found(log: Pick<SurveyedLog, 'file' | 'name' | 'system'>): SurveyedLog | undefined {
    if (this.#firstUs === undefined) return undefined;
    const own = [...this.#self].filter((ref) => refKindOf(ref) !== 'name');
    this.#members.joinOwn(own);
    // Members may bear one and the same name: that alone does not make them one.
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

  #hear(atUs: number, isZoned: boolean): void {
    this.#isZoned &&= isZoned;
    this.#trend += Math.sign(atUs - (this.#previousUs ?? atUs));
    this.#previousUs = atUs;
    if (this.#firstUs === undefined) this.#firstUs = atUs;
    else this.#noteSilence({ fromUs: this.#lastUs, toUs: atUs });
    this.#lastUs = Math.max(this.#lastUs, atUs);
  }

  #noteRole({ to, mayBePre }: Extract<Fact, { kind: 'role' }>, atUs: number): void {
    if (to === 'leader' && this.#mayBePreUs !== undefined) this.#wonDirectlyUs.add(this.#mayBePreUs);
    this.#mayBePreUs = mayBePre === true ? atUs : undefined;
  }

  /** A server may come back under another id, and never under one that it had before. */
  #speak(member: MemberRef): void {
    const kind = refKindOf(member);
    if (this.#speaking.get(kind) === member) return;
    // An address may be given again.
    if (this.#self.has(member) && (kind !== 'address' || ++this.#returns > RETURNS_MAX))
      throw new NotOneServer('holds the lines of several servers');
    this.#speaking.set(kind, member);
    this.#self.add(member);
  }

  /** Somebody who takes part. */
  #meet(member: MemberRef): void {
    if (member === '' || this.#met.has(member)) return;
    if (this.#met.size >= MEMBERS_MAX) throw new NotOneServer('names more members than a cluster can have');
    this.#met.add(member);
    this.#members.know(member);
  }

  #noteSilence(silence: Silence): void {
    const shortest = this.#silences.at(-1);
    const length = lengthOf(silence);
    if (
      length <= 0 ||
      (this.#silences.length >= SILENCES_MAX && shortest !== undefined && length <= lengthOf(shortest))
    )
      return;
    this.#silences = [...this.#silences, silence]
      .sort((a, b) => lengthOf(b) - lengthOf(a))
      .slice(0, SILENCES_MAX);
  }

  #learn(fact: Fact): void {
    switch (fact.kind) {
      case 'self':
        this.#speak(fact.member);
        break;
      case 'other':
        if (fact.member !== '') this.#others.add(fact.member);
        break;
      case 'start':
        this.#knowsNobody = true;
        break;
      case 'joined':
        if (this.#knowsNobody) this.#speak(fact.member);
        this.#knowsNobody = false;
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
          for (const ref of refs) this.#meet(ref);
        break;
      case 'ask':
        this.#meet(fact.to);
        break;
      case 'cast':
        this.#meet(fact.candidate);
        break;
      case 'answer':
        this.#meet(fact.voter);
        break;
      case 'leader':
        // A name in a payload may be another one than in the list of members.
        if (fact.isHearsay !== true) this.#meet(fact.leader ?? '');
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

export function lengthOf({ fromUs, toUs }: Silence): number {
  return toUs - fromUs;
}

function isShared(fact: Fact): fact is SharedFact {
  return SHARED.has(fact.kind) && !('isHearsay' in fact);
}
