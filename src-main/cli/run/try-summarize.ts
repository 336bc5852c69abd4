/** Loads the account of a run that `run` and `fork` print. */
import { getErrorMessage } from '../../runtime/error-message.ts';
import { printWarning } from '../output.ts';

/** Warns and returns undefined if that fails, because the verdict does not depend on it and must still be printed. */
export async function trySummarize<Account>(load: () => Promise<Account>): Promise<Account | undefined> {
  try {
    return await load();
  } catch (error) {
    printWarning(`The run could not be summarized: ${getErrorMessage(error)}`);
    return undefined;
  }
}
