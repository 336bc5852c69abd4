/** Resolves the history that the user specified: a file, or a test tool's output folder. */
import type { HistoryFormat } from '../model/exchange-formats.ts';
import { readEtcdOperations } from './etcd-operations.ts';
import { readEdnOps } from './history-edn.ts';
import { readJsonOps } from './history-json.ts';
import type { HistoryOp } from './history-line.ts';
import { readJepsenLogOps } from './history-log.ts';
import { readLines } from '../files/lines.ts';
import type { NumberedLine, ReadLinesOptions } from '../files/lines.ts';
import { findHistory, isFolder } from './find-history.ts';

interface HistoryFiles {
  /** The history files. There is more than one only if each client wrote a separate file. */
  readonly files: readonly [string, ...string[]];
  /**
   * If the user specified a folder, a description of the files that were selected from it. Undefined if the
   * user specified a file.
   */
  readonly taken: { readonly name: string; readonly text: string } | undefined;
}

/** The line length limit. It is large because a whole history may be on one line. */
const LINE_BYTES_MAX = 64 * 1024 * 1024;

/**
 * Matches the path of the history file of one client in etcd's robustness tests. Such a file cannot be
 * checked alone, because a client may read what another client wrote.
 */
const ONE_OF_CLIENTS = /^(?<folder>|.*[\\/])client-\d+[\\/]operations\.json$/s;

/**
 * Returns the history files for a path, which may be a file or a folder.
 *
 * @throws ExchangeError if a folder contains no history.
 */
export function resolveHistoryFiles(named: string): HistoryFiles {
  const folder = isFolder(named) ? named : ONE_OF_CLIENTS.exec(named)?.groups?.['folder'];
  if (folder === undefined) return { files: [named], taken: undefined };
  const { files, name, runs } = findHistory(folder === '' ? '.' : folder);
  const [first, ...others] = files;
  const what = others.length === 0 ? first : `${first} and the files of the other clients`;
  const text = `Using ${what}${runs === 1 ? '' : `, from the newest of ${runs} runs`}`;
  return { files, taken: { name, text: `${text}.` } };
}

/**
 * Returns the operations in order, each with the line on which it starts.
 *
 * @throws ExchangeError with the file, the line and a suggested fix.
 */
export function readHistoryOps(
  [file, ...others]: HistoryFiles['files'],
  format: HistoryFormat,
  progress?: ReadLinesOptions['progress'],
): Iterable<{ readonly op: HistoryOp; readonly line: NumberedLine; readonly id?: string }> {
  const options = { lineBytesMax: LINE_BYTES_MAX, ...(progress && { progress }) };
  const linesOf = (one: string): Iterable<NumberedLine> => readLines(one, options);
  switch (format) {
    case 'jepsen':
      return readJepsenLogOps(file, linesOf(file));
    case 'jepsen-edn':
    case 'maelstrom':
      return readEdnOps(file, readLines(file, { ...options, keepsSpaces: true, keepsBlankLines: true }));
    case 'jepsen-json':
      return readJsonOps(file, linesOf(file));
    case 'etcd-operations':
      return readEtcdOperations([file, ...others], linesOf);
  }
}
