/**
 * Infers when servers crashed, stopped or stalled. Each outage is recorded as a process event and as a fault,
 * like a kill or a pause in a run of the lab.
 */
import type { NodeId } from '../../consensus/replica.ts';
import { formatList } from '../../text/words.ts';
import type { ExitReason } from '../../trace/model/events.ts';
import type { LoggedOutage } from '../../trace/model/faults/inferred.ts';
import { compareNodeIds } from '../../trace/model/state/reducer.ts';
import type { WarningFact } from '../facts/facts.ts';
import type { ServerEvent, ServerNode } from '../facts/server-node.ts';
import type { PeerContacts } from './peer-contacts.ts';
import { countToleratedFailures, MAJORITY_QUORUMS } from '../../trace/model/quorums.ts';

const EXIT_VERBS: Readonly<Record<ExitReason, string>> = {
  killed: 'was killed',
  stopped: 'was stopped',
  crashed: 'crashed',
  failed: 'failed',
};

type OutageType = 'crash' | 'stop' | 'pause';
type Exit = Pick<
  Extract<ServerEvent, { kind: 'process-exited' }>,
  'reason' | 'signal' | 'error' | 'untold' | 'shutdownNs' | 'via'
>;

/** Returns the time at which another source, such as Jepsen's nemesis, last injected a fault into a node. */
export type FindInjectedFaultUs = (node: NodeId, type: 'kill' | 'pause') => number | undefined;

/**
 * Why a server that counts as running logs nothing. `restart`: its next line belongs to a new process.
 * `stall`: the same process logs again after it has been replaced as leader. `end`: its log ends.
 */
type Silence = 'restart' | 'stall' | 'end';

/** What is known about the current process of a server. */
interface Process {
  readonly incarnation: number;
  readonly startedUs: number;
  hasMoved?: true;
  closedUs?: number;
  /** The signal that it reported when it began to shut down. */
  stopping?: { readonly signal: string; readonly atUs: number };
  /** The fatal error or the seal that it logged. */
  failure?: {
    readonly error: string | undefined;
    readonly atUs: number;
    readonly how: LoggedOutage | undefined;
  };
  /** The time at which the next process starts, once this one has logged its last line. */
  restartsUs?: number | undefined;
  lastLineUs?: number;
}

/** Errors that a peer gets when a process exits, unlike a timeout. One closed connection causes them too. */
const CONNECTION_CLOSED = /connection refused|actively refused|connection reset|broken pipe|\bEOF\b/i;
const TIMED_OUT = /timeout|timed out|deadline|no response|no route|unreachable/i;
/** A closed connection dates an exit if a connection is refused within this time. etcd probes every 30 s. */
const REFUSED_WITHIN_US = 35_000_000;
/** The error that may remain between two aligned clocks. */
const SKEW_US = 2_000_000;
/** A process may still log for this long after a fatal error. */
const DYING_US = 2_000_000;

/** Logs that end within this time end together. */
const SAME_END_US = 500_000;

export class MemberOutageTracker {
  /** The current time on the common clock. */
  nowUs = 0;
  readonly #record: (event: ServerEvent) => void;
  readonly #contacts: PeerContacts;
  /** The servers whose shutdown messages may have been filtered out. */
  readonly #filtered: ReadonlySet<NodeId>;
  readonly #findInjectedUs: FindInjectedFaultUs | undefined;
  readonly #processes = new Map<ServerNode, Process>();
  readonly #silent = new Map<ServerNode, Silence>();
  /** The outage of each server. It has no fault of its own if an injected fault explains it. */
  readonly #active = new Map<ServerNode, { fault: string | undefined; type: OutageType; verb: string }>();
  /** The servers whose log has no more lines. */
  readonly #ended = new Set<ServerNode>();
  #faults = 0;

  constructor(
    contacts: PeerContacts,
    filtered: ReadonlySet<NodeId>,
    record: (event: ServerEvent) => void,
    findInjectedUs?: FindInjectedFaultUs,
  ) {
    this.#contacts = contacts;
    this.#filtered = filtered;
    this.#record = record;
    this.#findInjectedUs = findInjectedUs;
  }

  /** Notes that a new incarnation of the server begins, which ends its outage. */
  started(node: ServerNode): void {
    const incarnation = (this.#processes.get(node)?.incarnation ?? 0) + 1;
    this.#processes.set(node, { incarnation, startedUs: this.nowUs });
    if (this.#silent.get(node) === 'restart') this.#silent.delete(node);
    this.#endFault(node);
  }

  /** Notes that the server has begun to shut down. */
  stopping(node: ServerNode, signal: string): void {
    const process = this.#processes.get(node);
    if (node.isUp && process !== undefined) process.stopping ??= { signal, atUs: this.nowUs };
  }

  /** Notes that the server has a new address, so a refusal at its old one does not show that it is down. */
  moved(node: ServerNode): void {
    const process = this.#processes.get(node);
    if (process !== undefined) process.hasMoved = true;
  }

  isStopping(node: ServerNode): boolean {
    return node.isUp && this.#processes.get(node)?.stopping !== undefined;
  }

  /** Records that a Vault server has stopped its Raft node, although its process keeps running. */
  seal(node: ServerNode): void {
    const process = this.#processes.get(node);
    if (!node.isUp || process?.stopping === undefined) return;
    process.failure = { error: undefined, atUs: this.nowUs, how: 'seal' };
    const shutdownNs = Math.round((this.nowUs - process.stopping.atUs) * 1_000);
    this.#exit(node, { reason: 'stopped', signal: null, shutdownNs, via: 'log' });
  }

  /** Records the crash that a fatal error causes. If its line has no time, only other lines can date it. */
  fail(node: ServerNode, { error, isUntimed }: WarningFact, how?: LoggedOutage): void {
    const process = this.#processes.get(node);
    if (!node.isUp || process === undefined || process.stopping !== undefined) return;
    process.failure = { error: process.failure?.error ?? error, atUs: this.nowUs, how };
    if (isUntimed !== true) this.#crash(node);
    else if (how === 'failed-start') this.#crash(node, ['delay']);
  }

  /** Notes a line of the server. A fatal error without a time was logged before any later line. */
  logged(node: ServerNode): void {
    if (node.isUp && (this.#processes.get(node)?.failure?.atUs ?? Infinity) < this.nowUs)
      this.#crash(node, ['time']);
  }

  /** True if the server's lines may still come from a process that has logged a fatal error. */
  isDying(node: ServerNode): boolean {
    return !node.isUp && this.nowUs - (this.#processes.get(node)?.failure?.atUs ?? -Infinity) < DYING_US;
  }

  /** Notes that the server has logged a start, so its previous process, if any, is gone. */
  restarting(node: ServerNode): void {
    if (node.isUp && this.#silent.get(node) === 'restart') this.#crash(node, ['time']);
    // Vault shuts down its Raft node when it is sealed, and starts another in the same process.
    delete this.#processes.get(node)?.stopping;
  }

  /**
   * Handles the last line of a process. Its exit is certain at once only if it logged a shutdown.
   *
   * @param restartsUs The start of the next process, or undefined if the log ends.
   */
  linesEnded(node: ServerNode, restartsUs: number | undefined): void {
    if (restartsUs === undefined) this.#ended.add(node);
    const process = this.#processes.get(node);
    if (!node.isUp || process === undefined) return;
    process.restartsUs = restartsUs;
    process.lastLineUs = this.nowUs;
    if (process.stopping === undefined) {
      this.#silent.set(node, restartsUs === undefined ? 'end' : 'restart');
      return;
    }
    const { signal, atUs } = process.stopping;
    const shutdownNs = Math.max(0, Math.round((this.nowUs - atUs) * 1_000));
    // An excerpt may end before the shutdown does, and a filter may have removed its last lines.
    const bound =
      (restartsUs === undefined || this.#filtered.has(node.id)) && ({ untold: ['delay'] } as const);
    this.#exit(node, { reason: 'stopped', signal, shutdownNs, via: 'log', ...bound });
  }

  /**
   * Records the crashes that were logged without a time, and that no other line has dated. If other logs continue
   * without noticing such a crash, the current time is no bound for it, and only its fatal error is recorded.
   */
  finish(): void {
    for (const [node, { failure }] of this.#processes)
      if (node.isUp && failure !== undefined && this.nowUs - failure.atUs < SAME_END_US)
        this.#crash(node, ['delay']);
  }

  /** Notes that a leader has written its last line before a stall. */
  fallsSilent(node: ServerNode): void {
    if (!this.#silent.has(node)) this.#silent.set(node, 'stall');
  }

  /** Notes that a leader logs again after a stall. */
  wakes(node: ServerNode): void {
    if (this.#silent.get(node) === 'stall') this.#silent.delete(node);
    if (this.#active.get(node)?.type !== 'pause') return;
    this.#record({ kind: 'process-resumed', node: node.id, via: 'derived' });
    this.#endFault(node);
  }

  /**
   * Notes that another server lost contact with this one. The outage of a silent server begins only now,
   * because a healthy server can be silent for hours.
   *
   * @param isPrompt True if contact was lost at the time of the outage, and not after a timeout.
   */
  lost(node: ServerNode, isPrompt = false): void {
    const silence = this.#silent.get(node);
    if (!node.isUp) return;
    const { failure, restartsUs = Infinity } = this.#processes.get(node) ?? {};
    if (silence === 'stall') {
      this.#silent.delete(node);
      this.#startFault(node, 'pause', 'stalled', { inferred: true });
      this.#record({ kind: 'process-paused', node: node.id, via: 'derived' });
    } else if ((silence === 'restart' || failure) && !this.#isHeardBefore(node, restartsUs - SKEW_US))
      this.#crash(node, isPrompt ? undefined : ['time']);
  }

  /**
   * Notes that another server's connection to this one failed. Neither that nor the end of a log proves anything
   * alone. The process is gone if its machine also refuses connections, and no peer hears from it again.
   *
   * @param wasInUse False for a probe or a new connection, which may fail long after the exit.
   */
  connectionFailed(node: ServerNode, error: string, wasInUse: boolean): void {
    const { incarnation = 1, startedUs = 0, hasMoved } = this.#processes.get(node) ?? {};
    // A process that has just restarted may not be listening yet, and the connections to its predecessor still fail.
    const isRestarting = incarnation > 1 && this.nowUs - startedUs < SKEW_US;
    // A filter may have removed the later lines of that process, so its silence proves nothing.
    if (isRestarting && this.#filtered.has(node.id)) return;
    const isPrompt = wasInUse && !TIMED_OUT.test(error);
    this.lost(node, isPrompt);
    if (!CONNECTION_CLOSED.test(error)) return;
    const closedUs = this.#noteClosed(node);
    if (this.#silent.get(node) !== 'end' || hasMoved || isRestarting) return;
    const refusedUs = this.#contacts.findNextUs(node.id, 'refused', this.nowUs - SKEW_US);
    if (refusedUs - this.nowUs > REFUSED_WITHIN_US || this.#isHeardBefore(node, Infinity)) return;
    // If its connections had closed shortly before, it may have gone down then, although it has logged since.
    const isFirst = this.nowUs - closedUs < SKEW_US;
    this.#crash(node, isPrompt && isFirst ? ['reason'] : ['reason', 'time']);
  }

  /** Returns when the recent closed connections to a server began. Those during its start do not count. */
  #noteClosed(node: ServerNode): number {
    const process = this.#processes.get(node);
    if (process === undefined || this.nowUs - process.startedUs < SKEW_US) return this.nowUs;
    if (process.closedUs === undefined || this.nowUs - process.closedUs > REFUSED_WITHIN_US)
      process.closedUs = this.nowUs;
    return process.closedUs;
  }

  #isHeardBefore(node: ServerNode, untilUs: number): boolean {
    return this.#contacts.findNextUs(node.id, 'heard', this.nowUs) < untilUs;
  }

  /** True if the server counts as down, and its own log cannot show that it has started again. */
  isDownBeyondLog(node: ServerNode): boolean {
    return !node.isUp && this.#ended.has(node) && !this.isDying(node);
  }

  /** True if the server is down until a later line of its own log shows that it has started again. */
  awaitsLoggedRestart(node: ServerNode): boolean {
    return !node.isUp && this.#active.has(node) && !this.#ended.has(node);
  }

  /**
   * Explains why a leader lost its quorum, such as `b and c probably crashed, so a lost its quorum`. Also records the
   * outages that the loss confirms.
   *
   * @param peers The other voters.
   * @param logged The reason that the leader logged.
   */
  explainLostQuorum(leader: ServerNode, peers: readonly ServerNode[], logged: string): string {
    // The leader counts towards its own quorum.
    const tolerated = countToleratedFailures(peers.length + 1, MAJORITY_QUORUMS);
    const isAway = (peer: ServerNode): boolean =>
      this.#silent.has(peer) || this.#describe(peer) !== undefined;
    if (peers.filter(isAway).length > tolerated) for (const peer of peers) this.lost(peer);
    const down = peers.filter((peer) => this.#describe(peer) !== undefined);
    const outages = [...Map.groupBy(down, (peer) => this.#describe(peer) ?? '')]
      .map(([verb, nodes]) => `${listNames(nodes)} ${nodes.length > 1 ? verb.replace(/^was/, 'were') : verb}`)
      .join(' and ');
    if (down.length > tolerated) return `${outages}, so ${leader.displayName} lost its quorum`;
    return outages === '' ? logged : `${logged}, after ${outages}`;
  }

  /** Returns what happened to a server that is down or shutting down, as a phrase that follows its name. */
  #describe(node: ServerNode): string | undefined {
    if (node.isUp) return this.#processes.get(node)?.stopping && EXIT_VERBS.stopped;
    return this.#active.get(node)?.verb;
  }

  /** Records an exit that no shutdown message announced. */
  #crash(node: ServerNode, untold?: Exit['untold']): void {
    const failure = this.#processes.get(node)?.failure;
    const exit = { reason: 'crashed', signal: null, via: 'derived', ...(untold && { untold }) } as const;
    if (failure?.how === 'removal') this.#exit(node, { ...exit, reason: 'stopped', via: 'log' });
    else if (failure !== undefined)
      this.#exit(node, { ...exit, ...(failure.error !== undefined && { error: failure.error }), via: 'log' });
    else if (this.#isInjected(node, 'kill'))
      this.#exit(node, { reason: 'killed', signal: null, via: 'derived' });
    else if (untold?.includes('reason') === true) this.#exit(node, exit);
    else if (this.#filtered.has(node.id))
      this.#exit(node, { ...exit, untold: ['reason', ...(untold ?? [])] });
    else this.#exit(node, { ...exit, error: 'its log stops with no shutdown message' });
  }

  #exit(node: ServerNode, exit: Exit): void {
    const { reason, untold, via } = exit;
    this.#silent.delete(node);
    node.isUp = false;
    const { failure, lastLineUs } = this.#processes.get(node) ?? {};
    const how = failure?.how;
    const isGuess = reason === 'crashed' && via === 'derived';
    const guess = untold?.includes('reason') === true ? 'went down' : 'probably crashed';
    this.#startFault(node, reason === 'stopped' ? 'stop' : 'crash', isGuess ? guess : EXIT_VERBS[reason], {
      ...(via === 'derived' && { inferred: true }),
      ...(how && { how }),
      ...(untold && { untold }),
      ...(untold?.includes('time') &&
        lastLineUs !== undefined && { silentNs: Math.round((this.nowUs - lastLineUs) * 1_000) }),
    });
    const of = this.#processes.get(node)?.incarnation ?? 1;
    this.#record({ kind: 'process-exited', node: node.id, of, code: null, ...exit });
  }

  #isInjected(node: ServerNode, type: 'kill' | 'pause'): boolean {
    return (
      (this.#findInjectedUs?.(node.id, type) ?? -Infinity) >= (this.#processes.get(node)?.startedUs ?? 0)
    );
  }

  #startFault(node: ServerNode, type: OutageType, verb: string, parameters: { inferred?: boolean }): void {
    this.#endFault(node);
    const isInjected = this.#isInjected(node, type === 'pause' ? 'pause' : 'kill');
    // A client history that is imported into the same run numbers its faults f1, f2 and so on.
    const fault = isInjected ? undefined : `s${++this.#faults}`;
    this.#active.set(node, { fault, type, verb });
    const via = parameters.inferred === true ? 'derived' : 'log';
    if (fault !== undefined)
      this.#record({ kind: 'fault-started', fault, type, targets: [node.id], parameters, via });
  }

  #endFault(node: ServerNode): void {
    const active = this.#active.get(node);
    if (active === undefined) return;
    this.#active.delete(node);
    if (active.fault !== undefined)
      this.#record({ kind: 'fault-ended', fault: active.fault, via: 'derived' });
  }
}

function listNames(nodes: readonly ServerNode[]): string {
  return formatList(nodes.map(({ displayName }) => displayName).sort(compareNodeIds));
}
