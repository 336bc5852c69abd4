/**
 * Prepares the findings (rule violations) of a run for a report, with enough detail to understand them
 * without opening the trace.
 */
import type { RunVerdict } from '../checks/model/run-verdict.ts';
import type { EvidenceEvent } from '../checks/model/verdict.ts';
import { listFindings } from '../explain/findings/check-rows.ts';
import type { FindingListItem } from '../explain/findings/check-rows.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import type { FindingRow } from '../trace/model/queries/rows.ts';
import type { ReportContext } from './report-context.ts';

export interface ReportFinding<Picture = unknown> extends FindingListItem {
  readonly evidence: readonly EvidenceEvent[];
  /** An image of the Timeline around the events involved in the violation. */
  readonly picture: Picture | null;
}

/**
 * The maximum number of Timeline images for rule violations in a report. Only the first violation of each
 * rule gets an image.
 */
const PICTURES_MAX = 4;
const EVIDENCE_MAX = 12;
/** The minimum time shown before and after the events involved in a violation. */
const AROUND_NS_MIN = 25_000_000;

export async function gatherReportFindings<Picture>(
  { ask, paint }: ReportContext<Picture>,
  info: TraceInfo,
  verdict: RunVerdict | null,
): Promise<ReportFinding<Picture>[]> {
  const { findings: recorded } = await ask('findings', {});
  const pictured = new Set<string>();
  const findings: ReportFinding<Picture>[] = [];
  for (const finding of listFindings(verdict, recorded)) {
    const { rule, atNs, explanation } = finding;
    const evidence = finding.evidence ?? (await eventsOf({ ask }, finding));
    // A violation that involves a client operation gets a linearizability diagram instead of a Timeline
    // image.
    const isPictured = explanation === undefined && !pictured.has(rule) && pictured.size < PICTURES_MAX;
    if (isPictured) pictured.add(rule);
    const picture = isPictured ? await paint({ ...around(atNs, evidence), cursorNs: atNs }, info) : null;
    findings.push({ ...finding, evidence, picture });
  }
  return findings;
}

/**
 * Loads the descriptions of a finding's events, for findings that have only event ids. Events that are no
 * longer in the trace are skipped.
 */
async function eventsOf(
  { ask }: Pick<ReportContext<unknown>, 'ask'>,
  { events }: FindingRow,
): Promise<EvidenceEvent[]> {
  const evidence: EvidenceEvent[] = [];
  for (const id of events.slice(-EVIDENCE_MAX)) {
    const detail = await ask('event', { id });
    if (detail !== null) evidence.push({ id, atNs: detail.event.atNs, text: detail.text });
  }
  return evidence;
}

/** Returns the time range that covers a violation and the events involved in it, with a margin. */
function around(atNs: number, evidence: readonly EvidenceEvent[]): { fromNs: number; toNs: number } {
  const momentsNs = [atNs, ...evidence.map((one) => one.atNs)];
  const [firstNs, lastNs] = [Math.min(...momentsNs), Math.max(...momentsNs)];
  const moreNs = Math.max(AROUND_NS_MIN, (lastNs - firstNs) / 4);
  return { fromNs: firstNs - moreNs, toNs: lastNs + moreNs };
}
