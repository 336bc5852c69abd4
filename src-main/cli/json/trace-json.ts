/** The JSON output of the commands that read a trace, server logs or a history. */
import type { HistoryCheckResult } from '../../checks/histories/check-history.ts';
import type { TraceCheckResult } from '../../checks/model/verdict.ts';
import type { ExportOutcome, ImportOutcome } from '../../exchange/exchange-messages.ts';
import type { Remedy } from '../../explain/remedies/remedy.ts';
import type { RemedyId } from '../../formats/model/diagnosis.ts';
import type { ExportFormat } from '../../formats/model/exchange-formats.ts';
import type { IncidentSummary } from '../../formats/model/incidents.ts';
import type { ReportFormat } from '../../formats/model/report-formats.ts';
import type { ReproducingScenario } from '../../formats/model/reproduction.ts';
import type { EventProvenance } from '../../trace/model/events.ts';
import type { MissingEventsFlag } from '../../trace/model/missing-events.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { NodeState } from '../../trace/model/state/state.ts';
import type { ChangedRulesField } from '../../trace/model/run-rules.ts';

export interface DiagnosisJson extends IncidentSummary, MissingEventsFlag {
  /** True with `--redact`. */
  readonly redacted: boolean;
  /** Sentences about input that was not used. */
  readonly notes: readonly string[];
  /** The [remedies](server-logs.md#remedies) that the incidents refer to. */
  readonly remedies: readonly (Remedy & { readonly id: RemedyId })[];
  /** Present with `--scenario`. */
  readonly scenario?: ScenarioOutcome;
}

export type ScenarioOutcome =
  | ({
      /** The scenario file. Null if none was written. */
      readonly file: string;
      /** The number of the incident. */
      readonly incident: number;
    } & Omit<ReproducingScenario, 'text'>)
  | {
      readonly file: null;
      readonly incident: number | null;
      /** Why no file was written. */
      readonly reason: string;
    };

export interface ReportJson extends IncidentSummary, ExportOutcome {
  /** The input. */
  readonly file: string;
  /** The file that was written. Null without `--out`. */
  readonly out: string | null;
  readonly format: ReportFormat | null;
  /** True with `--redact`. */
  readonly redacted: boolean;
}

export interface CheckJson extends TraceCheckResult {
  /** The file that was checked. */
  readonly trace: string;
  /** True if the exit code is 0. */
  readonly ok: boolean;
  /** The number of violations, including those of linearizability. */
  readonly violations: number;
}

export interface HistoryCheckJson extends Pick<
  HistoryCheckResult,
  'verdict' | 'operations' | 'keys' | 'ms' | 'violatedKeys' | 'explanation' | 'explanations'
> {
  readonly file: string;
  /** Present if the model that was used differs from the requested one. Null if no model fits the history. */
  readonly model?: string | null;
  /** Why the verdict is unknown. */
  readonly reason: string | null;
}

export interface TraceInfoJson extends Omit<TraceInfo, 'nodes' | 'durationNs'> {
  readonly file: string;
  /** The number of nodes that were ever part of the run. */
  readonly nodes: number;
  readonly nodeIds: readonly string[];
  readonly durationMs: number;
  /** With `--verify`, true for an intact trace and false for a damaged one. Null without that flag. */
  readonly verified: boolean | null;
  /** The damage that `--verify` found. */
  readonly problems: readonly string[];
}

export interface TraceStateJson extends MissingEventsFlag, ChangedRulesField {
  readonly atNs: number;
  readonly nodes: readonly (Pick<NodeState, 'id' | 'status' | 'role' | 'term' | 'votedFor' | 'leader'> & {
    /** The commit index. Like the next two fields, it is null if the trace does not record it. */
    readonly commit: number | null;
    readonly applied: number | null;
    readonly lastIndex: number | null;
    /** Present while the node's Raft group is quiescent. */
    readonly isAsleep?: boolean;
  })[];
}

export interface TraceEventsJson extends MissingEventsFlag, ChangedRulesField {
  /** The number of matching events, including those beyond `--limit`. */
  readonly total: number;
  /** Each event also has the common fields and [the fields of its kind](trace-format.md#events). */
  readonly events: readonly (Pick<EventProvenance, 'sourceLines'> & {
    readonly id: string;
    /** The description of the event. */
    readonly text: string;
    /** For server logs: the time in ISO 8601 format. */
    readonly utc?: string;
  })[];
}

export interface ExportJson extends ExportOutcome {
  /** The input. */
  readonly file: string;
  /** The file that was written. */
  readonly out: string;
  readonly format: ExportFormat;
  /** True with `--redact`. */
  readonly redacted: boolean;
}

export interface ImportJson extends ImportOutcome {
  /** The first input. */
  readonly file: string;
  /** The other inputs. */
  readonly more?: readonly string[];
  /** The trace that was written. */
  readonly out: string;
}
