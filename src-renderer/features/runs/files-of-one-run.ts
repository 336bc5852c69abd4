/** Matches the extensions of files that are known not to be server logs. */
const NO_LOG = /\.(?:qlab|qlab\.gz|ya?ml|json|ndjson|edn)$/i;
const HISTORY = /\.edn$|^history\.json$/i;
/** Matches the EDN files that Jepsen writes next to a history. */
const TEST_FILE = /^(?:test|results)\.edn$/i;

/**
 * Returns the files that may form one run: server logs, and their client history if there is exactly one. The
 * result is empty if each file should be opened alone. The backend decides by the contents of the files.
 */
export function selectFilesOfOneRun<File extends { readonly name: string }>(files: readonly File[]): File[] {
  const logs = files.filter(({ name }) => !NO_LOG.test(name));
  const histories = files.filter(({ name }) => HISTORY.test(name) && !TEST_FILE.test(name));
  if (logs.length > 0 && histories.length === 1)
    return files.filter(({ name }) => !NO_LOG.test(name) || HISTORY.test(name));
  return logs.length > 1 ? logs : [];
}
