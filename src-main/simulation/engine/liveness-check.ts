/**
 * The end of a run, in which liveness is checked. First a healthy majority must make progress on its own. Then all
 * faults heal: every member must catch up, the traffic must settle, and the cluster must survive a restart.
 */
import type { LogIndex, NodeId } from '../../consensus/replica.ts';
import { formatInteger } from '../../text/amounts.ts';
import type { EventHeader, EventPayload, Nanoseconds } from '../../trace/model/events.ts';
import { formatLinkName } from '../../trace/model/faults/links.ts';
import type { LivenessCheckPhase } from '../schedule/schedule.ts';
import { findDivergence } from './divergence.ts';
import type { SimulationViolation } from './finding.ts';
import { listIntactMembers } from './majorities.ts';
import type { SimClient } from './sim-client.ts';
import type { Simulation } from './simulation.ts';
import { beginRecovery, beginStablePhase } from './stable-phase.ts';

/** A part of the check. It yields the time to wait, and returns a sentence about the violation, if there is one. */
type LivenessSteps = Generator<Nanoseconds, string | undefined>;
type LivenessVerdict = Pick<SimulationViolation, 'rule' | 'text'>;

const PROBE_KEY = 'probe';
/** An idle link carries one message per heartbeat interval. These allow for a fast clock and the window's edges. */
const IDLE_RATE_MAX = 1.1;
const IDLE_MESSAGES_SLACK = 2;

export class LivenessCheck {
  /** True if the check failed because no write committed in time. */
  hasMissedCommit = false;
  readonly #simulation: Simulation;
  readonly #plan: LivenessCheckPhase;
  /** The client that gives the cluster something to commit. */
  #probe: SimClient | undefined;
  #probes = 0;
  /** The index of the probe's latest acknowledged write, or 0. */
  #acknowledged: LogIndex = 0;
  /** The most that any node has received of one snapshot. While it grows, a slow transfer is not stuck. */
  #snapshotBytes = 0;
  #leader: NodeId | undefined;
  #leaderChanges = 0;
  /** When the first write was acknowledged under the current leader. */
  #settledNs: Nanoseconds | undefined;
  /** While the traffic is measured, the nodes whose links count, and the number of messages sent on each link. */
  #traffic: { readonly nodes: readonly NodeId[]; readonly sent: Map<string, number> } | undefined;

  constructor(simulation: Simulation, plan: LivenessCheckPhase) {
    this.#simulation = simulation;
    this.#plan = plan;
  }

  feed(event: EventPayload, { source, atNs }: EventHeader): void {
    if (event.kind === 'role' && event.to === 'leader') {
      this.#leader = source;
      this.#leaderChanges++;
      this.#settledNs = undefined;
    } else if (event.kind === 'complete') {
      if (event.outcome !== 'ok' || !event.operation.startsWith(`${this.#probe?.id}/`)) return;
      this.#acknowledged = event.index ?? 0;
      this.#settledNs ??= atNs;
    } else if (event.kind === 'snapshot' && event.stage === 'receiving') {
      this.#snapshotBytes = Math.max(this.#snapshotBytes, event.bytes ?? 0);
    } else if (event.kind === 'send' && this.#traffic !== undefined) {
      const { nodes, sent } = this.#traffic;
      const link = formatLinkName(source, event.to);
      if (nodes.includes(source) && nodes.includes(event.to)) sent.set(link, (sent.get(link) ?? 0) + 1);
    }
  }

  *run(): Generator<Nanoseconds, LivenessVerdict | undefined> {
    this.#simulation.stabilize();
    return (
      this.#judge((yield* this.#checkStablePhase()) ?? (yield* this.#checkRecovery())) ??
      this.#judge(yield* this.#checkRestart())
    );
  }

  /** Nodes that have caught up must also agree. */
  #judge(problem: string | undefined): LivenessVerdict | undefined {
    if (problem !== undefined) return { rule: 'liveness', text: problem };
    const text = findDivergence(this.#simulation.nodes);
    return text === undefined ? undefined : { rule: 'state-machine-safety', text };
  }

  *#checkStablePhase(): LivenessSteps {
    const phase = beginStablePhase(this.#simulation, this.#plan);
    if (phase === undefined) return undefined;
    const { healthy, isCalm, isBridged } = phase;
    const problem =
      (yield* this.#awaitCommit()) ??
      (isCalm ? yield* this.#awaitLastingLeader() : undefined) ??
      // A partly connected node can lead without reaching every healthy node.
      (isBridged ? undefined : yield* this.#awaitCatchUp(healthy));
    return problem && `${problem}, although ${healthy.join(', ')} were healthy and connected`;
  }

  *#checkRecovery(): LivenessSteps {
    this.#simulation.stopClients();
    const members = beginRecovery(this.#simulation);
    if (members === undefined) return undefined;
    const problem = (yield* this.#replicateOneWrite(members)) ?? (yield* this.#awaitIdleLinks(members));
    return problem && `${problem}, although every fault had healed`;
  }

  /** A node that cannot start is reported like any other node that fails. */
  *#checkRestart(): LivenessSteps {
    const { nodes, book, record } = this.#simulation;
    for (const node of nodes.keys())
      book.restart(
        node,
        record({ kind: 'operator', command: { kind: 'restart', node }, origin: 'schedule' }),
      );
    const members = beginRecovery(this.#simulation);
    const problem = members && (yield* this.#replicateOneWrite(members));
    return problem && `${problem} after every node was restarted`;
  }

  *#replicateOneWrite(members: readonly NodeId[]): LivenessSteps {
    return (yield* this.#awaitCommit()) ?? (yield* this.#awaitCatchUp(members));
  }

  /** Starts a new probe, which keeps writing until it is stopped. */
  *#awaitCommit(): LivenessSteps {
    const { commitWithinNs, settleWithinNs, calmNs, probeNs } = this.#plan;
    this.#acknowledged = 0;
    this.#probe = this.#simulation.addClient({
      id: this.#probes++ === 0 ? PROBE_KEY : `${PROBE_KEY}${this.#probes}`,
      calls: Array.from({ length: Math.ceil((settleWithinNs + calmNs) / probeNs) }, (_, before) => ({
        number: before + 1,
        afterNs: probeNs,
        call: 'put',
        key: PROBE_KEY,
        read: 'log',
      })),
      attemptNs: this.#timeoutNs,
      // Without sessions, a write is not retried, so it must time out if it went to an isolated leader.
      attemptsMax: this.#simulation.options.clientSessions ? 10_000 : 1,
    });
    this.#probe.start();
    const isMet = yield* this.#wait(commitWithinNs, () => this.#acknowledged > 0);
    this.hasMissedCommit = !isMet;
    return isMet ? undefined : `no commit within ${formatMs(commitWithinNs)}`;
  }

  *#awaitLastingLeader(): LivenessSteps {
    const { atNs, settleWithinNs, calmNs } = this.#plan;
    const { timeline } = this.#simulation;
    while (this.#settledNs === undefined || timeline.nowNs < this.#settledNs + calmNs) {
      if (this.#settledNs === undefined && timeline.nowNs >= atNs + settleWithinNs)
        return `${this.#leaderChanges} leader changes within ${formatMs(settleWithinNs)} (last leader: ${this.#leader ?? 'none'})`;
      yield this.#heartbeatNs;
    }
    return undefined;
  }

  *#awaitCatchUp(healthy: readonly NodeId[]): LivenessSteps {
    const problem = yield* this.#awaitApplied(healthy);
    if (problem === undefined || !this.#leaderNeedsWrite) return problem;
    return (yield* this.#awaitCommit()) ?? (yield* this.#awaitApplied(healthy));
  }

  /** Without a no-op, a new Raft leader learns what its predecessor committed only through a write (Raft §5.4.2). */
  get #leaderNeedsWrite(): boolean {
    const { options, leader } = this.#simulation;
    const status = leader?.status;
    const lacksNoOp = 'termStartNoOp' in options && !options.termStartNoOp;
    return (
      lacksNoOp &&
      status !== undefined &&
      status.commitIndex < this.#acknowledged &&
      status.runs.at(-1)?.term !== status.term
    );
  }

  /**
   * Waits until those of the given nodes that are members have applied the probe's latest write. The clients stop,
   * because their writes could hide a node that catches up only while the log grows, or outrun a slow snapshot.
   */
  *#awaitApplied(healthy: readonly NodeId[]): LivenessSteps {
    this.#simulation.stopClients();
    const { nodes } = this.#simulation;
    const { settleWithinNs } = this.#plan;
    const index = this.#acknowledged;
    const listBehind = (): NodeId[] =>
      listIntactMembers(nodes, 'every').filter(
        (id) => healthy.includes(id) && (nodes.get(id)?.store.applied ?? 0) < index,
      );
    this.#snapshotBytes = 0;
    for (let bytes = -1; this.#snapshotBytes > bytes;) {
      bytes = this.#snapshotBytes;
      if (yield* this.#wait(settleWithinNs, () => listBehind().length === 0)) return undefined;
    }
    return `${listBehind().join(', ')} made no progress towards index ${index} for ${formatMs(settleWithinNs)}`;
  }

  /** Waits for one election timeout in which no link carries more than heartbeats. */
  *#awaitIdleLinks(nodes: readonly NodeId[]): LivenessSteps {
    const { settleWithinNs } = this.#plan;
    const idleMax = Math.ceil((IDLE_RATE_MAX * this.#timeoutNs) / this.#heartbeatNs) + IDLE_MESSAGES_SLACK;
    for (let waitedNs = this.#timeoutNs; ; waitedNs += this.#timeoutNs) {
      const sent = new Map<string, number>();
      this.#traffic = { nodes, sent };
      yield this.#timeoutNs;
      this.#traffic = undefined;
      const busy = [...sent].find(([, count]) => count > idleMax);
      if (busy === undefined) return undefined;
      if (waitedNs >= settleWithinNs)
        return `the link ${busy[0]} still carried ${formatInteger(busy[1])} messages per election timeout after ${formatMs(waitedNs)} without clients`;
    }
  }

  /** Returns true if the condition is met in time. */
  *#wait(withinNs: Nanoseconds, isMet: () => boolean): Generator<Nanoseconds, boolean> {
    for (let leftNs = withinNs; !isMet(); leftNs -= this.#heartbeatNs) {
      if (leftNs <= 0) return false;
      yield Math.min(leftNs, this.#heartbeatNs);
    }
    return true;
  }

  get #timeoutNs(): Nanoseconds {
    return this.#simulation.options.electionTimeoutMs.max * 1e6;
  }

  get #heartbeatNs(): Nanoseconds {
    return this.#simulation.options.heartbeatMs * 1e6;
  }
}

function formatMs(ns: Nanoseconds): string {
  return `${formatInteger(ns / 1e6)} ms`;
}
