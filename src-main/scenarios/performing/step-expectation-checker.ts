/** Evaluates a step's expectations, either immediately or over an interval that starts at the step. */
import { getHighestCommitIndex } from '../../trace/model/state/members.ts';
import { isMember } from '../../consensus/members.ts';
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { describeMembers } from '../../trace/model/state/members.ts';
import { listLogTerms } from '../../trace/model/state/given-logs-state.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { formatMeasurement, formatExactNumber } from '../../text/amounts.ts';
import { formatList, pluralizePlain } from '../../text/words.ts';
import {
  parseWriteAvailabilityExpectation,
  IN_FLIGHT_GRACE_PERIOD_MS,
  type WriteAvailabilityExpectation,
} from '../expected-writes.ts';
import { describeExpectation } from '../language/describe-expectation.ts';
import type { Expectation } from '../language/expectation.ts';
import type { TargetResolver } from './target-resolver.ts';
import { findCommittedConfiguration } from '../../control/committed-configuration.ts';
import { captureWaitStartPosition, countAcknowledged, type ConditionEvaluator } from './conditions.ts';
import {
  findLeader,
  hasLeader,
  type ClusterObserver,
  type ObservedClusterState,
} from '../../control/live-state.ts';
import type { ExpectationResult, Measurement } from './expectation-result.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { pause } from '../../control/control-clock.ts';
import { BEHIND_MS_MAX } from './until-recorded.ts';

/** An unknown result never counts as a pass. */
const NOT_RECORDED: Measurement = {
  met: false,
  measured: `unknown: the recording is more than ${BEHIND_MS_MAX / 1000} s behind the run`,
};

/** What was recorded during an interval. */
interface ObservedInterval {
  readonly untilNs: Nanoseconds;
  /** The number of acknowledged writes. */
  readonly writes: number;
}

export class StepExpectationChecker {
  readonly #live: ClusterObserver;
  readonly #cluster: ControllableCluster;
  readonly #cast: TargetResolver;
  readonly #conditions: ConditionEvaluator;
  readonly #signal: AbortSignal | undefined;

  constructor(
    live: ClusterObserver,
    cluster: ControllableCluster,
    cast: TargetResolver,
    conditions: ConditionEvaluator,
    signal: AbortSignal | undefined,
  ) {
    this.#live = live;
    this.#cluster = cluster;
    this.#cast = cast;
    this.#conditions = conditions;
    this.#signal = signal;
  }

  /** @param afterNs The time of the latest action. A `that` condition counts no earlier event, even if it arrives late. */
  async meet(expectation: Expectation, withinMs: number, afterNs?: Nanoseconds): Promise<ExpectationResult> {
    const { leader, leaderWithin } = expectation;
    if (this.#cluster.groupMembers !== undefined && (leader ?? leaderWithin) !== undefined) {
      const ms = leaderWithin ?? withinMs;
      const text = `every range has a leader within ${formatExactNumber(ms)} ms`;
      return { text, ...(await this.#everyGroupLed(ms)) };
    }
    // Resolving any other target could draw a random node, and so change the run.
    const findNode = (target: string): string | undefined =>
      target.startsWith('$') ? this.#cast.now(target)[0] : undefined;
    const text = describeExpectation(expectation, { findNode });
    return { text, ...(await this.#measure(expectation, text, withinMs, afterNs)) };
  }

  /** @param text Labels the waits that the check records in the trace. */
  async #measure(
    expectation: Expectation,
    text: string,
    withinMs: number,
    afterNs?: Nanoseconds,
  ): Promise<Measurement> {
    const { leader, leaderWithin, noLeader, logsIdentical, log } = expectation;
    const { commitWithin, noLeaderChange, nodeDown, that, configuration } = expectation;
    if (leader !== undefined) return this.#leader(leader, withinMs);
    if (leaderWithin !== undefined) return this.#leaderWithin(leaderWithin, text);
    if (noLeader !== undefined) return this.#noLeader(noLeader.for, noLeader.among, text);
    const writes = parseWriteAvailabilityExpectation(expectation);
    if (writes?.forMs !== undefined) return this.#writes(writes, writes.forMs, text);
    if (logsIdentical !== undefined) return this.#logsIdentical(withinMs);
    if (log !== undefined) return this.#log(log.node, log.terms, withinMs);
    if (commitWithin !== undefined) return this.#commitWithin(commitWithin, text);
    if (noLeaderChange?.for !== undefined) return this.#noLeaderChange(noLeaderChange.for, text);
    if (nodeDown !== undefined) return this.#nodeDown(nodeDown.node, nodeDown.saying, withinMs);
    if (configuration !== undefined) return this.#configuration(configuration, withinMs);
    if (that !== undefined) {
      const since = { ...captureWaitStartPosition(this.#live), afterNs };
      const met = await this.#becomesTrue((seen) => this.#conditions.holds(that, since, seen), withinMs);
      return {
        met,
        measured: met ? 'true' : 'never became true',
      };
    }
    throw new Error('This expectation can only be evaluated after the run.');
  }

  async #leader(expected: string, withinMs: number): Promise<Measurement> {
    const is = (found: NodeId | undefined): boolean =>
      found !== undefined && (expected === 'any' || found === expected);
    const met = await this.#becomesTrue((seen) => is(findLeader(seen)), withinMs);
    const found = findLeader(this.#live.latest);
    return { met, measured: found === undefined ? 'no leader' : `${found} is the leader` };
  }

  async #everyGroupLed(withinMs: number): Promise<Measurement> {
    const begunNs = this.#cluster.nowNs;
    const met = await this.#becomesTrue(hasLeader, withinMs);
    const measured = met
      ? `after ${formatMeasurement((this.#cluster.nowNs - begunNs) / 1e6)} ms`
      : `${pluralizePlain(this.#live.latest?.unavailableGroups ?? 0, 'range')} without a leader`;
    return { met, measured };
  }

  async #leaderWithin(withinMs: number, text: string): Promise<Measurement> {
    const seen = await this.#findWithin(withinMs, text, (shown, elected) => findLeader(shown) ?? elected[0]);
    if (seen === undefined) return NOT_RECORDED;
    const { found, afterMs } = seen;
    const measured = found === undefined ? 'no leader' : `${found} after ${formatMeasurement(afterMs)} ms`;
    return { met: found !== undefined, measured };
  }

  async #noLeader(forMs: number, among: readonly string[] | undefined, text: string): Promise<Measurement> {
    const nodes = among === undefined ? undefined : await this.#cast.resolveAll(among);
    const whom = nodes === undefined ? 'no node' : `none of ${formatList(nodes)}`;
    const isMeant = (id: NodeId): boolean => nodes === undefined || nodes.includes(id);
    const leads = ({ id, role, status }: NodeState): boolean =>
      role === 'leader' && status === 'running' && isMeant(id);
    const seen = await this.#findWithin(
      forMs,
      text,
      ({ state }, elected) => elected.find(isMeant) ?? state.nodes.find(leads)?.id,
    );
    if (seen === undefined) return NOT_RECORDED;
    const { found } = seen;
    return { met: found === undefined, measured: found === undefined ? whom : `${found} was leader` };
  }

  async #writes(writes: WriteAvailabilityExpectation, forMs: number, text: string): Promise<Measurement> {
    if (writes.mustStop) await this.#pause(writes.graceMs);
    const seen = await this.#observeInterval(forMs, text);
    return seen === undefined ? NOT_RECORDED : writes.meet(seen.writes);
  }

  /** Compares the logs of all running members. */
  async #logsIdentical(withinMs: number): Promise<Measurement> {
    const met = await this.#becomesTrue(({ state }) => {
      const members = this.#members(state.nodes);
      const [first] = members;
      return first !== undefined && members.every((node) => isSameLog(first, node));
    }, withinMs);
    const members = this.#members(this.#live.latest?.state.nodes ?? []);
    const measured = members
      .map((node) => `${node.id} ${node.lastIndex}@${lastTerm(node) ?? '–'}`)
      .join(', ');
    return { met, measured };
  }

  #members(nodes: readonly NodeState[]): readonly NodeState[] {
    const known = findCommittedConfiguration(this.#live.latest);
    return nodes.filter(
      ({ id, status }) => status === 'running' && (known === undefined || isMember(known, id)),
    );
  }

  async #log(target: string, terms: readonly number[], withinMs: number): Promise<Measurement> {
    const id = await this.#cast.one(target);
    const termsOf = (node: NodeState | undefined): string => (node ? listLogTerms(node).join(' ') : '');
    const wanted = terms.join(' ');
    const met = await this.#becomesTrue(
      ({ state }) => termsOf(state.nodes.find((node) => node.id === id)) === wanted,
      withinMs,
    );
    const found = termsOf(this.#live.node(id)) || 'nothing';
    return { met, measured: found };
  }

  /**
   * Checks that a new write is committed and acknowledged within `withinMs`. Operations that were already in
   * flight do not count.
   */
  async #commitWithin(withinMs: number, text: string): Promise<Measurement> {
    const begunNs = this.#cluster.nowNs;
    const fromNs = begunNs + IN_FLIGHT_GRACE_PERIOD_MS * 1e6;
    const endNs = begunNs + withinMs * 1e6;
    let before: { readonly acknowledged: number; readonly commit: number } | undefined;
    const seen = await this.#findWithin(withinMs, text, ({ atNs, state }) => {
      const commit = getHighestCommitIndex(state.nodes);
      const { acknowledged } = state.operations;
      if (atNs > endNs) return undefined;
      if (before === undefined && atNs >= fromNs) before = { acknowledged, commit };
      const isNew = before !== undefined && acknowledged > before.acknowledged && commit > before.commit;
      return isNew ? true : undefined;
    });
    if (seen === undefined) return NOT_RECORDED;
    const met = seen.found === true;
    return { met, measured: met ? `after ${formatMeasurement(seen.afterMs)} ms` : 'none' };
  }

  async #noLeaderChange(forMs: number, text: string): Promise<Measurement> {
    const { position } = captureWaitStartPosition(this.#live);
    const begunNs = this.#cluster.nowNs;
    const seen = await this.#observeInterval(forMs, text);
    if (seen === undefined) return NOT_RECORDED;
    const elected = this.#electedSince(position, begunNs, seen.untilNs);
    return {
      met: elected.length === 0,
      measured: elected.length === 0 ? 'none' : `${elected.join(', ')} elected`,
    };
  }

  async #nodeDown(target: string, saying: string | undefined, withinMs: number): Promise<Measurement> {
    const id = await this.#cast.one(target);
    const matches = (node: NodeState | undefined): boolean =>
      node !== undefined &&
      ['failed', 'killed', 'stopped'].includes(node.status) &&
      (saying === undefined || (node.error ?? '').toLowerCase().includes(saying.toLowerCase()));
    const met = await this.#becomesTrue(
      ({ state }) => matches(state.nodes.find((node) => node.id === id)),
      withinMs,
    );
    const node = this.#live.node(id);
    return { met, measured: `${node?.status ?? 'unknown'}: ${node?.error ?? 'no error message'}` };
  }

  async #configuration(
    { voters, learners }: { readonly voters: readonly NodeId[]; readonly learners: readonly NodeId[] },
    withinMs: number,
  ): Promise<Measurement> {
    const described = (some: readonly NodeId[], others: readonly NodeId[]): string =>
      describeMembers({
        voters: [...some].sort(),
        learners: [...others].sort(),
        outgoing: [],
        learnersNext: [],
        autoLeave: false,
        storage: {},
      });
    const wanted = described(voters, learners);
    const found = (seen: Pick<ObservedClusterState, 'state'> | undefined): string => {
      const known = findCommittedConfiguration(seen);
      if (known === undefined) return 'unknown';
      return known.outgoing.length > 0 ? describeMembers(known) : described(known.voters, known.learners);
    };
    const met = await this.#becomesTrue((seen) => found(seen) === wanted, withinMs);
    return { met, measured: found(this.#live.latest) };
  }

  /** Returns the nodes that were elected between `fromNs` and `toNs`, looking at events after `position`. */
  #electedSince(position: number, fromNs: Nanoseconds, toNs = Infinity): NodeId[] {
    return this.#live
      .eventsSince(position)
      .filter(({ atNs }) => atNs >= fromNs && atNs <= toNs)
      .filter((event) => event.kind === 'role' && event.to === 'leader')
      .map(({ source }) => source);
  }

  /**
   * Waits for `forMs` and returns what was recorded during that interval. Events are recorded with a delay,
   * so the method waits for the recording to catch up, both at the start and at the end of the interval.
   * Resolves to undefined if the recording does not catch up.
   */
  async #observeInterval(forMs: number, text: string): Promise<ObservedInterval | undefined> {
    const begun = await this.#recorded(this.#cluster.nowNs, text);
    if (begun === undefined) return undefined;
    const endNs = begun.atNs + forMs * 1e6;
    await this.#pause((endNs - this.#cluster.nowNs) / 1e6);
    // Timers may fire a little early, so cap the end of the interval at the current time.
    const untilNs = Math.min(endNs, this.#cluster.nowNs);
    const ended = await this.#recorded(untilNs, text);
    return ended && { untilNs, writes: ended.writes - begun.writes };
  }

  /**
   * Calls `look` on each update of the cluster state for the next `forMs` milliseconds, including updates
   * that arrive late. `look` also receives the nodes elected so far. Resolves to the first result of `look`
   * that is not undefined and the time it took to appear, or to undefined if the updates do not catch up with
   * the run.
   */
  async #findWithin<T>(
    forMs: number,
    text: string,
    look: (seen: ObservedClusterState, elected: readonly NodeId[]) => T | undefined,
  ): Promise<{ readonly found: T | undefined; readonly afterMs: number } | undefined> {
    const { position } = captureWaitStartPosition(this.#live);
    const begunNs = this.#cluster.nowNs;
    const endNs = begunNs + forMs * 1e6;
    const find = (seen: ObservedClusterState) => {
      if (seen.atNs < begunNs) return undefined;
      const elected = this.#electedSince(position, begunNs, endNs);
      // Ignore nodes that were elected after the interval ended.
      const later = this.#electedSince(position, endNs);
      const nodes = seen.state.nodes.filter(({ id }) => !later.includes(id));
      const found = look({ ...seen, state: { ...seen.state, nodes } }, elected);
      return found === undefined ? undefined : { found, afterMs: (seen.atNs - begunNs) / 1e6 };
    };
    const none = { found: undefined, afterMs: forMs };
    const soon = await this.#live.until(find, forMs, this.#signal);
    if (soon !== undefined || this.#isEnding()) return soon ?? none;
    // Timers may fire a little early, so cap the end of the interval at the current time.
    const untilNs = Math.min(endNs, this.#cluster.nowNs);
    const late = await this.#awaitRecording(
      text,
      (seen) => find(seen) ?? (seen.atNs >= untilNs ? none : undefined),
    );
    return late ?? (this.#isEnding() ? none : undefined);
  }

  /**
   * Waits until events have been recorded up to `fromNs`, then returns the time reached and the number of
   * acknowledged writes. If the run is stopping, returns the latest values instead.
   */
  async #recorded(
    fromNs: Nanoseconds,
    text: string,
  ): Promise<{ readonly atNs: Nanoseconds; readonly writes: number } | undefined> {
    const counts = ({ atNs, state }: ObservedClusterState) => ({ atNs, ...countAcknowledged(state) });
    const seen = await this.#awaitRecording(text, (shown) =>
      shown.atNs >= fromNs ? counts(shown) : undefined,
    );
    const { latest } = this.#live;
    return seen ?? (this.#isEnding() && latest !== undefined ? counts(latest) : undefined);
  }

  /**
   * Calls `look` on each new update of the cluster state. Resolves to the first result that is not undefined,
   * or to undefined on timeout.
   */
  #awaitRecording<T>(
    text: string,
    look: (seen: ObservedClusterState) => T | undefined,
  ): Promise<T | undefined> {
    // Record an event so that the recording advances even if the cluster is idle.
    this.#cluster.recordOperator({ kind: 'wait', until: text }, 'scenario');
    return this.#live.until(look, BEHIND_MS_MAX, this.#signal);
  }

  async #becomesTrue(is: (seen: ObservedClusterState) => boolean, withinMs: number): Promise<boolean> {
    const seen = await this.#live.until((latest) => (is(latest) ? true : undefined), withinMs, this.#signal);
    return seen === true;
  }

  /** True if the run is stopping. */
  #isEnding(): boolean {
    return this.#signal?.aborted === true;
  }

  async #pause(ms: number): Promise<void> {
    await pause(this.#live.clock, ms, this.#signal);
  }
}

/** Returns the term of the last entry. For a fully compacted log, that is the snapshot's term. */
function lastTerm({ log, snapshot }: NodeState): Term | undefined {
  return log.at(-1)?.term ?? snapshot?.term;
}

/**
 * True if two nodes have the same log. Log hashes are compared only if both are known: a restarted node does
 * not report its hash until its first append.
 */
function isSameLog(one: NodeState, other: NodeState): boolean {
  const sameHash = one.lastHash === 0 || other.lastHash === 0 || one.lastHash === other.lastHash;
  return (
    one.lastIndex === other.lastIndex &&
    lastTerm(one) === lastTerm(other) &&
    one.commit === other.commit &&
    sameHash
  );
}
