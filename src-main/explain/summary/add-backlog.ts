/** Adds the operations that the clients never sent to the summary of a run. */
import type { IncidentSummary, TraceInfo } from '../../api/index.ts';
import { isOverload } from '../../trace/model/load/backlog.ts';
import { describeBacklog, formatOverloadTitle } from '../../trace/wording/describe-load.ts';

/**
 * An overload precedes the other sentences, because it qualifies every latency and rate that they give.
 *
 * @param isMain True if it replaces the headline, which then becomes a sentence.
 */
export function addBacklog(summary: IncidentSummary, info: TraceInfo, isMain: boolean): IncidentSummary {
  const { backlog, headline, outcome } = summary;
  if (backlog === undefined) return summary;
  const text = describeBacklog(backlog, info.simulated !== undefined);
  if (!isOverload(backlog))
    return { ...summary, outcome: `${outcome} ${text}`, summary: [...summary.summary, text] };
  const title = formatOverloadTitle(backlog);
  return {
    ...summary,
    headline: isMain ? title : headline,
    outcome: isMain ? `${text} ${headline}. ${outcome}` : `${title}. ${text} ${outcome}`,
    summary: [`${title}. ${text}`, ...summary.summary],
  };
}
