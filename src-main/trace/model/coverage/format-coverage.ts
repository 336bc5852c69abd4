/** Defines the coverage of each import format: which aspects of a run, such as votes or messages, it records. */
import { createPartialCoverage, type Coverage } from './coverage.ts';

/**
 * An import format that is produced by another tool, that is, any format except Quorum Lab's own NDJSON. That
 * one is excluded because its files state which aspects of the run they record.
 */
export type ExternalFormat = keyof typeof FORMAT_COVERAGE;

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

const FORMAT_COVERAGE = {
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
    faults: 'partial',
    times: 'approximate',
  }),
} satisfies Record<string, Coverage>;

/**
 * Returns which aspects of a run (such as votes or messages) an import format records.
 *
 * @param hasTimestamps Whether the lines of the imported file have timestamps. If not, the result marks times
 *   as not recorded.
 */
export function getImportFormatCoverage(format: ExternalFormat, hasTimestamps: boolean): Coverage {
  return hasTimestamps ? FORMAT_COVERAGE[format] : { ...FORMAT_COVERAGE[format], times: 'none' };
}

export function isExternalFormat(name: unknown): name is ExternalFormat {
  return typeof name === 'string' && Object.hasOwn(FORMAT_COVERAGE, name);
}
