/** Decides whether a file is a log, before it is imported. */
import type { ServerLogDetector } from '../../formats/detect-format.ts';
import { ExchangeError } from '../../formats/files/exchange-error.ts';
import { findLineWriter } from '../facts/line-writer.ts';
import { recognizeLine, SUPPORTED_SERVERS } from '../facts/log-system.ts';
import { hasServerTag } from '../facts/program-clues.ts';
import { FAILURE, findLevel } from '../lines/levels.ts';
import { recognizeUnsupportedSystem, UNSUPPORTED_LINES_MAX } from './other-systems.ts';
import { readLogRecords } from './records.ts';
import { unwrapLine, unwrapRecord, type UnwrappedLine } from './unwrap.ts';

type Progress = (bytesRead: number) => void;

/** Matches a timestamp that starts a line, or follows labels such as `host:`, and is not a cell of a CSV row. */
const LEADING_TIME =
  /^(?:\S{1,100}(?:[:\]]| +\|) +){0,4}\[?(?:[\d/-]{10}[T ]|\S{3} {1,2}\d\d? )\d\d:\d\d:\d\d(?:,\d+)?[^\s,;]*\s/;

export const SERVER_LOGS: ServerLogDetector = {
  products: SUPPORTED_SERVERS,
  matchesLine(text) {
    const unwrapped = unwrapLine(text);
    return unwrapped !== undefined && isIdentifying(unwrapped);
  },
  matchesFile: (file) => containsLine(file, (found, text) => isLogLine(found, text) || isIdentifying(found)),
};

/** True if the file has a line from a supported server, or from a system that is recognised as unsupported. */
export function containsServerLog(file: string, progress?: Progress): boolean {
  return containsLine(
    file,
    (found) => findLineWriter(found.line) !== undefined || isIdentifying(found),
    progress,
  );
}

/**
 * True if a logger wrote the line. A timestamp is not enough, because tables and prose have them too. A line in an
 * unknown format also needs a level, a process id or words that report a problem.
 */
export function isLogLine({ line, stamp, wrapper }: UnwrappedLine, text: string): boolean {
  if (line.level !== undefined || stamp !== undefined) return true;
  if (wrapper.hasProcess === true || findLevel(text) !== undefined) return true;
  return LEADING_TIME.test(text) && FAILURE.test(text);
}

/**
 * True if the line has the syslog tag of a supported server, or a level and a component in a format that they use.
 * That may be all that the log of a quiet server shows, such as that of a Vault which only revokes leases.
 */
export function hasServerFormat({ line, syntax, wrapper }: UnwrappedLine): boolean {
  const hasComponent = line.part !== '' || line.format !== undefined || 'caller' in line.fields;
  return (syntax !== 'bare' && line.level !== undefined && hasComponent) || hasServerTag(wrapper.origin);
}

function isIdentifying({ line }: UnwrappedLine): boolean {
  return recognizeLine(line)?.isIdentifying === true;
}

/** The whole file may be read, because a server can log nothing of interest for days. */
function containsLine(
  file: string,
  matches: (line: UnwrappedLine, text: string) => boolean,
  progress?: Progress,
): boolean {
  let lines = 0;
  try {
    for (const record of readLogRecords(file, progress)) {
      const unwrapped = unwrapRecord(record);
      if (unwrapped !== undefined && matches(unwrapped, record.text)) return true;
      if (++lines <= UNSUPPORTED_LINES_MAX && recognizeUnsupportedSystem(record.text) !== undefined)
        return true;
    }
  } catch (error) {
    if (!(error instanceof ExchangeError)) throw error;
  }
  return false;
}
