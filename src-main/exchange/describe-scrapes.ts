/** Recognises Prometheus scrapes among files that could not be imported, and says which command reads them. */
import { ExchangeError } from '../formats/files/exchange-error.ts';
import type { FoundFile } from '../formats/files/input-files.ts';
import { readLines } from '../formats/files/lines.ts';
import { FSYNC_METRIC, FSYNC_METRICS, HASHICORP_METRIC } from '../formats/model/scrape-lines.ts';
import { formatCliCommand, quoteForShell } from '../runtime/command-text.ts';
import { formatList } from '../text/words.ts';

type ScrapeKind = 'fsyncs' | 'hashicorp' | 'other';

/** Matches a comment of the format, or a sample with labels or with the name of a supported system. */
const SCRAPE_LINE =
  /^(?:#\s+TYPE\s+[\w:]+\s+(?:counter|gauge|histogram|summary|untyped)$|(?:\S+:)?(?:[a-z]\w*_\w+\{\w+=["“].*\}|(?:etcd|consul|nomad|vault)_\w+)\s+(?:[-+.\d]|NaN))/;
/** A scrape has such a line near its start, perhaps after the command that fetched it. */
const HEAD_LINES_MAX = 20;
const LINES_MAX = 200_000;
const LINE_BYTES_MAX = 1024 * 1024;
/** The number of characters to examine per line. */
const HEAD_LENGTH_MAX = 1_000;
const FILES_MAX = 9;

/**
 * Returns the message for an import whose files are all scrapes, or else undefined.
 *
 * @param isCopy True for a file that the user cannot pass to a command, such as one that was extracted or uploaded.
 */
export function describeScrapes(
  inputs: readonly FoundFile[],
  isCopy: (input: FoundFile) => boolean,
): string | undefined {
  if (inputs.length === 0 || inputs.length > FILES_MAX) return undefined;
  const kinds = inputs.map(({ file }) => detectScrape(file));
  if (kinds.includes(undefined)) return undefined;
  const names = formatList(inputs.map(({ label }) => label));
  const what = `${names} ${inputs.length === 1 ? 'is a scrape' : 'are scrapes'} of Prometheus metrics. A diagnosis needs the logs of the nodes.`;
  const readable = inputs.filter((_, at) => kinds[at] === 'fsyncs');
  if (readable.length === 0)
    return kinds.includes('hashicorp')
      ? `${what} The planner reads only the fsync histogram of etcd, and Consul, Nomad and Vault export none.`
      : `${what} The planner reads a scrape of etcd that includes ${FSYNC_METRIC}.`;
  const hasCopy = readable.some(isCopy);
  const files = hasCopy ? ['metrics.txt'] : readable.map(({ file }) => quoteForShell(file));
  const command = formatCliCommand(`plan --zones a=3 ${files.map((file) => `--fsync ${file}`).join(' ')}`);
  const step = hasCopy
    ? 'Open it in the window under Experiments, Ready-made, Describe my network. Or save it uncompressed as metrics.txt, and run'
    : 'Run';
  return `${what} The planner reads a scrape, and says whether the disk is fast enough.\n${step} this, with your own zones:\n  ${command}`;
}

function detectScrape(file: string): ScrapeKind | undefined {
  let kind: ScrapeKind | undefined;
  try {
    for (const { number, text } of readLines(file, { lineBytesMax: LINE_BYTES_MAX })) {
      if (number > (kind === undefined ? HEAD_LINES_MAX : LINES_MAX)) break;
      const line = text.slice(0, HEAD_LENGTH_MAX).trim();
      if (!SCRAPE_LINE.test(line)) continue;
      if (FSYNC_METRICS.some((name) => line.includes(`${name}_bucket`))) return 'fsyncs';
      kind = HASHICORP_METRIC.test(line) ? 'hashicorp' : (kind ?? 'other');
    }
  } catch (error) {
    if (!(error instanceof ExchangeError)) throw error;
  }
  return kind;
}
