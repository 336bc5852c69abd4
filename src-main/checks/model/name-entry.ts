/**
 * Names the contents of log entries in findings. A key or value appears only beside ` = ` or after `deletion of`, as
 * one word or in quotes. Redaction relies on that (`exchange/redaction/redact-annotations.ts`).
 */
import { decodeCommand, isCommandDecodeFailure } from '../../consensus/kv/command.ts';
import type { LogIndex, NodeId, OperationId, Term } from '../../consensus/replica.ts';
import { formatValue, formatWrite } from '../../trace/wording/format-write.ts';
import type { CreatedEntry } from './created-entries.ts';
import type { RuleContext } from './rule.ts';

/** Returns a name such as `x = 2`, or undefined if the entry is unknown, or is neither a command nor a no-op. */
export function nameEntry(entry: CreatedEntry | undefined): string | undefined {
  if (entry === undefined) return undefined;
  if (entry.data === '') return 'a no-op';
  const command = decodeCommand(entry.data);
  if (isCommandDecodeFailure(command)) return undefined;
  if (command.op === 'get') return 'a read';
  return command.op === 'delete'
    ? `the deletion of ${formatValue(command.key)}`
    : formatWrite(command, 'prose');
}

/** Names the entry with this index and term. If several were created, only Paxos can tell which one `node` stored. */
export function nameEntryAt(
  { created, versions }: RuleContext,
  index: LogIndex,
  term: Term,
  node?: NodeId,
): string | undefined {
  const entries = created.listEntries(index, term);
  if (entries.length < 2) return nameEntry(entries[0]);
  if (node === undefined || !versions.isFollowing(index, term)) return undefined;
  return nameEntry(versions.entryOf(node, index, term));
}

/** Returns the operation's id, followed by its command if the operation was stored at this index: `c1/4 (x = 2)`. */
export function nameOperation({ created }: RuleContext, operation: OperationId, index: LogIndex): string {
  return operation + formatAside(nameEntry(created.findOperation(operation, index)));
}

/** Formats a name to follow the noun that it explains, as in `entry 2 (x = 2)`. */
export function formatAside(name: string | undefined): string {
  return name === undefined ? '' : ` (${name})`;
}
