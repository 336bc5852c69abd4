/** Builds the lines of the console from the operations in the trace and from what the user has typed. */
import {
  formatConsoleLine,
  formatMilliseconds,
  stripWorkloadValuePadding,
} from '../../../../src-main/api/index.ts';
import type {
  ClientResult,
  ConsoleCommand,
  ManualOperation,
  Nanoseconds,
  ProtocolVocabulary,
  WriteFates,
} from '../../../../src-main/api/index.ts';
import {
  describeFate,
  describeStaleRead,
  getFateTone,
  nameFate,
} from '../../../../src-main/explain/fates/describe-fate.ts';

export const LINES_MAX = 100;

/** A line that the user typed. */
export interface TypedLine {
  readonly number: number;
  /** The end of the recording when it was typed. Its operation was invoked later. */
  readonly atNs: Nanoseconds;
  readonly text: string;
  readonly command?: ConsoleCommand;
  readonly result?: ClientResult;
  /** Why the line is not a command, or why the lab did not perform it. */
  readonly error?: string;
  readonly note?: string;
}

/** The latest manual operations at one time, and their fates. */
export interface RecordedOperations extends WriteFates {
  readonly operations: readonly ManualOperation[];
}

interface Status {
  /** The fate of a write, or the outcome of another line. */
  readonly status: string;
  readonly tone: 'ok' | 'plain' | 'fault';
  readonly text: string;
}

export interface ConsoleLine extends Status {
  readonly key: string | number;
  readonly atNs: Nanoseconds;
  readonly command: string;
  /** Null if the trace has no operation for the line. */
  readonly operation: string | null;
}

/**
 * Returns one line for each command, oldest first.
 *
 * @param isPresent True while the view follows a live run, whose trace lags behind the typed commands.
 */
export function buildConsoleLines(
  typed: readonly TypedLine[],
  recorded: RecordedOperations,
  { words, isPresent }: { words: ProtocolVocabulary; isPresent: boolean },
): ConsoleLine[] {
  const lines = recorded.operations.map((operation): ConsoleLine => ({
    key: operation.id,
    atNs: operation.invokedNs,
    command: formatConsoleLine(operation.command),
    operation: operation.id,
    ...describeOperation(operation, recorded, words),
  }));
  // The lab names a command's operation only with its result. Until then, the text and the time identify it.
  const unclaimed = new Set(
    lines.filter((line) => !typed.some(({ result }) => result?.id === line.operation)),
  );
  let atNs = 0;
  for (const one of typed) {
    const isSent = one.command !== undefined && one.error === undefined;
    const command = one.command === undefined ? one.text : formatConsoleLine(one.command);
    const line = one.result
      ? lines.find(({ operation }) => operation === one.result?.id)
      : [...unclaimed].find((other) => isSent && other.atNs >= one.atNs && other.command === command);
    atNs = Math.max(atNs, line?.atNs ?? one.atNs);
    if (line !== undefined) unclaimed.delete(line);
    else if (isPresent || !isSent)
      lines.push({ key: one.number, atNs, command, operation: null, ...describeTyped(one) });
  }
  return lines.sort((a, b) => a.atNs - b.atNs).slice(-LINES_MAX);
}

function describeOperation(
  { id, command, result }: ManualOperation,
  { writes, staleReads, isFinal }: WriteFates,
  words: ProtocolVocabulary,
): Status {
  const write = writes.find(({ operation }) => operation === id);
  if (write !== undefined) {
    const text = describeFate(write, { words, isFinal });
    return { status: nameFate(write.fate, words), tone: getFateTone(write.fate), text };
  }
  const stale = staleReads.find(({ operation }) => operation === id);
  if (stale !== undefined)
    return { status: 'stale', tone: 'fault', text: describeStaleRead(stale, words, 'label') };
  if (result === null && isFinal)
    return { status: 'outcome unknown', tone: 'fault', text: 'The run ended before a reply came.' };
  return describeResult(command, result);
}

function describeTyped({ command, result, error, note = '' }: TypedLine): Status {
  if (error !== undefined) return { status: 'error', tone: 'fault', text: error };
  return command ? describeResult(command, result ?? null) : { status: '', tone: 'plain', text: note };
}

/** Describes the client's outcome. That does not decide the fate of a write, so a write stays `sent`. */
function describeResult({ kind }: ConsoleCommand, result: ClientResult | null): Status {
  if (result === null) return { status: 'sent', tone: 'plain', text: 'The client is waiting for a reply.' };
  const { outcome, value, node, error } = result;
  const after = `after ${formatMilliseconds(result.tookMs)}`;
  const reason = error === null ? '' : `: ${error}`;
  const found = value === null ? 'found no such key' : `returned “${stripWorkloadValuePadding(value)}”`;
  const answer = `${node ?? 'The cluster'} ${kind === 'get' ? found : 'acknowledged it'}`;
  const described = {
    ok: { status: 'ok', tone: 'ok', text: `${answer} ${after}.` },
    fail: { status: 'failed', tone: 'fault', text: `The call failed ${after}${reason}.` },
    unknown: { status: 'outcome unknown', tone: 'fault', text: `The call ended ${after}${reason}.` },
  } as const;
  return kind === 'get' ? described[outcome] : { ...described[outcome], status: 'sent', tone: 'plain' };
}
