/** Turns events, messages, operations and ballots into the rows of the Timeline's table. */
import { formatDuration } from '../../../../src-main/api/index.ts';
import type {
  MessageRow,
  OperationRow,
  RowPosition,
  TableItem,
  TimelineFilter,
  ProtocolVocabulary,
} from '../../../../src-main/api/index.ts';
import { formatOperation } from '../../../../src-main/explain/following/followed-item.ts';
import { describeDeliveryStatus, getMessageEndNs } from '../../../../src-main/explain/timeline/arrows.ts';
import { describeBallotHistory } from '../../../../src-main/explain/wording/ballots.ts';
import { getMessageIdOfEvent } from '../../../../src-main/explain/wording/events.ts';
import { formatCount, pluralize } from '../../../../src-main/explain/wording/format.ts';
import { formatOperationLatency } from '../../../../src-main/explain/writes/operation-latency.ts';

export interface TableRow {
  readonly position: RowPosition;
  /** With `id`, the item that a click on the row selects. */
  readonly selects: 'event' | 'message' | 'operation' | 'ballot';
  readonly id: string;
  readonly source: string;
  readonly kind: string;
  readonly text: string;
  /** The message that an event belongs to. */
  readonly messageId?: string | null;
}

export function toTableRow(item: TableItem, words: ProtocolVocabulary): TableRow {
  const { position } = item;
  if ('detail' in item) {
    const { id, event, text } = item.detail;
    const kind = words.kinds[event.kind] ?? event.kind;
    const messageId = getMessageIdOfEvent(item.detail);
    return { position, selects: 'event', id, source: event.source, kind, text, messageId };
  }
  if ('message' in item) {
    const { id, from, to, type } = item.message;
    const text = describeMessage(item.message, words);
    return { position, selects: 'message', id, source: `${from} → ${to}`, kind: type, text };
  }
  if ('operation' in item) {
    const { id, node, client, call } = item.operation;
    const text = describeOperation(item.operation, words);
    return { position, selects: 'operation', id, source: node ?? client, kind: call, text };
  }
  const { ballot, proposer: source } = item.ballot;
  const text = describeBallotHistory(item.ballot, words);
  return { position, selects: 'ballot', id: String(ballot), source, kind: words.number(ballot), text };
}

/** Filters operations and ballots, whose descriptions the trace query does not know. It filters the other rows itself. */
export function matchesFilter(row: TableRow, { nodes, terms, text = '' }: TimelineFilter): boolean {
  if (row.selects === 'event' || row.selects === 'message') return true;
  if (nodes && !nodes.includes(row.source)) return false;
  if (terms && row.selects === 'ballot' && !terms.includes(Number(row.id))) return false;
  return `${row.kind} ${row.text}`.toLowerCase().includes(text.toLowerCase());
}

function describeMessage(row: MessageRow, words: ProtocolVocabulary): string {
  const endNs = getMessageEndNs(row);
  const took = endNs === null ? '' : ` after ${formatDuration(endNs - row.sentNs)}`;
  const entries = row.entries > 0 ? `, ${pluralize(row.entries, words.entry, words.entries)}` : '';
  const granted = row.granted === null ? '' : row.granted ? ', granted' : ', rejected';
  return [
    `${words.named(row.term)}${entries}${granted}`,
    `${describeDeliveryStatus(row.fate)}${took}${row.reason ? `: ${row.reason}` : ''}`,
  ]
    .filter(Boolean)
    .join(', ');
}

function describeOperation(row: OperationRow, words: ProtocolVocabulary): string {
  const latency = formatOperationLatency(row);
  const took = latency === undefined ? '' : ` after ${latency}`;
  const at = row.index === null ? '' : `, ${words.entry} ${formatCount(row.index)}`;
  return `${row.id}: ${formatOperation(row)}, ${row.outcome}${took}${at}${row.error ? `: ${row.error}` : ''}`;
}
