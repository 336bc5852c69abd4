/** Compares the counts, quorums and reasons behind a run's opening lines, narration and fates with what its replicas did. */
import type {
  Incident,
  QuorumCount,
  TraceCheckResult,
  TraceQueryFunction,
} from '../../src-main/api/index.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import type { Happening, NarratedCount } from '../../src-main/explain/narration/happening.ts';
import { loadNarration } from '../../src-main/explain/narration/load-narration.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { evaluateSimulatedRun, withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import { withTraceQueries } from '../../src-main/trace/reader/open.ts';
import { compareFatesAt, INSTANT_NS, planFateRun, type FateComparison } from '../fates/compare-fates.ts';
import type { FateRun } from '../fates/generate-writes.ts';
import { LogOracle } from '../fates/log-oracle.ts';
import { Random } from '../twins/random.ts';
import { Comparisons } from '../twins/twin.ts';
import { countTruly, ReplicaOracle, type Belief, type Decision, type TrueVoters } from './replica-oracle.ts';

export interface ExplanationComparison {
  /** How many facts of each kind were compared. */
  readonly compared: Record<string, number>;
  readonly differences: string[];
}

const NARRATED_TIMES = 25;
/** Too few running voters for this long must show as an outage. */
const LONG_NS = 1e9;

export async function compareExplanations(run: FateRun): Promise<ExplanationComparison> {
  const planned = planFateRun(run);
  const sizes = (planned.options as { quorums?: { prepare: number; accept: number } }).quorums;
  const logs = new LogOracle(sizes?.accept || 3);
  const replicas = new ReplicaOracle();
  const stops = [logs.watch(run.protocol), replicas.watch(run.protocol)];
  const stopWatching = () =>
    stops
      .splice(0)
      .reverse()
      .forEach((stop) => stop());
  const ids: string[] = [];
  const onClusterEvent = (event: { kind: string; call?: string; operation?: string }) => {
    if (event.kind === 'invoke' && event.call !== 'get') ids.push(event.operation!);
  };
  return withSimulatedTrace({ ...planned, onClusterEvent }, async (simulated) => {
    const { traceFile, performed } = simulated;
    stopWatching();
    // This adds the comparison with the disks to the trace, as a run does.
    await evaluateSimulatedRun(simulated);
    return withTraceQueries(traceFile, { foreign: false }, async (ask) => {
      const judge = new Judge(ask, replicas, logs, run.protocol === 'raft', sizes);
      if (performed.failure !== null) judge.count('runs that ended early');
      const { durationNs } = await ask('info', {});
      const random = new Random(run.seed);
      const notable = replicas.decisions.filter(({ transition: { kind } }) =>
        /^(role|vote|refuse|commit|truncate|choose|configuration|append|accept)$/.test(kind),
      );
      const times = Array.from({ length: NARRATED_TIMES }, (_, at) =>
        at % 5 === 0 ? random.integer(0, durationNs) : random.pick(notable).atNs + INSTANT_NS,
      );
      await judge.compareOpening(await checkTrace(traceFile), durationNs);
      for (const atNs of times) await judge.compareNarration(Math.min(atNs, durationNs));
      const fates: FateComparison = { fates: [], errors: [] };
      for (const atNs of [...times.slice(0, 3), durationNs])
        await compareFatesAt(ask, logs, ids, Math.min(atNs, durationNs), sizes?.accept, fates);
      for (const fate of fates.fates) judge.count(`fates: ${fate}`);
      return { compared: judge.compared, differences: [...judge.comparisons.differences, ...fates.errors] };
    });
  }).finally(stopWatching);
}

function sortCount({ isQuorum, name, sets }: QuorumCount) {
  return {
    isQuorum,
    name,
    sets: sets.map(({ voters, needed, counted }) => ({
      voters: voters.toSorted(),
      needed,
      counted: counted.toSorted(),
    })),
  };
}

class Judge {
  readonly compared: Record<string, number> = {};
  readonly comparisons = new Comparisons();
  readonly #ask: TraceQueryFunction;
  readonly #replicas: ReplicaOracle;
  readonly #logs: LogOracle;
  readonly #isRaft: boolean;
  readonly #sizes: { prepare: number; accept: number } | undefined;

  constructor(
    ask: TraceQueryFunction,
    replicas: ReplicaOracle,
    logs: LogOracle,
    isRaft: boolean,
    sizes?: { prepare: number; accept: number },
  ) {
    this.#ask = ask;
    this.#replicas = replicas;
    this.#logs = logs;
    this.#isRaft = isRaft;
    this.#sizes = sizes;
  }

  count(what: string): void {
    this.compared[what] = (this.compared[what] ?? 0) + 1;
  }

  async compareOpening(check: TraceCheckResult, endNs: number): Promise<void> {
    const { incidents, lostWrites } = await loadSummary(this.#ask, check);
    const { operations } = await this.#ask('operations', { fromNs: 0, toNs: endNs + 1, limit: 5_000 });
    const findTruth = this.#logs.at(endNs);
    const lost = operations.filter(
      ({ id, call, outcome }) => call !== 'get' && outcome === 'ok' && findTruth(id, true).fate === 'lost',
    );
    if (lost.length > 0) this.count('opening: runs with lost writes');
    this.comparisons.equal('the lost writes of the opening', lostWrites ?? 0, lost.length);
    for (const incident of incidents) {
      if (incident.lostMajority) this.#compareLostQuorum(incident);
      for (const claim of incident.claims) {
        if (claim.type === 'leader-lost' && claim.reason !== undefined)
          this.#compareReason('opening', { node: claim.node, reason: claim.reason }, ['role'], Infinity);
        if (claim.type !== 'leader-elected') continue;
        this.count('opening: elected leaders');
        const win = this.#findRole(claim.node, 'leader', claim.term, claim.atNs);
        this.comparisons.assert(`${claim.node} was elected in term ${claim.term}`, win !== undefined);
      }
    }
    await this.#findMissedOutages();
  }

  /** At some time of the incident, exactly those voters must have been down, and the others no quorum. */
  #compareLostQuorum({ lostMajority, atNs, toNs, number }: Incident): void {
    this.count('opening: lost quorums');
    const { nodes, voters, joint, hasMore } = lostMajority!;
    const changes = this.#replicas.running
      .map((one) => one.atNs)
      .filter((ns) => atNs <= ns && ns <= (toNs ?? Infinity));
    const isTrue = [atNs, ...changes].some((ns) => {
      const running = this.#replicas.listRunning(ns);
      return this.#listVotersInForce(ns).some((belief) => {
        const all = [...new Set([...belief.voters, ...belief.outgoing])];
        const down = all.filter((node) => !running.includes(node));
        const others = all.filter((node) => !nodes.includes(node));
        return (
          all.length === voters &&
          belief.outgoing.length > 0 === (joint !== undefined) &&
          nodes.every((node) => down.includes(node)) &&
          (hasMore || down.length === nodes.length) &&
          [this.#sizes?.prepare, this.#sizes?.accept].some(
            (size) => !countTruly(belief, size, others).isQuorum,
          )
        );
      });
    });
    this.comparisons.assert(`the lost quorum of incident ${number}`, isTrue, lostMajority);
  }

  async #findMissedOutages(): Promise<void> {
    const { outages } = await this.#ask('outages', {});
    const { running } = this.#replicas;
    for (const [at, { atNs, nodes }] of running.slice(0, -1).entries()) {
      const middleNs = atNs + LONG_NS / 2;
      if (running[at + 1]!.atNs - atNs < LONG_NS) continue;
      if (
        this.#replicas
          .listBeliefs(middleNs)
          .some((one) => countTruly(one, this.#sizes?.accept, nodes).isQuorum)
      )
        continue;
      this.count('opening: times without a quorum');
      const isReported = outages.some(
        ({ fromNs, toNs }) => fromNs < running[at + 1]!.atNs && atNs < (toNs ?? Infinity),
      );
      this.comparisons.assert(`an outage while only ${nodes.join()} ran, from ${atNs} ns`, isReported);
    }
  }

  /** The voters of the latest leader while it still leads. Otherwise the replicas may disagree. */
  #listVotersInForce(atNs: number): Belief[] {
    const beliefs = this.#replicas.listBeliefs(atNs);
    const [leader] = beliefs.filter(({ role }) => role === 'leader').sort((a, b) => b.term - a.term);
    return leader ? [leader] : beliefs;
  }

  async compareNarration(atNs: number): Promise<void> {
    const state = await this.#ask('stateAt', { atNs });
    const { happenings, pending } = await loadNarration(this.#ask, await this.#ask('info', {}), state);
    const kinds = { 'step-down': ['role'], removed: ['truncate'], ballot: ['ballot', 'refuse'] };
    for (const happening of happenings) {
      for (const quoted of happening.reasons ?? [])
        this.#compareReason(
          happening.topic,
          quoted,
          kinds[happening.topic as keyof typeof kinds] ?? ['refuse'],
          atNs,
        );
      for (const count of happening.counts ?? [])
        if (happening.topic === 'elected' || happening.topic === 'candidacy')
          this.#compareVotes(happening, count, atNs);
        else await this.#compareCopies(happening.topic, count, atNs);
    }
    if (pending?.count) await this.#compareCopies('pending', pending.count, atNs);
  }

  #compareReason(
    topic: string,
    { node, reason }: { node: string; reason: string },
    kinds: string[],
    atNs: number,
  ): void {
    this.count(`reasons: ${topic}`);
    const isOwn = this.#replicas.decisions.some(
      ({ transition, ...one }) =>
        one.node === node &&
        one.atNs <= atNs &&
        kinds.includes(transition.kind) &&
        'reason' in transition &&
        transition.reason === reason,
    );
    this.comparisons.assert(`${topic} at ${atNs} ns: ${node} gave the reason`, isOwn, reason);
  }

  #findRole(node: string, role: string, term: number | null, atNs: number): Decision | undefined {
    return this.#replicas.decisions.findLast(
      ({ transition, ...one }) =>
        one.node === node &&
        one.atNs <= atNs &&
        transition.kind === 'role' &&
        transition.to === role &&
        transition.term === term,
    );
  }

  #compareVotes({ topic, subject }: Happening, count: NarratedCount, atNs: number): void {
    const [node, term] = [count.subject, Number(subject)];
    const candidacy = this.#findRole(node, 'candidate', term, atNs);
    const preCandidacy = this.#findRole(node, 'pre-candidate', term - 1, atNs);
    const decision =
      topic === 'elected' ? this.#findRole(node, 'leader', term, atNs) : (candidacy ?? preCandidacy);
    const what = `${topic} of ${node} in term ${term}, at ${atNs} ns`;
    if (decision === undefined) return this.comparisons.assert(what, false);
    const listGrants = (isPre: boolean, fromNs: number, toNs: number): string[] =>
      this.#replicas.grants
        .slice(0, topic === 'elected' ? decision.grants : undefined)
        .filter(
          (one) =>
            one.to === node &&
            one.term === term &&
            (one.type === 'PreVoteReply') === isPre &&
            fromNs <= one.atNs &&
            one.atNs <= toNs,
        )
        .map(({ from }) => from);
    const cast = this.#replicas.beliefs
      .filter((one) => one.atNs <= atNs && one.term === term && one.votedFor === node)
      .map((one) => one.node);
    const endNs = this.#replicas.beliefs.find(
      (one) => one.node === node && one.atNs > decision.atNs && one.role !== 'pre-candidate',
    )?.atNs;
    const voters =
      topic === 'elected'
        ? [node, ...listGrants(false, 0, decision.atNs)]
        : candidacy
          ? cast
          : [node, ...listGrants(true, decision.atNs, Math.min(atNs, endNs ?? atNs))];
    // An operator's forced cluster changes the voters in the step that elects its survivor.
    const isForced = decision.after.voters.length === 1 && decision.after.outgoing.length === 0;
    const truth = countTruly(isForced ? decision.after : decision.before, this.#sizes?.prepare, voters);
    this.count(`votes: ${topic}`);
    this.comparisons.equal(what, sortCount(count), truth);
  }

  async #compareCopies(topic: string, count: NarratedCount, atNs: number): Promise<void> {
    this.count(`copies: ${topic}`);
    const id = count.subject;
    const entry = (await this.#ask('fates', { atNs, operations: [id] })).writes[0]!.entry!;
    // A node that has just truncated the entry no longer counts, although its disk follows a moment later.
    const { nodes } = this.#logs.at(atNs)(id, false);
    const disks = this.#logs.followDisks({ ...entry, id }, atNs).disks.filter((node) => nodes.includes(node));
    const commit = this.#replicas.decisions.find(
      ({ transition, after }) =>
        transition.kind === 'commit' &&
        transition.from < entry.index &&
        entry.index <= transition.to &&
        after.term >= entry.term,
    );
    const creator = this.#replicas
      .listBeliefs(atNs)
      .find(({ node, role, term }) => node === entry.createdBy && role === 'leader' && term === entry.term);
    const possible: TrueVoters[] =
      topic === 'committed' && this.#isRaft && commit
        ? [commit.before]
        : creator
          ? [creator]
          : this.#listVotersInForce(atNs);
    const truths = possible.map((voters) => countTruly(voters, this.#sizes?.accept, disks));
    const said = sortCount(count);
    const truth = truths.find((one) => JSON.stringify(one) === JSON.stringify(said)) ?? truths[0];
    this.comparisons.equal(`the ${topic} write ${id} at ${atNs} ns`, said, truth);
  }
}
