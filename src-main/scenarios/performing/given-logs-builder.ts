/** Builds given logs on a new cluster, by running a history that produces them. */
import type { NodeId, Term } from '../../consensus/replica.ts';
import type { ControllableCluster } from '../../cluster/running-cluster.ts';
import { CommandTimeoutError, type CommandContext } from '../../control/command-deadline.ts';
import { CommandExecutor } from '../../control/command-executor.ts';
import { pause } from '../../control/control-clock.ts';
import type { ClusterObserver, ObservedClusterState } from '../../control/live-state.ts';
import { ClusterOperator } from '../../control/operator.ts';
import type { Command, CommandResult } from '../../trace/model/commands/commands.ts';
import type { FaultId, MessageId } from '../../trace/model/events.ts';
import { formatLinkName } from '../../trace/model/faults/links.ts';
import { listLogTerms } from '../../trace/model/state/given-logs-state.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import { describeHistoryTerm, describeVerdict } from '../given-logs/describe-history.ts';
import { findHistory, type HistoryTerm } from '../given-logs/find-history.ts';
import { toNodeId, type GivenLogs, type LogTerms } from '../given-logs/given-logs.ts';
import { isConnectedToAllRunningNodes } from './connected.ts';
import { untilCaughtUp, untilRecorded } from './until-recorded.ts';

const ORIGIN = 'scenario';
/** With these options, each AppendEntries has at most one entry, and only a reply causes the next one. */
const ONE_BY_ONE = { maxEntriesPerMessage: 1, heartbeatMs: 300_000 } as const;
/** The time in which the last leader's messages arrive, and are dropped. */
const DRAIN_MS = 200;

type Limits = Pick<CommandContext, 'msMax' | 'signal'>;

/**
 * A leader's AppendEntries are dropped on every link, except while a follower is to receive entries. The builder
 * waits for logs and never counts messages, because their number depends on timing.
 */
export class GivenLogsBuilder {
  readonly #cluster: ControllableCluster;
  readonly #live: ClusterObserver;
  readonly #limits: Limits;
  readonly #executor: CommandExecutor;
  readonly #operator: ClusterOperator;
  /** The fault that drops the AppendEntries of each link. */
  readonly #muted = new Map<string, FaultId>();
  #term: Term = 0;
  #leader: NodeId | undefined;

  constructor(cluster: ControllableCluster, live: ClusterObserver, limits: Limits) {
    this.#cluster = cluster;
    this.#live = live;
    this.#limits = limits;
    this.#executor = new CommandExecutor(cluster, live);
    this.#operator = new ClusterOperator(cluster, live);
  }

  /** Resolves when every node is running with its log, and there is no leader and no fault. */
  async build(logs: GivenLogs): Promise<void> {
    const found = findHistory(logs);
    if (found.verdict !== 'possible') throw new Error(`${describeVerdict(found, logs.length).title}.`);
    // A fork keeps the logs of its original run, whatever its scenario says.
    if (this.#live.latest?.state.nodes.some(({ term }) => term > 0)) return;
    this.#cluster.recordOperator({ kind: 'build-logs', logs }, ORIGIN);
    for (const [at, term] of found.history.entries()) {
      const text = `Term ${term.term}: ${describeHistoryTerm(found.history, at)}`;
      this.#cluster.recordOperator({ kind: 'say', text }, ORIGIN);
      await this.#runTerm(term);
    }
    await this.#restartLeader();
    await pause(this.#live.clock, DRAIN_MS, this.#limits.signal);
    await this.#execute({ kind: 'heal' });
    await this.#catchUp();
    for (const [node, log] of logs.entries()) await this.#awaitLog(toNodeId(node), log);
    this.#cluster.recordOperator({ kind: 'logs-built' }, ORIGIN);
  }

  async #runTerm({ term, leader: position, before, after }: HistoryTerm): Promise<void> {
    const leader = toNodeId(position);
    const [base = [], end = []] = [before[position], after[position]];
    const followers = after
      .map((log, at) => ({ id: toNodeId(at), log, receives: log.join() !== before[at]?.join() }))
      .filter(({ id }) => id !== leader);
    const receivers = followers.filter(({ receives }) => receives);
    const partial = receivers.filter(({ log }) => log.length < base.length);
    const previous = this.#leader;
    if (previous === leader) await this.#restartLeader();
    for (const follower of followers) if (!partial.includes(follower)) await this.#mute(leader, follower.id);
    if (partial.length === 0) await this.#elect(leader, term);
    else await this.#electAndSendParts(leader, term, partial);
    // The previous leader has stepped down, and every node now rejects its messages.
    if (previous !== undefined && previous !== leader)
      for (const { id } of this.#cluster.nodes) await this.#unmute(previous, id);

    const whole = receivers.filter((one) => !partial.includes(one));
    for (const { id } of whole) await this.#unmute(leader, id);
    let { length } = base;
    for (const next of [...new Set([...whole.map(({ log }) => log.length), end.length])].sort(
      (a, b) => a - b,
    )) {
      if (next > length) await this.#append(leader, next - length);
      length = next;
      for (const { id, log } of whole.filter((one) => one.log.length === next)) {
        await this.#awaitLog(id, log);
        await this.#mute(leader, id);
      }
    }
    await this.#awaitLog(leader, end);
  }

  async #elect(leader: NodeId, term: Term): Promise<void> {
    const others = this.#cluster.nodes.map(({ id }) => id).filter((id) => id !== leader);
    const links = others.map((id) => formatLinkName(leader, id));
    // The candidate must not win a term that it only passes through.
    const hold =
      term > this.#term + 1 && links.length > 0 ? await this.#hold(links, 'RequestVote') : undefined;
    while (this.#term < term) {
      await this.#execute({ kind: 'campaign', node: leader });
      // A single node wins every election.
      if (++this.#term < term && others.length === 0) await this.#restart(leader);
    }
    if (hold !== undefined) await this.#execute({ kind: 'end-fault', fault: hold });
    await this.#until(`${leader} leads term ${term}`, ({ state: { nodes } }) =>
      nodes.every((node) => node.term === term && (node.id !== leader || node.role === 'leader')),
    );
    this.#leader = leader;
  }

  /** A leader normally sends all that a follower lacks in one message, so a part of its log needs single entries. */
  async #electAndSendParts(
    leader: NodeId,
    term: Term,
    followers: readonly { readonly id: NodeId; readonly log: LogTerms }[],
  ): Promise<void> {
    const { maxEntriesPerMessage, heartbeatMs } = this.#cluster.options;
    await this.#execute({ kind: 'set-options', options: ONE_BY_ONE });
    const ids = followers.map(({ id }) => id);
    const holds = [
      await this.#hold(
        ids.map((id) => formatLinkName(leader, id)),
        'AppendEntries',
      ),
      await this.#hold(
        ids.map((id) => formatLinkName(id, leader)),
        'AppendEntriesReply',
      ),
    ];
    for (const id of ids) await this.#unmute(leader, id);
    await this.#elect(leader, term);
    for (const { id, log } of followers) {
      await this.#sendUntilLog(leader, id, log);
      await this.#mute(leader, id);
      await this.#catchUp();
      if (this.#live.node(id)?.held.length)
        await this.#execute({ kind: 'release', node: id, which: 'all', how: 'drop' });
    }
    for (const fault of holds) await this.#execute({ kind: 'end-fault', fault });
    await this.#execute({ kind: 'set-options', options: { maxEntriesPerMessage, heartbeatMs } });
  }

  /** The follower's reply shows that it has processed a message, so that no entry too many is released. */
  async #sendUntilLog(leader: NodeId, follower: NodeId, log: LogTerms): Promise<void> {
    do {
      await this.#release(follower, await this.#awaitHeld(follower, leader));
      const reply = await this.#awaitHeld(leader, follower);
      if (hasLog(this.#live.node(follower), log)) return;
      await this.#release(leader, reply);
    } while (this.#limits.signal?.aborted !== true);
  }

  async #awaitHeld(receiver: NodeId, sender: NodeId): Promise<MessageId> {
    const find = (): MessageId | undefined =>
      this.#live.node(receiver)?.held.find(({ from }) => from === sender)?.id;
    await this.#until(`a message from ${sender} is held for ${receiver}`, () => find() !== undefined);
    await this.#catchUp();
    const message = find();
    if (message === undefined)
      throw new Error(`The message from ${sender} is no longer held for ${receiver}.`);
    return message;
  }

  async #release(node: NodeId, message: MessageId): Promise<void> {
    await this.#execute({ kind: 'release', node, which: [message], how: 'deliver' });
    await this.#catchUp();
  }

  async #append(node: NodeId, count: number): Promise<void> {
    const cause = this.#cluster.recordOperator({ kind: 'append-no-ops', node, count }, ORIGIN);
    await this.#operator.appendNoOps(node, count, { cause, ...this.#limits });
  }

  async #restartLeader(): Promise<void> {
    if (this.#leader !== undefined) await this.#restart(this.#leader);
    this.#leader = undefined;
  }

  async #restart(node: NodeId): Promise<void> {
    await this.#until(`${node} is the leader`, () => this.#live.node(node)?.role === 'leader');
    await this.#execute({ kind: 'kill', node });
    await this.#execute({ kind: 'restart', node });
    await this.#until(`${node} has restarted`, ({ state: { nodes } }) =>
      nodes.some(
        (one) => one.id === node && one.role !== 'leader' && isConnectedToAllRunningNodes(one, nodes),
      ),
    );
  }

  async #mute(leader: NodeId, follower: NodeId): Promise<void> {
    const link = formatLinkName(leader, follower);
    if (this.#muted.has(link)) return;
    const { fault } = await this.#execute({
      kind: 'inject',
      fault: { type: 'loss', links: [link], messages: ['AppendEntries'], share: 1 },
    });
    if (fault !== undefined) this.#muted.set(link, fault);
  }

  async #unmute(leader: NodeId, follower: NodeId): Promise<void> {
    const link = formatLinkName(leader, follower);
    const fault = this.#muted.get(link);
    if (fault !== undefined) await this.#execute({ kind: 'end-fault', fault });
    this.#muted.delete(link);
  }

  async #hold(
    links: string[],
    type: 'RequestVote' | 'AppendEntries' | 'AppendEntriesReply',
  ): Promise<FaultId> {
    const { fault } = await this.#execute({
      kind: 'inject',
      fault: { type: 'hold', links, messages: [type] },
    });
    if (fault === undefined) throw new Error(`${type} could not be held.`);
    return fault;
  }

  #awaitLog(node: NodeId, log: LogTerms): Promise<void> {
    return this.#until(`${node} has the log [${log.join(', ')}]`, () => hasLog(this.#live.node(node), log));
  }

  /** On real processes, the observed state lags behind the cluster. */
  async #catchUp(): Promise<void> {
    if (this.#cluster.isSimulated) return;
    if (await untilCaughtUp(this.#live, this.#cluster, this.#limits.signal)) return;
    throw new CommandTimeoutError('The recording did not catch up with the cluster.');
  }

  async #until(what: string, holds: (seen: ObservedClusterState) => boolean): Promise<void> {
    const { msMax, signal } = this.#limits;
    if (await untilRecorded(this.#live, this.#cluster, holds, msMax, signal)) return;
    throw new CommandTimeoutError(`Timed out after ${msMax / 1000} s waiting until ${what}.`);
  }

  #execute(command: Command): Promise<CommandResult> {
    this.#limits.signal?.throwIfAborted();
    return this.#executor.execute(command, { origin: ORIGIN, ...this.#limits });
  }
}

function hasLog(node: NodeState | undefined, log: LogTerms): boolean {
  return node !== undefined && node.durableIndex >= log.length && listLogTerms(node).join() === log.join();
}
