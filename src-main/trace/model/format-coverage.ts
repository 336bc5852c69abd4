/**
 * Defines which aspects of a run each import format records (its coverage), and derives the coverage of older
 * traces and exports that do not store it. Pure.
 */
import { FULL_COVERAGE, createPartialCoverage, type Coverage } from './coverage.ts';
import type { ImportFormat } from './exchange-formats.ts';
import { getImportFormat } from './imported.ts';

/**
 * An import format that another tool produces. The native format is excluded, because it stores its own
 * coverage.
 */
export type ExternalFormat = Exclude<ImportFormat, 'ndjson'>;

/** What a Jepsen history records. It includes the faults that the nemesis injected, but no other failures. */
const JEPSEN_HISTORY = createPartialCoverage({ clients: 'full', faults: 'partial', times: 'exact' });

/**
 * The coverage of a Raft library's trace, which records each protocol step. Only the terms of log entries are
 * known, and fsyncs are inferred from the replies that follow them.
 */
const RAFT_LIBRARY_TRACE = createPartialCoverage({
  roles: 'full',
  terms: 'full',
  votes: 'full',
  messages: 'full',
  logs: 'partial',
  commits: 'full',
  syncs: 'partial',
  times: 'exact',
});

const FORMAT_COVERAGE: Readonly<Record<ExternalFormat, Coverage>> = {
  'etcd-ndjson': RAFT_LIBRARY_TRACE,
  'ccf-ndjson': { ...RAFT_LIBRARY_TRACE, votes: 'partial' },
  maelstrom: JEPSEN_HISTORY,
  jepsen: JEPSEN_HISTORY,
  'jepsen-edn': JEPSEN_HISTORY,
  'jepsen-json': JEPSEN_HISTORY,
  'etcd-operations': createPartialCoverage({ clients: 'full', times: 'exact' }),
  'server-logs': createPartialCoverage({
    roles: 'partial',
    terms: 'partial',
    votes: 'partial',
    messages: 'partial',
    times: 'approximate',
  }),
};

/**
 * Returns the coverage of an import format.
 *
 * @param hasTimestamps Whether the lines of the imported file have timestamps.
 */
export function getImportFormatCoverage(format: ExternalFormat, hasTimestamps: boolean): Coverage {
  return hasTimestamps ? FORMAT_COVERAGE[format] : { ...FORMAT_COVERAGE[format], times: 'none' };
}

/**
 * Derives the coverage from the run header, for a trace or export that predates version 6 and so does not
 * store it.
 */
export function deriveCoverage({ options, versions }: { options: object; versions: object }): Coverage {
  const inOptions = getImportFormat(options);
  if (inOptions === undefined) return FULL_COVERAGE;
  // Redaction hashes the format name in `options`, so fall back to the copy in `versions`, which is not
  // redacted.
  const format = [inOptions, (versions as Record<string, unknown>)['imported from']].find(isExternalFormat);
  if (format === undefined) return createPartialCoverage({});
  const { times } = (options as { imported: { times?: unknown } }).imported;
  const coverage = getImportFormatCoverage(format, !String(times).startsWith('none'));
  // In a redacted trace, the note about timestamps is hashed too, so the timestamps cannot be assumed to be
  // exact.
  return format === inOptions ? coverage : { ...coverage, times: 'approximate' };
}

function isExternalFormat(name: unknown): name is ExternalFormat {
  return typeof name === 'string' && Object.hasOwn(FORMAT_COVERAGE, name);
}
