/** Detects the format of an external file from its contents. */
import { formatCliCommand } from '../runtime/command-text.ts';
import { IMPORT_FORMATS, isHistoryFormat, NATIVE_FORMAT } from './model/exchange-formats.ts';
import type { HistoryFormat, ImportFormat } from './model/exchange-formats.ts';
import { isJepsenLogLine } from './history/history-log.ts';
import { readLines } from './files/lines.ts';
import { ExchangeError } from './files/exchange-error.ts';

interface FormatSignature {
  readonly format: ImportFormat;
  /**
   * Patterns that must all match. They can match different lines, because objects and maps may span several.
   */
  readonly marks: readonly RegExp[];
}

/** The patterns allow for other programs writing fields in a different order and with extra spaces. */
const SIGNATURES: readonly FormatSignature[] = [
  { format: 'ndjson', marks: [new RegExp(String.raw`^\{.*"format"\s*:\s*"${NATIVE_FORMAT}"`)] },
  { format: 'etcd-ndjson', marks: [/"nid"\s*:/, /"name"\s*:/, /"state"\s*:/] },
  { format: 'ccf-ndjson', marks: [/"function"\s*:/, /"leadership_state"\s*:/] },
  { format: 'etcd-operations', marks: [/"ClientI[dD]"\s*:/, /"Input"\s*:/, /"Output"\s*:/] },
  { format: 'jepsen-json', marks: [/"process"\s*:/, /"type"\s*:\s*"(?:invoke|ok|fail|info)"/] },
  { format: 'jepsen-edn', marks: [/:process\b/, /:type\b/, /:(?:f|value)\b/] },
];
const IN_JSON: ReadonlySet<ImportFormat> = new Set([
  'ndjson',
  'etcd-ndjson',
  'ccf-ndjson',
  'etcd-operations',
  'jepsen-json',
]);
/** Matches any Jepsen log line, because the log may be long before the first client operation. */
const LOGGED_BY_JEPSEN = /\b(?:INFO|WARN|ERROR)\b.*\bjepsen\.[a-z]|"logger_name"\s*:\s*"jepsen\./;
/** Matches a Jepsen results file. Such files also quote operations, but only after this marker. */
const CHECKED_BY_JEPSEN = /^[\s{(].*:valid\?\s|^:valid\?\s/;

/** The maximum number of lines to examine. */
const LINES_EXAMINED_MAX = 2_000;
const LINE_BYTES_MAX = 64 * 1024 * 1024;
/**
 * The number of characters to examine per line. One line may hold a whole history, but its start reveals the
 * format.
 */
const HEAD_LENGTH_MAX = 64 * 1024;

/** The supported history formats, for error messages. */
const HISTORIES =
  'a Jepsen log or history.txt, a Jepsen, Maelstrom or Elle history in EDN or JSON, the operations from etcd’s robustness tests';

/** Recognises server logs. It is a parameter because their parsers are in a higher layer. */
export interface ServerLogDetector {
  /** The supported products, for error messages. */
  readonly products: string;
  matchesLine(text: string): boolean;
  matchesFile(file: string): boolean;
}

/**
 * Chooses between the detected format and the one that the user specified. The user's choice wins among
 * plain-text formats, which can look alike. If either format is JSON-based, the detected format wins.
 */
function chooseFormat<Format extends ImportFormat>(
  shown: Format | undefined,
  named: Format | undefined,
): Format | undefined {
  if (shown === undefined || named === undefined) return shown ?? named;
  return IN_JSON.has(shown) || IN_JSON.has(named) ? shown : named;
}

/**
 * Returns the format to import the file as, based on its contents and on the format that the user specified.
 *
 * @throws ExchangeError with the list of supported formats.
 */
export function detectImportFormat(
  file: string,
  logs: ServerLogDetector,
  named?: ImportFormat,
): ImportFormat {
  const format = chooseFormat(detectWithServerLogs(file, logs), named);
  if (format !== undefined) return format;
  throw new ExchangeError(
    `${file} is not a trace or a file in a supported format.\nYou can import the lab’s own ndjson, an etcd-io/raft trace, a CCF consensus trace, server logs from ${logs.products}, ${HISTORIES}, or a Jepsen or Maelstrom output folder. If the file is one of these, specify its format with "${formatCliCommand('trace import')} --format" (${IMPORT_FORMATS.join(', ')}).`,
  );
}

/**
 * Like {@link detectImportFormat}, but accepts only client histories.
 *
 * @throws ExchangeError if the format is unknown, or if the file records node events instead of client
 *   operations.
 */
export function detectHistoryFormat(
  file: string,
  logs: ServerLogDetector,
  named?: HistoryFormat,
): HistoryFormat {
  const shown = detectFromContents(file, logs);
  if (shown !== undefined && !isHistoryFormat(shown))
    throw new ExchangeError(
      `${file} is a trace, not a client history. Import it with "${formatCliCommand('trace import')}", then check it with "${formatCliCommand('check')}".`,
    );
  const format = chooseFormat(shown, named);
  if (format !== undefined) return format;
  throw new ExchangeError(
    `${file} is not a history in a supported format. You can check ${HISTORIES}, or a Jepsen or Maelstrom output folder. If the file is one of these, specify its format with --format.`,
  );
}

/**
 * Returns the detected format, or undefined if none is recognised.
 *
 * @throws ExchangeError if the file is not text.
 */
function detectFromContents(file: string, logs: ServerLogDetector): ImportFormat | undefined {
  const signs = SIGNATURES.map(({ format, marks }) => ({ format, missing: new Set(marks) }));
  let lines = 0;
  for (const { text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX })) {
    const head = text.slice(0, HEAD_LENGTH_MAX);
    if (isJepsenLogLine(head) || LOGGED_BY_JEPSEN.test(head)) return 'jepsen';
    if (logs.matchesLine(head)) return 'server-logs';
    if (CHECKED_BY_JEPSEN.test(head))
      throw new ExchangeError(
        `${file} contains the results of a test, not its history. Specify the history.edn next to it, or the folder.`,
      );
    for (const { format, missing } of signs) {
      for (const mark of missing) if (mark.test(head)) missing.delete(mark);
      if (missing.size === 0) return format;
    }
    if (++lines >= LINES_EXAMINED_MAX) return undefined;
  }
  if (lines === 0) throw new ExchangeError(`${file} is empty. Copy the original file again.`);
  return undefined;
}

/** A server log may be damaged, may be an export, or may have no identifying line near its start. */
function detectWithServerLogs(file: string, logs: ServerLogDetector): ImportFormat | undefined {
  try {
    return detectFromContents(file, logs) ?? (logs.matchesFile(file) ? 'server-logs' : undefined);
  } catch (error) {
    if (error instanceof ExchangeError && logs.matchesFile(file)) return 'server-logs';
    throw error;
  }
}
