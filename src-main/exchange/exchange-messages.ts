/** The IPC messages between the supervisor and the import/export process (`serialization: 'advanced'`). */
import type { ExportFormat, GroupChoice, ImportFormat } from '../formats/model/exchange-formats.ts';
import type { GivenName, NameRequest } from '../formats/model/given-names.ts';
import type { ImportSummary } from '../formats/model/import-summary.ts';
import type { TimeInterval } from '../trace/model/time-intervals.ts';
import type { Reproduction } from '../formats/model/reproduction.ts';
import type { IncidentSummary } from '../formats/model/incidents.ts';
import type { ReportFormat, ReportSection } from '../formats/model/report-formats.ts';
import type { ImportedFile } from '../formats/files/input-files.ts';
import type { MissingEventsFlag } from '../trace/model/missing-events.ts';
import type { ChangedRulesField } from '../trace/model/run-rules.ts';

export interface ExportOptions {
  readonly traceFile: string;
  /** True for an external trace, whose contents are not trusted. */
  readonly foreign?: boolean;
  readonly format: ExportFormat;
  /** The run's current title, if it was renamed after recording. */
  readonly title?: string;
  /** The table to export, for `csv`. */
  readonly table?: string;
  readonly redact: boolean;
  /**
   * Writes a compressed trace: a copy without indexes, in gzip format. Only for `qlab`. By default, it is
   * true if `out` ends in `.qlab.gz`.
   */
  readonly compressed?: boolean;
  /** Discards the detailed events outside this time range. Only for `qlab`. */
  readonly range?: TimeInterval;
  /** The output file, or `-` for standard output. */
  readonly out: string;
  /** A temporary path next to `out`, used until the file is complete. */
  readonly part: string;
  readonly force: boolean;
  /** The run id to use in a redacted export. */
  readonly freshId: string;
}

export interface ReportRequest extends Omit<ExportOptions, 'format' | 'table' | 'compressed' | 'out'> {
  /** The output file, `-` for standard output, or null to return only the summary. */
  readonly out: string | null;
  readonly format: ReportFormat;
  readonly sections: readonly ReportSection[];
  /** The number of the incident for which to return a scenario. It applies only if `out` is null. */
  readonly reproduce?: number | 'worst' | undefined;
}

export interface ImportOptions extends ImportedFile {
  /** Additional input files: the logs of a cluster's servers, and at most one client history. */
  readonly more?: readonly ImportedFile[];
  readonly format: ImportFormat | 'auto';
  /** The Raft group to import from server logs. By default, it is the group with the most elections. */
  readonly group?: string | undefined;
  /** The user's names for the members in server logs. */
  readonly names?: readonly NameRequest[] | undefined;
  readonly out: string;
  /** A temporary path next to `out`, used until the file is complete. */
  readonly part: string;
  readonly force: boolean;
  /** The run id to use if the file has none. */
  readonly freshId: string;
  readonly labVersion: string;
  /** The current time, in ISO 8601 format. */
  readonly now: string;
}

export interface UnpackOptions {
  /** The compressed trace. */
  readonly file: string;
  /** The file's name in messages. */
  readonly name: string;
  /** The trace file to create. It may be the same as `file`. */
  readonly out: string;
  /** A temporary path next to `out`, used until the file is complete. */
  readonly part: string;
}

export interface ImportExportProgress {
  /** The `reading` phase counts bytes of the file, and the other phases count events. */
  readonly phase: 'extracting' | 'reading' | 'recording' | 'checking' | 'writing';
  readonly done: number;
  readonly total: number;
}

export interface ExportOutcome extends MissingEventsFlag, ChangedRulesField {
  /** The size of the output. */
  readonly bytes: number;
  /** The number of events. */
  readonly events: number;
}

export interface ReportOutcome extends ExportOutcome {
  readonly summary: IncidentSummary;
  /** Present if it was requested, and the summary lists that incident. */
  readonly reproduction?: Reproduction;
}

export interface ImportOutcome {
  /** What was found in each file. Present only for server logs. */
  readonly summary?: ImportSummary;
  /** Notes for the user about the information that is missing from the input or was inferred. */
  readonly notes?: readonly string[];
  /** Present if the server logs hold several Raft groups. */
  readonly groups?: GroupChoice;
  /** The requested names whose nodes were found. */
  readonly names?: readonly GivenName[];
  readonly runId: string;
  /** For a history with server logs, the format of the history. */
  readonly format: ImportFormat;
  /** Set if a history was imported together with server logs. */
  readonly hasServerLogs?: true;
  readonly events: number;
  readonly gaps: number;
  readonly status: 'complete' | 'truncated';
}

export type MessageToImportExport =
  | { readonly kind: 'export'; readonly options: ExportOptions }
  | { readonly kind: 'import'; readonly options: ImportOptions }
  | { readonly kind: 'unpack'; readonly options: UnpackOptions };

export interface MessageToReporter {
  readonly kind: 'report';
  readonly options: ReportRequest;
}

export type MessageFromImportExport =
  | { readonly kind: 'progress'; readonly progress: ImportExportProgress }
  | { readonly kind: 'exported'; readonly outcome: ExportOutcome }
  | { readonly kind: 'imported'; readonly outcome: ImportOutcome }
  | { readonly kind: 'unpacked' }
  | { readonly kind: 'reported'; readonly outcome: ReportOutcome }
  /**
   * Reports a failure. `usage` is true if it was caused by an invalid input file or request, and false if it
   * was caused by a system error.
   */
  | {
      readonly kind: 'failed';
      readonly error: string;
      readonly usage: boolean;
      /** True if the import failed because the input files belong to different runs. */
      readonly isApart: boolean;
    };
