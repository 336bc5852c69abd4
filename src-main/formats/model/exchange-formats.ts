/** The export and import formats of traces, shared by the UI and the CLI. This module does no I/O. */
import { hasBallots } from '../../trace/model/protocols/protocols.ts';

/** The export formats. `qlab` is the native trace file. */
export const EXPORT_FORMATS = [
  'qlab',
  'ndjson',
  'etcd-ndjson',
  'perfetto',
  'shiviz',
  'csv',
  'jepsen',
] as const;
export type ExportFormat = (typeof EXPORT_FORMATS)[number];
/** The export formats that are written as lines of text. */
export type TextFormat = Exclude<ExportFormat, 'qlab'>;

/**
 * True if the format can represent the protocol. The etcd-io/raft format has no ballots and no gaps in the
 * log.
 */
export function formatSupportsProtocol(format: ExportFormat, protocol: string): boolean {
  return format !== 'etcd-ndjson' || !hasBallots(protocol);
}

/**
 * The import formats. `jepsen` is Jepsen's text log, `jepsen-edn` and `maelstrom` are EDN histories, and
 * `server-logs` are logs from etcd or hashicorp/raft.
 */
export const IMPORT_FORMATS = [
  'ndjson',
  'etcd-ndjson',
  'ccf-ndjson',
  'maelstrom',
  'jepsen',
  'jepsen-edn',
  'jepsen-json',
  'etcd-operations',
  'server-logs',
] as const;
export type ImportFormat = (typeof IMPORT_FORMATS)[number];
/** The import formats that contain only client operations and nothing about the cluster. */
export type HistoryFormat = Exclude<ImportFormat, (typeof CLUSTER_FORMATS)[number]>;
const CLUSTER_FORMATS = ['ndjson', 'etcd-ndjson', 'ccf-ndjson', 'server-logs'] as const;

export function isHistoryFormat(format: ImportFormat): format is HistoryFormat {
  return !CLUSTER_FORMATS.some((known) => known === format);
}

/** The tables that the UI offers for CSV export. The CLI can export any table. */
export const EXPORT_TABLES = [
  'event',
  'message',
  'entry',
  'operation',
  'election',
  'fault',
  'finding',
  'bookmark',
  'run',
] as const;
export type ExportTable = (typeof EXPORT_TABLES)[number];

const FILE_EXTENSIONS: Readonly<Record<ExportFormat, string>> = {
  qlab: '.qlab',
  ndjson: '.ndjson',
  'etcd-ndjson': '.etcd.ndjson',
  perfetto: '.perfetto.json',
  shiviz: '.shiviz.log',
  csv: '.csv',
  jepsen: '.history.edn',
};

/** True if an export to a file with this name is a compressed trace. */
export function isCompressedTraceName(name: string): boolean {
  return /\.qlab\.gz$/i.test(name);
}

/** True if the name is that of a trace file, compressed or not. */
export function isTraceName(name: string): boolean {
  return /\.qlab$/i.test(name) || isCompressedTraceName(name);
}

/** Turns a run's title into the start of a file name. */
export function toFileStem(title: string): string {
  const stem = title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
  return stem === '' ? 'run' : stem;
}

/** Builds an export file name from the run's title. */
export function buildExportFileName(title: string, format: ExportFormat, table?: string): string {
  const which = format === 'csv' && table !== undefined ? `-${table}` : '';
  return `${toFileStem(title)}${which}${FILE_EXTENSIONS[format]}`;
}

/** One of the Raft groups in a set of server logs: a cluster, a TiKV region or a CockroachDB range. */
export interface RaftGroupSummary {
  /** The value for `--group`. */
  readonly id: string;
  readonly name: string;
  /** The number of elections that were won. */
  readonly elections: number;
}

/** The Raft groups in a set of server logs, of which a run shows only one. */
export interface GroupChoice {
  /** The id of the group that was imported. */
  readonly chosen: string;
  readonly count: number;
  /** Up to 50 groups: the imported one, followed by those with the most elections. */
  readonly listed: readonly RaftGroupSummary[];
}

/** The `format` field of the `ndjson` export. */
export const NATIVE_FORMAT = 'quorum-lab/trace';
