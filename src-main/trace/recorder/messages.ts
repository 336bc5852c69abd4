/** Combines the sender's and the receiver's events for each message into one row. */
import type { NodeId } from '../../consensus/replica.ts';
import type { EventKind, MessageId, Nanoseconds, TraceEvent } from '../model/events.ts';
import type { MessageDeliveryOutcome } from '../model/queries/rows.ts';
import { getDiscardedRangeEndNs } from '../reader/discarded-range.ts';
import type { SqliteDatabase, SqliteStatement } from '../sqlite.ts';
import { BatchedInsert } from './batched-insert.ts';
import type { EventDensityWriter } from './density.ts';
import {
  restoreMessageFromRow,
  createTrackedMessage,
  getMessageEndNs,
  getMessageDeliveryOutcome,
} from './tracked-message.ts';
import type { TrackedMessage, TrackedMessageRow } from './tracked-message.ts';
import { countEntriesInMessage } from '../model/protocols/message-type-info.ts';
import { getReplyGrantedFlag, getMessagePriority, classifyTimeInFlight } from './message-facts.ts';

type SendEvent = Extract<TraceEvent, { kind: 'send' }>;
type ReceiptEvent = Extract<TraceEvent, { kind: 'arrive' | 'deliver' }>;

/** A time at which a node's process was not running, so messages in flight to it were lost. */
interface Absence {
  node: NodeId;
  atNs: Nanoseconds;
}

interface LinkDown {
  node: NodeId;
  peer: NodeId;
  atNs: Nanoseconds;
}

/**
 * How long to wait, in trace time, before messages sent to a node that has exited count as lost. The wait is
 * needed because the node may have received them, and the recorder may not have read those events yet.
 */
const LOSS_DELAY_NS = 250_000_000;

/**
 * The batch size for marking messages as lost. A long run with faults has too many lost messages to hold in
 * memory.
 */
const LOST_AT_ONCE = 5_000;

const COLUMNS =
  'id, sender, receiver, type, term, sent_ns, arrived_ns, delivered_ns, ended_ns, fate, reason, bytes, entries, granted, rank, span';

export class MessageTableWriter {
  /** The total number of `send` events in the trace. */
  sent = 0;
  readonly #open = new Map<MessageId, TrackedMessage>();
  #dirty: TrackedMessage[] = [];
  #absences: Absence[] = [];
  /**
   * Events before this time have been discarded. For messages sent before it, the reason for a loss cannot be
   * recomputed, so the stored reason is kept.
   */
  #forgottenNs: Nanoseconds;
  /** The process exits and restarts whose lost messages have not been marked in the table yet. */
  #unsettled: Absence[] = [];
  #linksDown: LinkDown[] = [];
  /** When each paused receiver was resumed, or Infinity if it is still paused. */
  readonly #awakeNs = new Map<NodeId, Nanoseconds>();
  readonly #write: BatchedInsert;
  readonly #read: SqliteStatement;
  readonly #remove: SqliteStatement;
  readonly #lost: SqliteStatement;

  readonly #density: EventDensityWriter;

  /**
   * Resumes tracking the messages that were still in flight when an earlier recorder stopped writing this
   * file.
   */
  constructor(database: SqliteDatabase, density: EventDensityWriter) {
    this.#density = density;
    const columns = COLUMNS.split(', ');
    this.#write = new BatchedInsert(database, 'message', columns, columns.slice(1));
    this.#read = database.prepare(`SELECT ${COLUMNS} FROM message WHERE id = ?`);
    this.#remove = database.prepare('DELETE FROM message WHERE id = ?');
    const open = database.prepare(
      `SELECT ${COLUMNS} FROM message WHERE fate IN ('under-way', 'arrived') OR sent_ns IS NULL`,
    );
    for (const row of open.iterate()) {
      const copy = restoreMessageFromRow(row as TrackedMessageRow);
      this.#open.set(copy.id, copy);
    }
    this.#lost = database.prepare(
      `SELECT key, ${COLUMNS} FROM message WHERE fate = 'lost' AND sent_ns >= ? AND key > ? ORDER BY key LIMIT ?`,
    );
    this.#forgottenNs = getDiscardedRangeEndNs(database);
    this.#remember(database);
  }

  send(id: MessageId, event: SendEvent): TrackedMessage {
    const copy = this.#copy(id);
    copy.sender = event.source;
    copy.receiver = event.to;
    copy.type = event.type;
    copy.term = event.term;
    copy.sentNs = event.atNs;
    copy.bytes = event.bytes;
    copy.entries = countEntriesInMessage(event.body);
    copy.granted = getReplyGrantedFlag(event.type, event.body);
    copy.rank = getMessagePriority(event.type, event.body);
    this.sent++;
    this.#density.sent(event.source, event.to, copy.rank, event.atNs);
    return copy;
  }

  receipt(event: ReceiptEvent): TrackedMessage {
    const copy = this.#copy(event.message);
    copy.sender ??= event.from;
    copy.receiver ??= event.source;
    copy.type ??= event.type;
    // If a message arrives more than once, its row records the first arrival.
    if (event.kind === 'arrive') copy.arrivedNs ??= event.atNs;
    else copy.deliveredNs ??= event.atNs;
    return copy;
  }

  drop(event: Extract<TraceEvent, { kind: 'drop' }>): TrackedMessage {
    const copy = this.#copy(event.message);
    copy.droppedNs = event.atNs;
    copy.reason = event.reason;
    return copy;
  }

  /**
   * Notes that a receiver's process exited or started. Any message that was sent to it earlier and has not
   * arrived yet is lost.
   */
  receiverGone(node: NodeId, atNs: Nanoseconds): void {
    this.#absences.push({ node, atNs });
    this.#unsettled.push({ node, atNs });
    this.#awakeNs.delete(node);
  }

  /** Notes that a receiver was paused. Messages to it wait until it resumes. */
  receiverPaused(node: NodeId): void {
    this.#awakeNs.set(node, Infinity);
  }

  receiverResumed(node: NodeId, atNs: Nanoseconds): void {
    this.#awakeNs.set(node, atNs);
  }

  linkDown(node: NodeId, peer: NodeId, atNs: Nanoseconds): void {
    this.#linksDown.push({ node, peer, atNs });
  }

  /**
   * Writes every changed row. `reachedNs` is the time up to which the events of all processes have been read.
   */
  flush(reachedNs: Nanoseconds): void {
    if (this.#unsettled.length > 0) this.#settle(reachedNs);
    for (const copy of this.#dirty) this.#flushCopy(copy);
    this.#write.flush();
    this.#dirty = [];
  }

  /**
   * Finalizes the messages sent before `beforeNs`. A message that has not arrived counts as lost, unless its
   * receiver was paused. A received message whose `send` event was discarded is removed.
   */
  forget(beforeNs: Nanoseconds): void {
    for (const copy of this.#open.values()) {
      const { id, receiver, sentNs, arrivedNs } = copy;
      if (sentNs === null) {
        if ((arrivedNs ?? copy.deliveredNs ?? copy.droppedNs ?? 0) >= beforeNs) continue;
        this.#remove.run(id);
        this.#open.delete(id);
      } else if (arrivedNs === null && Math.max(sentNs, this.#awakeNs.get(receiver ?? '') ?? 0) < beforeNs)
        this.#lose(copy);
    }
    this.flush(beforeNs);
    this.#absences = this.#absences.filter(({ atNs }) => atNs >= beforeNs);
    this.#linksDown = this.#linksDown.filter(({ atNs }) => atNs >= beforeNs);
    this.#forgottenNs = beforeNs;
  }

  /**
   * Marks all undelivered messages as lost at the end of the run, and determines the final reason for each
   * loss.
   */
  close(): void {
    this.flush(Infinity);
    for (const copy of this.#open.values()) {
      if (copy.deliveredNs === null && copy.droppedNs === null) this.#lose(copy);
    }
    this.flush(Infinity);
    let after = 0;
    for (let rows = this.#lostAfter(after); rows.length > 0; rows = this.#lostAfter(after)) {
      for (const row of rows) this.#lose(restoreMessageFromRow(row));
      this.flush(Infinity);
      after = rows.at(-1)?.key ?? Infinity;
    }
  }

  #lostAfter(key: number): (TrackedMessageRow & { key: number })[] {
    return this.#lost.all(this.#forgottenNs, key, LOST_AT_ONCE) as (TrackedMessageRow & { key: number })[];
  }

  #copy(id: MessageId): TrackedMessage {
    let copy = this.#open.get(id);
    if (copy === undefined) {
      copy = createTrackedMessage(id);
      this.#open.set(id, copy);
    }
    this.#touch(copy);
    return copy;
  }

  #touch(copy: TrackedMessage): void {
    if (copy.dirty) return;
    copy.dirty = true;
    this.#dirty.push(copy);
  }

  #flushCopy(copy: TrackedMessage): void {
    copy.dirty = false;
    if (copy.sentNs === null) this.#recall(copy);
    const { sentNs } = copy;
    const fate = getMessageDeliveryOutcome(copy);
    const endedNs = getMessageEndNs(copy, fate);
    const span = classifyTimeInFlight(sentNs, endedNs);
    this.#countLoss(copy, fate);
    this.#write.add(
      copy.id,
      copy.sender,
      copy.receiver,
      copy.type,
      copy.term,
      sentNs,
      copy.arrivedNs,
      copy.deliveredNs,
      endedNs,
      fate,
      copy.reason,
      copy.bytes,
      copy.entries,
      copy.granted,
      copy.rank,
      span,
    );
    if (sentNs !== null && fate !== 'under-way' && fate !== 'arrived') this.#open.delete(copy.id);
  }

  #countLoss(copy: TrackedMessage, fate: MessageDeliveryOutcome): void {
    const isLost = fate === 'dropped' || fate === 'lost';
    const { sender, receiver, sentNs } = copy;
    if (isLost === copy.countedLost || sender === null || receiver === null || sentNs === null) return;
    copy.countedLost = isLost;
    this.#density.lost(sender, receiver, sentNs, isLost ? 1 : -1);
  }

  /**
   * Reloads a message's row from the database. This is needed if the receiver's event is read after the
   * message has been marked as lost.
   */
  #recall(copy: TrackedMessage): void {
    const row = this.#read.get(copy.id) as TrackedMessageRow | undefined;
    if (row === undefined) return;
    const stored = restoreMessageFromRow(row);
    const { arrivedNs, deliveredNs, droppedNs, reason } = copy;
    Object.assign(copy, stored, {
      arrivedNs: stored.arrivedNs ?? arrivedNs,
      deliveredNs: stored.deliveredNs ?? deliveredNs,
      droppedNs: droppedNs ?? stored.droppedNs,
      lost: false,
      reason: droppedNs === null ? null : reason,
      dirty: false,
    });
  }

  #settle(reachedNs: Nanoseconds): void {
    const waiting: Absence[] = [];
    for (const absence of this.#unsettled) {
      if (reachedNs < absence.atNs + LOSS_DELAY_NS) waiting.push(absence);
      else this.#loseThoseTo(absence);
    }
    this.#unsettled = waiting;
  }

  #loseThoseTo({ node, atNs }: Absence): void {
    for (const copy of this.#open.values()) {
      if (copy.receiver !== node || copy.deliveredNs !== null || copy.droppedNs !== null) continue;
      if (copy.sentNs !== null && (copy.arrivedNs ?? copy.sentNs) <= atNs) this.#lose(copy);
    }
  }

  #lose(copy: TrackedMessage): void {
    if (copy.sentNs === null) return;
    copy.lost = true;
    copy.reason = this.#reasonOfLoss(copy, copy.sentNs);
    this.#touch(copy);
  }

  #reasonOfLoss({ sender, receiver, arrivedNs }: TrackedMessage, sentNs: Nanoseconds): string {
    const gone = this.#absences.some(({ node, atNs }) => node === receiver && atNs >= (arrivedNs ?? sentNs));
    if (arrivedNs !== null)
      return gone ? `${receiver} went down before processing it` : 'the run ended before it was processed';
    for (const { node, peer, atNs } of this.#linksDown) {
      if (atNs < sentNs) continue;
      const ofThis = (node === sender && peer === receiver) || (node === receiver && peer === sender);
      if (ofThis) return `the connection between ${sender} and ${receiver} was lost`;
    }
    return gone ? `${receiver} was down` : 'the run ended while it was in flight';
  }

  /** Loads the link and process events that an earlier recorder wrote to the same file. */
  #remember(database: SqliteDatabase): void {
    const links = database.prepare(
      `SELECT source AS node, body ->> '$.peer' AS peer, at_ns AS atNs FROM event
      WHERE kind = 'link' AND body ->> '$.state' = 'down'`,
    );
    for (const link of links.all() as LinkDown[]) this.#linksDown.push(link);
    const lives = database.prepare(
      `SELECT kind, body ->> '$.node' AS node, at_ns AS atNs FROM event
      WHERE kind IN ('process-exited', 'process-spawned', 'process-paused', 'process-resumed') ORDER BY at_ns`,
    );
    for (const { kind, node, atNs } of lives.all() as (Absence & { kind: EventKind })[]) {
      if (kind === 'process-paused') this.receiverPaused(node);
      else if (kind === 'process-resumed') this.receiverResumed(node, atNs);
      else {
        this.#absences.push({ node, atNs });
        this.#awakeNs.delete(node);
      }
    }
  }
}
