/** Loads the account of a run that `run` and `fork` print. */
import type { RunAccount } from '../../explain/summary/opening/load-run-account.ts';
import { getErrorMessage } from '../../runtime/error-message.ts';
import { printWarning } from '../output.ts';

/** Warns and returns undefined if that fails, because the verdict does not depend on it and must still be printed. */
export async function trySummarize(
  load: () => Promise<RunAccount> | undefined,
): Promise<RunAccount | undefined> {
  try {
    return await load();
  } catch (error) {
    printWarning(`The run could not be summarized: ${getErrorMessage(error)}`);
    return undefined;
  }
}
