/** Adds the operations that the clients never sent to the summary of a run. */
import type { IncidentSummary } from '../../../formats/model/incidents.ts';
import { isOverload } from '../../../trace/model/load/backlog.ts';
import type { TraceInfo } from '../../../trace/model/queries/queries.ts';
import {
  describeBacklog,
  formatOverloadTitle,
  formatUnsent,
  describeBusyClients,
  adviseOnOverload,
} from '../../../trace/wording/describe-load.ts';

/**
 * An overload precedes the other caveats, because it qualifies every latency and rate that they give.
 *
 * @param isMain True if it replaces the headline, which then becomes a caveat.
 */
export function addBacklog(summary: IncidentSummary, info: TraceInfo, isMain: boolean): IncidentSummary {
  const { backlog, headline, outcome, caveats } = summary;
  if (backlog === undefined) return summary;
  const isSimulated = info.simulated !== undefined;
  const text = describeBacklog(backlog, isSimulated);
  if (!isOverload(backlog))
    return { ...summary, caveats: [...caveats, text], summary: [...summary.summary, text] };
  const [title, unsent] = [formatOverloadTitle(backlog), formatUnsent(backlog)];
  const advice = `${describeBusyClients(backlog)} ${adviseOnOverload(backlog, isSimulated)}`;
  const all = { ...summary, summary: [`${title}. ${text}`, ...summary.summary] };
  if (isMain)
    return {
      ...all,
      headline: title,
      outcome: `${unsent}.`,
      caveats: [advice, `${headline}.`, outcome, ...caveats],
    };
  // No number of clients can keep a rate during an outage.
  const isDown = summary.recovered === 'no' && backlog.trend !== 'saturated';
  return { ...all, caveats: [`${title}: ${unsent}.`, ...(isDown ? [] : [advice]), ...caveats] };
}
