/**
 * Quiescence: an idle Raft group stops its timers, and node liveness watches its leader instead.
 *
 * The wrapper only postpones timeouts, ignores vote requests and repeats heartbeats. A slow node and an unreliable
 * network can do the same, so Raft stays safe. The core always sees the true time, so leases expire during sleep.
 */
import { isQuorum } from '../../consensus/members.ts';
import { getStepDownMs } from '../../consensus/raft/behaviour-options.ts';
import {
  parseRaftMessage,
  type AppendEntries,
  type AppendEntriesReply,
  type RaftMessage,
} from '../../consensus/raft/messages.ts';
import type { RaftOptions } from '../../consensus/raft/options.ts';
import type {
  Message,
  Milliseconds,
  NodeId,
  ReplicaEffects,
  ReplicaInput,
  ReplicaTransition,
} from '../../consensus/replica.ts';
import type { InspectableReplica, ReadonlyLog, ReplicaStatus } from '../../consensus/status.ts';
import {
  hasKind,
  hasSleepMark,
  listAppendEntries,
  markSleep,
  NO_EFFECTS,
  replaceTimeoutReason,
  withTransition,
} from './effects.ts';
import { LeaseReporter } from './lease-reporter.ts';
import { NODE_SILENCE_MS, type LivenessChange } from './node-liveness.ts';
import type { QuiescenceBug } from './planted-bugs.ts';

/** A leader lets its group sleep after this long without a request. */
const IDLE_MS: Milliseconds = 3_000;
/** The followers of a lost leader start an election at a random time within this interval. */
export const WAKE_JITTER_MS: Milliseconds = 1_000;

export interface QuiescenceSettings {
  /** The options of the core. They cannot change in a run with many groups. */
  readonly options: RaftOptions;
  readonly liveness: { isLive(node: NodeId): boolean };
  readonly random: () => number;
  readonly bug?: QuiescenceBug | undefined;
}

type Wake = Extract<ReplicaTransition, { kind: 'wake' }>;

type Phase =
  | { readonly name: 'awake' }
  /** The leader has asked its followers to sleep, with the heartbeats of `round` and later. */
  | { readonly name: 'settling'; readonly round: number; readonly sleepers: Set<NodeId> }
  /** `alarm` is a wake-up that node liveness has requested. */
  | {
      readonly name: 'asleep';
      readonly round: number;
      leaseEndsAt: Milliseconds | undefined;
      alarm?: { at: Milliseconds; wake: Wake };
    }
  /**
   * The leader repeats its last heartbeats until a quorum replies. The core's timer must wait, because CheckQuorum
   * would take the sleep for the silence of the followers.
   */
  | { readonly name: 'waking'; at: Milliseconds; readonly until: Milliseconds; readonly heard: Set<NodeId> }
  /** The follower woke after its election timeout had passed. It starts an election at `at` instead. */
  | { readonly name: 'waiting'; readonly at: Milliseconds; readonly reason: string };

const AWAKE: Phase = { name: 'awake' };

/** An input that changes nothing but the core's time. */
const ONLY_TIME: ReplicaInput = { kind: 'applied', index: 0 };

export class QuiescentReplica implements InspectableReplica {
  readonly #core: InspectableReplica;
  readonly #settings: QuiescenceSettings;
  readonly #lease: LeaseReporter;
  readonly #options: RaftOptions;
  #phase = AWAKE;
  #isLeader = false;
  #activeAt: Milliseconds = 0;
  /** The leader's last heartbeats before it slept. */
  #heartbeats: readonly Message[] = [];
  #steppedAt: Milliseconds = 0;
  /** How far the core's clock is behind. It is 0 without the planted bug. */
  #lostMs: Milliseconds = 0;
  #coreNow: Milliseconds = -Infinity;

  /** Wraps a Raft replica that has not had an input yet. */
  constructor(core: InspectableReplica, settings: QuiescenceSettings) {
    this.#core = core;
    this.#settings = settings;
    this.#lease = new LeaseReporter(core);
    this.#options = settings.options;
  }

  get status(): ReplicaStatus {
    return this.#core.status;
  }

  get log(): ReadonlyLog {
    return this.#core.log;
  }

  get isAsleep(): boolean {
    return this.#phase.name === 'asleep';
  }

  get deadline(): Milliseconds | undefined {
    const phase = this.#phase;
    if (phase.name === 'asleep') return phase.alarm?.at ?? phase.leaseEndsAt;
    return 'at' in phase ? phase.at : this.#toNodeTime(this.#core.deadline);
  }

  get timer(): string {
    if (this.#phase.name === 'asleep') return this.#phase.alarm ? 'node-liveness' : 'lease';
    return this.#isLeader ? 'heartbeat' : 'election';
  }

  get timerStopsAt(): Milliseconds | undefined {
    return this.#toNodeTime(this.#core.timerStopsAt);
  }

  /** Handles a change of a node's liveness. It can set `deadline`, so the host must then run a turn. */
  onLivenessChange(change: LivenessChange, now: Milliseconds): void {
    const phase = this.#phase;
    if (phase.name === 'settling') phase.sleepers.delete(change.peer);
    if (phase.name !== 'asleep' || phase.alarm !== undefined) return;
    const wake = this.#findLivenessWake(change);
    if (wake !== undefined) phase.alarm = { at: now, wake };
  }

  step(input: ReplicaInput, now: Milliseconds): ReplicaEffects {
    if (this.isAsleep && this.#settings.bug === 'sleeping-clock-stops') this.#lostMs += now - this.#steppedAt;
    this.#steppedAt = now;
    if (input.kind === 'timeout' && now < (this.deadline ?? Infinity)) return NO_EFFECTS;
    const parsed = input.kind === 'receive' ? parseRaftMessage(input.message) : undefined;
    const message = typeof parsed === 'string' ? undefined : parsed;
    const activity = describeActivity(input);
    if (activity !== undefined) {
      this.#activeAt = now;
      if (this.#phase.name === 'settling') this.#phase = AWAKE;
    }
    const phase = this.#phase;
    if (phase.name === 'asleep') {
      if (input.kind === 'timeout' && phase.alarm) return this.#wake(phase.alarm.wake, NO_EFFECTS, now);
      if (input.kind === 'timeout') {
        phase.leaseEndsAt = undefined;
        return this.#lease.reportExpiry(this.#stepCore(ONLY_TIME, now));
      }
      return this.#isLeader
        ? this.#stepSleepingLeader(input, message, phase.round, now)
        : this.#stepSleepingFollower(input, message, phase.round, now);
    }
    if (input.kind === 'timeout') return this.#onTimeout(now);
    const { deadline } = this.#core;
    const effects = this.#stepCore(input, now);
    if (phase.name === 'waiting' && this.#core.deadline !== deadline) this.#phase = AWAKE;
    if (message?.type === 'AppendEntriesReply') return this.#onReply(message, effects);
    if (message?.type !== 'AppendEntries' || !this.#mayFollowToSleep(message)) return effects;
    const reason = `its leader ${message.from} reported that the range is idle`;
    return this.#sleep(message.body.round, reason, markSleep(effects));
  }

  #stepCore(input: ReplicaInput, now: Milliseconds): ReplicaEffects {
    this.#coreNow = Math.max(this.#coreNow, now - this.#lostMs);
    // Rounding in the shifted clock must not make a timeout early.
    if (input.kind === 'timeout') this.#coreNow = Math.max(this.#coreNow, this.#core.deadline ?? -Infinity);
    const effects = this.#lease.correct(this.#core.step(input, this.#coreNow), this.#options, this.#coreNow);
    for (const transition of effects.transitions) {
      if (transition.kind !== 'role') continue;
      this.#isLeader = transition.to === 'leader';
      this.#activeAt = now;
      this.#phase = AWAKE;
    }
    if (this.#lostMs === 0) return effects;
    const transitions = effects.transitions.map((one) =>
      one.kind === 'timer' ? { ...one, deadline: one.deadline + this.#lostMs } : one,
    );
    return { ...effects, transitions };
  }

  #toNodeTime(coreTime: Milliseconds | undefined): Milliseconds | undefined {
    return coreTime === undefined ? undefined : coreTime + this.#lostMs;
  }

  #onTimeout(now: Milliseconds): ReplicaEffects {
    const phase = this.#phase;
    if (phase.name === 'waking' && now < phase.until && !this.#isQuorum((node) => phase.heard.has(node))) {
      phase.at = Math.min(now + this.#options.heartbeatMs, phase.until);
      return { ...NO_EFFECTS, send: this.#heartbeats };
    }
    this.#phase = AWAKE;
    const effects = this.#stepCore({ kind: 'timeout' }, now);
    if (phase.name === 'waiting') return replaceTimeoutReason(effects, phase.reason);
    if (!this.#isLeader || now - this.#activeAt < IDLE_MS) return effects;
    const heartbeats = listAppendEntries(effects);
    const { commitIndex, lastIndex, durableIndex, transferTo } = this.#core.status;
    const isSettled = commitIndex === lastIndex && durableIndex === lastIndex && transferTo === null;
    if (!isSettled || heartbeats[0] === undefined) return effects;
    this.#heartbeats = heartbeats;
    this.#phase =
      phase.name === 'settling'
        ? phase
        : { name: 'settling', round: heartbeats[0].body.round, sleepers: new Set() };
    return markSleep(effects);
  }

  /** The leader sleeps last. If it did not wait for the replies, a lost heartbeat would cause an election. */
  #onReply(reply: AppendEntriesReply, effects: ReplicaEffects): ReplicaEffects {
    const phase = this.#phase;
    if (phase.name === 'waking' && reply.term === this.#heartbeats[0]?.term) phase.heard.add(reply.from);
    if (phase.name !== 'settling' || reply.term !== this.#heartbeats[0]?.term) return effects;
    if (reply.body.round < phase.round) return effects;
    const { sleepers } = phase;
    if (hasSleepMark(reply) && reply.body.matchIndex === this.#core.log.lastIndex) sleepers.add(reply.from);
    else sleepers.delete(reply.from);
    const { liveness } = this.#settings;
    if (this.#heartbeats.some(({ to }) => liveness.isLive(to) && !sleepers.has(to))) return effects;
    if (!this.#isQuorum((node) => sleepers.has(node) && liveness.isLive(node))) return effects;
    return this.#sleep(phase.round, `the range has had no request for ${IDLE_MS} ms`, effects);
  }

  #mayFollowToSleep(heartbeat: AppendEntries): boolean {
    if (!hasSleepMark(heartbeat) || !this.#settings.liveness.isLive(heartbeat.from)) return false;
    const { leader, term, commitIndex, lastIndex, durableIndex } = this.#core.status;
    const isCaughtUp = [commitIndex, lastIndex, durableIndex].every(
      (at) => at === heartbeat.body.leaderCommit,
    );
    return leader === heartbeat.from && term === heartbeat.term && isCaughtUp;
  }

  #sleep(round: number, reason: string, effects: ReplicaEffects): ReplicaEffects {
    this.#phase = { name: 'asleep', round, leaseEndsAt: this.#toNodeTime(this.#lease.getEnd(this.#options)) };
    return withTransition(effects, { kind: 'sleep', reason });
  }

  #stepSleepingLeader(
    input: ReplicaInput,
    message: RaftMessage | undefined,
    round: number,
    now: Milliseconds,
  ): ReplicaEffects {
    const effects = this.#stepCore(input, now);
    const isExpected =
      message?.type === 'AppendEntriesReply' &&
      this.#isLeader &&
      (hasSleepMark(message) || message.body.round < round);
    const reason = describeActivity(input) ?? (message && !isExpected ? describeMessage(message) : undefined);
    return reason === undefined ? effects : this.#wake({ kind: 'wake', reason }, effects, now);
  }

  #stepSleepingFollower(
    input: ReplicaInput,
    message: RaftMessage | undefined,
    round: number,
    now: Milliseconds,
  ): ReplicaEffects {
    const { leader, term } = this.#core.status;
    const isFromLeader = message?.from === leader && message.term >= term;
    if (message && !isFromLeader && leader !== null && this.#isStickyAgainst(message, leader)) {
      const reason = `the range is asleep and the node of its leader ${leader} is live (leader stickiness)`;
      return {
        ...NO_EFFECTS,
        transitions: [{ kind: 'refuse', what: message.type, peer: message.from, reason }],
      };
    }
    const effects = this.#stepCore(input, now);
    if (isFromLeader && message.type === 'AppendEntries' && message.term === term) {
      if (this.#mayFollowToSleep(message)) return markSleep(effects);
      // A heartbeat that was overtaken by the request to sleep is no sign of activity.
      if (message.body.round < round) return effects;
    }
    const hasChanged = hasKind(effects, 'role') || hasKind(effects, 'term') || hasKind(effects, 'leader');
    if (!hasChanged && !(isFromLeader && message.type !== 'ReadIndexReply'))
      return { ...effects, transitions: effects.transitions.filter(({ kind }) => kind !== 'timer') };
    const reason = message ? describeMessage(message) : 'an operator command arrived';
    return this.#wake({ kind: 'wake', reason }, effects, now);
  }

  /** Node liveness takes the place of the leader's heartbeats in leader stickiness (dissertation §4.2.3). */
  #isStickyAgainst(message: RaftMessage, leader: NodeId): boolean {
    if (message.type !== 'PreVote' && message.type !== 'RequestVote') return false;
    return (
      this.#options.checkQuorum && message.body.transfer !== true && this.#settings.liveness.isLive(leader)
    );
  }

  #findLivenessWake({ peer, kind }: LivenessChange): Wake | undefined {
    const isRelevant = this.#isLeader
      ? this.#heartbeats.some(({ to }) => to === peer) &&
        (kind !== 'silent' || !this.#isQuorum((node) => this.#settings.liveness.isLive(node)))
      : peer === this.#core.status.leader && kind !== 'returned';
    if (!isRelevant) return undefined;
    if (kind === 'silent')
      return {
        kind: 'wake',
        reason: `no node heartbeat from ${peer} for ${NODE_SILENCE_MS} ms`,
        silent: peer,
      };
    return { kind: 'wake', reason: kind === 'restarted' ? `${peer} has restarted` : `${peer} is live again` };
  }

  /** Wakes the replica, after the core has handled the input that `effects` result from. */
  #wake(wake: Wake, effects: ReplicaEffects, now: Milliseconds): ReplicaEffects {
    const transitions: ReplicaTransition[] = [wake, ...effects.transitions];
    this.#phase = AWAKE;
    if (this.#isLeader) {
      const { heartbeatMs } = this.#options;
      const until = now + getStepDownMs(this.#options);
      this.#phase = { name: 'waking', at: now + heartbeatMs, until, heard: new Set() };
      transitions.push({
        kind: 'timer',
        timer: 'heartbeat',
        deadline: now + heartbeatMs,
        timeoutMs: heartbeatMs,
      });
      const reached = listAppendEntries(effects).map(({ to }) => to);
      const send = [...effects.send, ...this.#heartbeats.filter(({ to }) => !reached.includes(to))];
      return { ...effects, send, transitions };
    }
    const { deadline } = this;
    if (deadline === undefined || hasKind(effects, 'timer')) return { ...effects, transitions };
    let at = deadline;
    if (deadline <= now) {
      at = now + this.#drawWaitMs(wake);
      this.#phase = {
        name: 'waiting',
        at,
        reason: `it woke (${wake.reason}) and waited ${Math.round(at - now)} ms`,
      };
    }
    transitions.push({ kind: 'timer', timer: 'election', deadline: at, timeoutMs: at - now });
    return { ...effects, transitions };
  }

  /** A silent leader has used up its time already. In other cases an election may be in progress. */
  #drawWaitMs({ silent }: Wake): Milliseconds {
    const { min, max } =
      silent === undefined ? this.#options.electionTimeoutMs : { min: 0, max: WAKE_JITTER_MS };
    return min + (max - min) * this.#settings.random();
  }

  /** True if this replica and the members that satisfy `counts` form a quorum. */
  #isQuorum(counts: (node: NodeId) => boolean): boolean {
    const { id, configuration } = this.#core.status;
    return isQuorum(configuration.configuration, (node) => node === id || counts(node));
  }
}

/** Describes an input that keeps the group awake. Returns undefined for any other input. */
function describeActivity(input: ReplicaInput): string | undefined {
  if (input.kind === 'propose' || input.kind === 'read') return 'a client request arrived';
  if (input.kind === 'operator') return 'an operator command arrived';
  return input.kind === 'receive' && input.message.type === 'ReadIndex'
    ? describeMessage(input.message)
    : undefined;
}

function describeMessage({ type, from }: Message): string {
  return `${type} from ${from} arrived`;
}
