/** Lets a reader of plain files read a history that is compressed with gzip. */
import { createScratchFolder } from '../../runtime/scratch.ts';
import { isGzip, readFileHead } from '../../trace/reader/compressed-header.ts';
import { findInputFiles } from '../files/input-files.ts';
import { ExchangeError } from '../files/exchange-error.ts';
import { findCompressedHistory, isFolder } from './find-history.ts';

/**
 * Calls `work` with the path to read and the path to show to the user. They differ for a compressed history,
 * which is read from a temporary file. Errors from `work` then name the user's file.
 *
 * @param named A history file, or a test tool's output folder.
 */
export async function withPlainHistory<T>(
  named: string,
  work: (plain: string, given: string) => Promise<T>,
): Promise<T> {
  const given = (isFolder(named) && findCompressedHistory(named)) || named;
  const head = readFileHead(given);
  if (head === undefined || !isGzip(head)) return work(named, named);
  const scratch = createScratchFolder('history');
  try {
    const [only, ...more] = await findInputFiles([{ file: given }], scratch.folder, () => undefined);
    if (only === undefined || more.length > 0)
      throw new ExchangeError(`${given} is an archive. Extract it, and name the history or its folder.`);
    return await work(only.file, given).catch((error: unknown) => {
      if (error instanceof Error) error.message = error.message.replaceAll(only.file, () => given);
      throw error;
    });
  } finally {
    scratch.remove();
  }
}
