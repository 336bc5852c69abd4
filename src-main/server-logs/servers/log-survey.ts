/**
 * The first of two passes over a server's log. It finds which server wrote the log, the time range that it
 * covers, and the facts that can be matched with other logs. Memory use is bounded regardless of the log's
 * length.
 */
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { STEP_BACK_MIN_US } from '../clocks/clock-steps.ts';
import type { LogFact, MemberRef } from '../facts/facts.ts';
import type { FactLine, ServerLog } from '../reading/server-log.ts';
import type { LoggedSettings, MemberLog } from '../../trace/model/events.ts';
import { logsEveryVote } from '../facts/log-system.ts';
import { isStepDown } from '../inference/unlogged-step-downs.ts';
import { noteMilestone, type Milestone } from '../lifecycle/milestones.ts';
import { PeerSurvey, type LogPeers } from './log-peers.ts';
import { getMemberRefKind, type MemberRegistry } from './member-registry.ts';
import { KEPT_MAX, SharedFacts, type CrossServerFact, type TimestampedLogFact } from './shared-facts.ts';
import type { NodeId } from '../../consensus/replica.ts';
import { FilterDetector } from '../inference/filtered-logs.ts';

/**
 * The election-related facts from one server's log, in order, with timestamps corrected for clock offsets.
 */
export interface ServerFacts {
  readonly node: NodeId;
  /** The times of the first and the last line of the log. */
  readonly firstUs: number;
  readonly lastUs: number;
  readonly shows: MemberLog['shows'];
  readonly mayBeFiltered: boolean;
  readonly timedFacts: readonly TimestampedLogFact<CrossServerFact>[];
}

const SILENCES_MAX = 32;
const SETTINGS_MAX = 32;
/** The limit on member references. No real cluster has this many, even counting all aliases. */
const MEMBERS_MAX = 1_000;

const PASSING_US = 1_000_000;

/** An interval without log lines. */
export interface SilentInterval {
  readonly fromUs: number;
  readonly toUs: number;
}

export interface ServerLogSummary extends ServerLog, LogPeers {
  readonly shows: MemberLog['shows'];
  /** True if no line shows a running Raft node before the first start. */
  readonly beginsWithStart: boolean;
  /** True if the first sign of the Raft node is that it has become a follower of no leader, as it does when it starts. */
  readonly mayBeStarting: boolean;
  /** True if the log has INFO lines, but may have only those that matched a search. A missing line then proves nothing. */
  readonly mayBeFiltered: boolean;
  readonly lineCount: number;
  /** The number of lines that have facts. */
  readonly understoodCount: number;
  readonly firstUs: number;
  readonly lastUs: number;
  readonly isZoned: boolean;
  /** True if a line is dated well before an earlier one. */
  readonly hasStepBack: boolean;
  /** References to the server that wrote the log. */
  readonly self: ReadonlySet<MemberRef>;
  /** References to servers that did not write the log. */
  readonly others: ReadonlySet<MemberRef>;
  /** References to all members mentioned, including the server itself. */
  readonly met: ReadonlySet<MemberRef>;
  readonly shared: readonly TimestampedLogFact<CrossServerFact>[];
  readonly hadLeaderUs: SharedFacts['hadLeaderUs'];
  /** The leaders that the server learned of through gossip. */
  readonly announced: readonly { readonly leader: MemberRef; readonly atUs: number }[];
  readonly milestones: readonly Milestone[];
  /** The longest intervals without lines. */
  readonly silences: readonly SilentInterval[];
  /** The times at which the server, as leader, found that it had no quorum. */
  readonly aloneUs: ReadonlySet<number>;
  /** True if the log lists the members of the cluster. */
  readonly hasConfiguration: boolean;
  readonly hasPreVotes: boolean;
  /**
   * The times at which the server became a candidate and then won without a pre-vote, as happens after a
   * leadership transfer.
   */
  readonly wonDirectlyUs: ReadonlySet<number>;

  /**
   * The positions, in log order, of the cluster configurations that were immediately replaced by another.
   * They appear because a starting server replays all its past configurations.
   */
  readonly passingMembers: ReadonlySet<number>;
  readonly version: string | undefined;
  /** The settings that the server logged, without the lines that only repeat them. */
  readonly settings: readonly (LoggedSettings & { readonly atUs: number })[];
}

const INFO_KINDS: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>([
  'role',
  'start',
  'ask',
  'answer',
  'follower',
  'joined',
]);
const STARTUP_KINDS: ReadonlySet<LogFact['kind']> = new Set<LogFact['kind']>([
  'self',
  'other',
  'alias',
  'version',
  'settings',
  'identity',
  'members',
]);

/** Runs the first pass over a log. Returns undefined if it has no lines. */
export function scanServerLog(log: ServerLog, members: MemberRegistry): ServerLogSummary | undefined {
  const survey = new Survey(log, members);
  for (const line of log.lines()) survey.take(line);
  return survey.found();
}

class Survey {
  readonly #log: ServerLog;
  readonly #members: MemberRegistry;
  readonly #self = new Set<MemberRef>();

  readonly #others = new Set<MemberRef>();
  readonly #met = new Set<MemberRef>();
  readonly #shared = new SharedFacts();
  readonly #announced: ServerLogSummary['announced'][number][] = [];
  readonly #peers = new PeerSurvey();
  readonly #milestones: Milestone[] = [];
  readonly #filter = new FilterDetector();
  #mayBeStarting: boolean | undefined;
  #hasInfoLines = false;
  #beginsWithStart: boolean | undefined;
  #silences: SilentInterval[] = [];
  readonly #aloneUs = new Set<number>();
  #lines = 0;
  #understood = 0;
  #firstUs: number | undefined;
  #lastUs = 0;
  #isZoned = true;
  #hasStepBack = false;
  #hasPreVotes = false;
  readonly #wonDirectlyUs = new Set<number>();
  /** The time of the last role line, if that line may have been a pre-vote. */
  #mayBePreUs: number | undefined;

  /** True if the process has just started and has not discovered any member yet. */
  #awaitsFirstMember = false;
  readonly #passingMembers = new Set<number>();
  #configurations = 0;
  #hasConfiguration = false;
  #configuredUs = -Infinity;
  #version: string | undefined;
  readonly #settings: ServerLogSummary['settings'][number][] = [];

  constructor(log: ServerLog, members: MemberRegistry) {
    this.#log = log;
    this.#members = members;
  }

  take(line: FactLine): void {
    const { atUs: writtenUs, withinUs: resolutionUs, isZoned, facts } = line;
    this.#filter.take(line);
    this.#mayBeStarting ??= resemblesStart(facts);
    this.#lines++;
    if (facts.length > 0) this.#understood++;
    this.#noteTimestamp(writtenUs, isZoned);
    // A line in whole seconds is no earlier than a more precise line before it, as in the merged logs.
    const atUs = this.#lastUs < writtenUs + resolutionUs ? this.#lastUs : writtenUs;
    const withinUs = resolutionUs - (atUs - writtenUs);
    for (const fact of facts) {
      this.#learn(fact);
      noteMilestone(this.#milestones, fact, this.#lines, atUs);
      this.#peers.take(fact, atUs);
      this.#hasInfoLines ||= isLoggedAtInfo(fact) && !facts.some(isStepDown);
      if (fact.kind === 'begin' || fact.kind === 'start') this.#beginsWithStart ??= true;
      else if (showsRunningNode(fact)) this.#beginsWithStart ??= false;
      if (fact.kind === 'role') this.#noteRole(fact, atUs);
      this.#shared.take(fact, atUs, withinUs);
    }
  }

  found(): ServerLogSummary | undefined {
    if (this.#firstUs === undefined) return undefined;
    const own = [...this.#self].filter((ref) => getMemberRefKind(ref) !== 'name');
    this.#members.joinOwn(own);
    // Different members may have the same name, so a name alone must not merge them.
    for (const ref of this.#self) this.#members.join([...own.slice(0, 1), ref]);
    const detail = logsEveryVote(this.#log.system) ? 'leaders' : 'roles';
    return {
      ...this.#log,
      ...this.#peers.found,
      shows: this.#hasInfoLines ? detail : 'warnings',
      beginsWithStart: this.#beginsWithStart ?? false,
      mayBeStarting: this.#mayBeStarting ?? false,
      mayBeFiltered: this.#hasInfoLines && (this.#filter.mayBeFiltered || this.#log.hasImpliedFacts === true),
      lineCount: this.#lines,
      understoodCount: this.#understood,
      firstUs: this.#firstUs,
      lastUs: this.#lastUs,
      isZoned: this.#isZoned,
      hasStepBack: this.#hasStepBack,
      self: this.#self,
      others: this.#others,
      met: this.#met,
      shared: this.#shared.kept,
      hadLeaderUs: this.#shared.hadLeaderUs,
      announced: this.#announced,
      milestones: this.#milestones,
      silences: this.#silences,
      aloneUs: this.#aloneUs,
      hasConfiguration: this.#hasConfiguration,
      hasPreVotes: this.#hasPreVotes,
      wonDirectlyUs: this.#wonDirectlyUs,
      passingMembers: this.#passingMembers,
      version: this.#version,
      settings: this.#settings,
    };
  }

  #noteTimestamp(atUs: number, isZoned: boolean): void {
    this.#isZoned &&= isZoned;
    this.#hasStepBack ||= atUs < this.#lastUs - STEP_BACK_MIN_US;
    if (this.#firstUs === undefined) this.#firstUs = atUs;
    else this.#noteSilence({ fromUs: this.#lastUs, toUs: atUs });
    this.#lastUs = Math.max(this.#lastUs, atUs);
  }

  #noteRole({ to, mayBePre }: Extract<LogFact, { kind: 'role' }>, atUs: number): void {
    if (to === 'leader' && this.#mayBePreUs !== undefined) this.#wonDirectlyUs.add(this.#mayBePreUs);
    this.#mayBePreUs = mayBePre === true ? atUs : undefined;
  }

  #noteSettings(settings: LoggedSettings): void {
    const current: object = Object.assign({}, ...this.#settings);
    const isChanged = JSON.stringify({ ...current, ...settings }) !== JSON.stringify(current);
    if (isChanged && this.#settings.length < SETTINGS_MAX)
      this.#settings.push({ ...settings, atUs: this.#lastUs });
  }

  /** Records a member that the log mentions. */
  #noteMember(member: MemberRef): void {
    if (member === '' || this.#met.has(member)) return;
    if (this.#met.size >= MEMBERS_MAX)
      throw new ExchangeError(
        `${this.#log.file} mentions more nodes than a cluster can have. Provide the logs of one cluster.`,
      );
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
    // A configuration under which the server was elected is not a replayed one, however soon the next one follows.
    if (fact.kind === 'role' && fact.to === 'leader') this.#configuredUs = -Infinity;
    switch (fact.kind) {
      case 'self':
        this.#self.add(fact.member);
        break;
      case 'other':
        if (fact.member !== '') this.#others.add(fact.member);
        this.#members.know(fact.member);
        break;
      case 'start':
        this.#awaitsFirstMember = true;
        break;
      case 'joined':
        if (this.#awaitsFirstMember) this.#self.add(fact.member);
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
        this.#hasConfiguration ||= fact.members.voters.length > 0;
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
        else if (fact.leader !== undefined && this.#announced.length < KEPT_MAX) {
          this.#members.know(fact.leader);
          this.#announced.push({ leader: fact.leader, atUs: this.#lastUs });
        }
        this.#noteMember(fact.former?.member ?? '');
        break;
      case 'preVotes':
        this.#hasPreVotes = true;
        break;
      case 'settings':
        this.#noteSettings(fact.settings);
        break;
      case 'version':
        this.#version = `${fact.system} ${fact.version}`;
        break;
      default:
        break;
    }
  }
}

function getSilenceDurationUs({ fromUs, toUs }: SilentInterval): number {
  return toUs - fromUs;
}

/** True for the facts that no system logs at level WARN. */
function isLoggedAtInfo(fact: LogFact): boolean {
  if (fact.kind === 'leader') return fact.term !== undefined || fact.isHearsay === true;
  return fact.kind === 'link' ? fact.isUp && !fact.isWarning : INFO_KINDS.has(fact.kind);
}

/** False for the facts that a process may log before it starts its Raft node. */
function showsRunningNode(fact: LogFact): boolean {
  return fact.kind === 'role' ? fact.to !== 'follower' : !STARTUP_KINDS.has(fact.kind);
}

/** Returns undefined for a line that says nothing about the state of the Raft node. */
function resemblesStart(facts: readonly LogFact[]): boolean | undefined {
  if (facts.some(showsRunningNode)) return false;
  const role = facts.find((fact) => fact.kind === 'role');
  return role && role.term === undefined;
}
