/** The coverage of each import format, and of traces and exports that do not store theirs. Pure. */
import { FULL_COVERAGE, observing, type Coverage } from './coverage.ts';
import type { ImportFormat } from './exchange-formats.ts';
import { importedFrom } from './imported.ts';

/** A format of another tool. The lab's own export carries the coverage of its trace. */
export type ExternalFormat = Exclude<ImportFormat, 'ndjson'>;

/** The nemesis records what it did, but not what else went wrong. */
const JEPSEN_HISTORY = observing({ clients: 'full', faults: 'partial', times: 'exact' });

/** A Raft library traces each step of its state machine. Logs are known by their terms, and syncs by the replies that follow them. */
const RAFT_LIBRARY_TRACE = observing({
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
  'etcd-operations': observing({ clients: 'full', times: 'exact' }),
  'server-logs': observing({
    roles: 'partial',
    terms: 'partial',
    votes: 'partial',
    messages: 'partial',
    times: 'approximate',
  }),
};

/** @param hasTimestamps whether the lines of the imported file carry timestamps */
export function formatCoverage(format: ExternalFormat, hasTimestamps: boolean): Coverage {
  return hasTimestamps ? FORMAT_COVERAGE[format] : { ...FORMAT_COVERAGE[format], times: 'none' };
}

/** Derives the coverage of a trace before version 6, or of an export of one, from its run header. */
export function deriveCoverage({ options, versions }: { options: object; versions: object }): Coverage {
  const inOptions = importedFrom(options);
  if (inOptions === undefined) return FULL_COVERAGE;
  // Redaction hashes the strings in the options, but keeps the versions.
  const format = [inOptions, (versions as Record<string, unknown>)['imported from']].find(isExternalFormat);
  if (format === undefined) return observing({});
  const { times } = (options as { imported: { times?: unknown } }).imported;
  const coverage = formatCoverage(format, !String(times).startsWith('none'));
  // The note on timestamps is hashed too, so they cannot be called exact.
  return format === inOptions ? coverage : { ...coverage, times: 'approximate' };
}

function isExternalFormat(name: unknown): name is ExternalFormat {
  return typeof name === 'string' && Object.hasOwn(FORMAT_COVERAGE, name);
}
