/** Reads the calls of a history file in any supported format. */
import { isCasMismatch } from '../../formats/history/history-line.ts';
import type { HistoryOp } from '../../formats/history/history-line.ts';
import { resolveHistoryFiles, readHistoryOps } from '../../formats/history/history-source.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import {
  isClientOp,
  InvocationMatcher,
  type PendingInvocation,
} from '../../formats/history/invocation-matcher.ts';
import { detectHistoryFormat } from '../../formats/detect-format.ts';
import { SERVER_LOGS } from '../../server-logs/reading/detect-logs.ts';
import type { HistoryFormat as ReadFormat } from '../../formats/model/exchange-formats.ts';
import type { HistoryCall } from './history-call.ts';
import { OUTSIDE_CHANGE_ERROR } from '../../trace/model/events.ts';

/** Maps the format names of `quorum-lab check-history` to the format names of the importer. */
const FORMATS = {
  jepsen: 'jepsen',
  edn: 'jepsen-edn',
  json: 'jepsen-json',
  'porcupine-kv': 'jepsen-edn',
  'etcd-operations': 'etcd-operations',
} as const satisfies Readonly<Record<string, ReadFormat>>;
export type HistoryFormat = keyof typeof FORMATS;
export const HISTORY_FORMATS = Object.keys(FORMATS) as readonly HistoryFormat[];

/** A description of each format, for the manual. */
export const HISTORY_FORMAT_DESCRIPTIONS: Readonly<Record<HistoryFormat, string>> = {
  jepsen:
    'Jepsen’s log as text (`INFO jepsen.print - 3 :invoke :cas [1 2]`, any version) or as JSON lines, and Jepsen’s `history.txt`',
  edn: 'one EDN map per operation: `{:process 0, :type :invoke, :f :read, :value nil}`',
  json: 'one JSON object per operation, with the same fields as `edn`, as accepted by elle-cli: one array, or a sequence of objects',
  'porcupine-kv': 'EDN with `:key`, as in Porcupine’s key-value histories',
  'etcd-operations':
    'the `operations.json` files of etcd’s robustness tests; pass the folder that contains `client-1` and the other clients',
};

interface ClientHistory {
  /** The calls, in invocation order. */
  readonly calls: readonly HistoryCall[];
  /** The path of the history file, or of the first file if there are several. */
  readonly file: string;
  /** If a folder was given, a sentence that says which file was read. */
  readonly taken: string | undefined;
  /** True if timestamps are nanoseconds rather than line numbers. */
  readonly isTimed: boolean;
}

/** An upper bound on the number of operations on one line. */
const ON_LINE_MAX = 2 ** 21;

/** The position of a call in its file, as an id and as a timestamp. */
interface CallPosition {
  readonly id: string;
  readonly at: number;
}

/**
 * Reads a history from a file or folder. Line order is taken as real-time order: timestamps are line numbers,
 * plus a small fraction for later operations on the same line. In formats where each line records both a call
 * and its return, timestamps are nanoseconds.
 *
 * @param format If undefined, the format is detected from the contents.
 * @throws ExchangeError with the file, the line and a suggested fix.
 */
export function openHistory(named: string, format?: HistoryFormat): ClientHistory {
  const { files, taken } = resolveHistoryFiles(named);
  const [file] = files;
  const read = detectHistoryFormat(file, SERVER_LOGS, format && FORMATS[format]);
  const isTimed = read === 'etcd-operations';
  const reading = new CallCollector(file);
  let others = 0;
  for (const { op, line, id } of readHistoryOps(files, read))
    if (!isClientOp(op)) others++;
    else if (op.isStale !== true)
      reading.take(op, line.number, id === undefined ? undefined : { id, at: op.timeNs ?? 0 });
  const calls = reading.finish();
  if (calls.length > 0) return { calls, file, taken: taken?.text, isTimed };
  throw new ExchangeError(
    others === 0
      ? `${file} contains no client operations. Specify its format with --format, or choose another file.`
      : `${file} contains only nemesis operations, so there is nothing to check. Choose a file with client operations.`,
  );
}

/** Like {@link openHistory}, but returns only the calls. */
export function readHistory(file: string, format?: HistoryFormat): readonly HistoryCall[] {
  return openHistory(file, format).calls;
}

class CallCollector {
  readonly #processes: InvocationMatcher<CallPosition>;
  readonly #calls: HistoryCall[] = [];
  #now = 0;
  #lastLine = 0;
  /** The number of calls seen on `#lastLine`. */
  #onLine = 0;

  constructor(file: string) {
    this.#processes = new InvocationMatcher(file);
  }

  /**
   * Adds an invocation or completion to the history.
   *
   * @param place The position of the call. If undefined, it is derived from the line number.
   */
  take(op: HistoryOp, line: number, place?: CallPosition): void {
    const at = place?.at ?? Math.max(line, this.#now + 1 / ON_LINE_MAX);
    this.#now = at;
    if (op.type === 'invoke') {
      this.#processes.begin(op, line, place ?? { id: this.#idOn(line), at });
      return;
    }
    const begun = this.#processes.end(op, line);
    if (begun !== undefined) this.#calls.push(this.#callOf(begun, op, at));
  }

  finish(): readonly HistoryCall[] {
    for (const begun of this.#processes.open) this.#calls.push(this.#callOf(begun, undefined, null));
    return this.#calls.sort((a, b) => a.invoked - b.invoked);
  }

  #callOf(
    { op, line, note }: PendingInvocation<CallPosition>,
    end: HistoryOp | undefined,
    completed: number | null,
  ): HistoryCall {
    const { process, f, value } = op;
    return {
      id: note.id,
      line,
      process,
      f,
      key: end?.key ?? op.key,
      asked: value,
      outcome: end === undefined || end.type === 'info' ? 'unknown' : end.type === 'ok' ? 'ok' : 'fail',
      gave: end?.value ?? null,
      isUnequal: end !== undefined && isCasMismatch(end),
      ...(end?.error === OUTSIDE_CHANGE_ERROR && { endsKey: true }),
      isKept: true,
      invoked: note.at,
      completed,
    };
  }

  /**
   * Returns a unique id for an operation that begins on this line. Several operations may begin on one line.
   */
  #idOn(line: number): string {
    this.#onLine = this.#lastLine === line ? this.#onLine + 1 : 1;
    this.#lastLine = line;
    return this.#onLine === 1 ? `line ${line}` : `line ${line} (${this.#onLine})`;
  }
}
