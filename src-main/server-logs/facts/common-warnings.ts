/** Reads the warnings that any program may log: the errors that end a process, and failed writes. */
import type { ServerWarningKind } from '../../trace/model/events.ts';
import type { LogLine } from '../lines/log-line.ts';
import { BOLT_DAMAGE, classifyDataError, classifyExitError, classifyWriteError } from './error-texts.ts';
import { isFromEtcdPackage } from './etcd-server-facts.ts';
import type { LogFact, WarningFact } from './facts.ts';
import { isFromStartup } from './start-errors.ts';
import { formatMessage, getErrorField, shortenError } from './warning-table.ts';

const OUT_OF_MEMORY = /\bout of memory\b|^fatal error: runtime: cannot allocate memory/i;

/** Returns a `fatal` warning for a fatal line, after the warnings for its cause and for a failed start. */
export function readFatalWarnings(line: LogLine): WarningFact[] {
  const whole = formatMessage(line);
  const error = shortenError(whole);
  const kinds = [
    classifyFatalError(whole),
    isFromStartup(line, whole) ? 'failed-start' : undefined,
    'fatal',
  ] as const;
  return kinds.filter((about) => about !== undefined).map((about) => ({ kind: 'complaint', about, error }));
}

/** True for the few facts whose meaning does not depend on the program that wrote the line. */
export function holdsForAnyProgram(fact: LogFact): boolean {
  if (fact.kind !== 'complaint') return false;
  return (
    fact.about === 'rejected-certificate' || fact.about === 'gossip-key' || BOLT_DAMAGE.test(fact.error ?? '')
  );
}

function classifyFatalError(error: string): ServerWarningKind | undefined {
  if (/\brpc error\b/i.test(error)) return undefined;
  if (OUT_OF_MEMORY.test(error)) return 'out-of-memory';
  return classifyWriteError(error) ?? classifyExitError(error) ?? classifyDataError(error);
}

/** Matches the loggers of Raft and its storage, such as `storage.raft` or `raftstore.rs:12`. */
const STORAGE_LOGGER = /(?:^|[./])(?:raft|wal\b|snap\b|b?bolt)/i;
/** Matches the files in which the servers keep their logs, snapshots and databases. */
const STORAGE_FILE =
  /\b(?:raft|vault)\.db\b|\bmember[/\\]+(?:wal|snap)\b|\braft[/\\]+(?:wal|snapshots)\b|\bwal[/\\]+\d\.tmp\b|[\da-f]{6}\.(?:wal|snap|sst|raftlog)\b/;
/** Matches the errors that a server only relays from another one. */
const RELAYED = /\brpc\b|install ?snapshot|\bhttps?:\/\//i;

/**
 * Returns the warning for a failed write to the Raft storage, whatever the message is. The same errors occur
 * elsewhere too, as when inotify runs out of watches.
 */
export function readWriteWarning(line: LogLine): WarningFact | undefined {
  const { message, fields, part } = line;
  const cause = getErrorField(fields);
  const about = classifyWriteError(cause === '' ? message : cause);
  if (about === undefined || 'peer' in fields || 'remote-peer-id' in fields) return undefined;
  const whole = formatMessage(line);
  if (
    RELAYED.test(whole) ||
    !(STORAGE_LOGGER.test(part) || STORAGE_FILE.test(whole) || isFromEtcdPackage(line))
  )
    return undefined;
  return { kind: 'complaint', about, error: shortenError(whole) };
}
