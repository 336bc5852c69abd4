import type { TraceCheckResult } from '../checks/model/verdict.ts';
import type { TimelineImageRange } from '../explain/timeline/timeline-image.ts';
import type { IncidentSummary } from '../formats/model/incidents.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { TraceQueryFunction } from '../trace/model/queries/query-function.ts';

/** The result of checking the whole trace, or the error that prevented it. */
export type ReportCheckResult =
  | { readonly check: TraceCheckResult; readonly error?: undefined }
  | { readonly check?: undefined; readonly error: string };

/** What a report is gathered from. */
export interface ReportContext<Picture> {
  readonly ask: TraceQueryFunction;
  paint(range: TimelineImageRange, info: TraceInfo): Promise<Picture>;
  readonly summary: IncidentSummary;
  readonly checked: ReportCheckResult;
  readonly madeAt: string;
}
