/** The length of each outage, as Summary, Latency, the Timeline, the Inspector and Compare give them. */
import { formatDuration } from '../../src-main/api/index.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { formatFailoverTime, listFailovers } from '../../src-main/explain/elections/failovers.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import {
  formatElectionBreakdown,
  formatElectionHeadline,
} from '../../src-main/explain/wording/election-times.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import { buildMetricsTable } from '../../src-renderer/features/compare/metrics-table.ts';
import { selectResults } from '../../src-renderer/features/compare/outcome.ts';
import type { Twin } from './twin.ts';

const readDuration = (text = ''): string | undefined => /[\d.]+ [mµ]?s\b/.exec(text)?.[0];

export const outageDurations: Twin = {
  name: 'outage-durations',
  appliesTo: ({ kind }) => kind !== 'logs',
  async compare({ trace, traceFile, info }, comparisons) {
    const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
    const check = await checkTrace(traceFile);
    const summary = await loadSummary(ask, check);

    const rows = {
      ...trace.query('elections', {}),
      ...trace.query('leaderless', {}),
      ...trace.query('outages', {}),
    };
    const claims = summary.incidents
      .flatMap((incident) => incident.claims)
      .filter((claim) => claim.type === 'leaderless');
    for (const failover of listFailovers({ ...rows, periods: rows.leaderless, info })) {
      const { election, startedNs, isFirst, certainty } = failover;
      if (election === null || isFirst || certainty !== 'exact') continue;
      const toNs = claims.find(({ fromNs }) => fromNs === startedNs)?.toNs;
      const texts = {
        Summary: formatDuration((toNs ?? startedNs) - startedNs),
        Timeline: formatElectionBreakdown(election),
        Inspector: formatElectionHeadline(election),
      };
      for (const [view, text] of Object.entries(texts))
        comparisons.equal(
          `failover at ${startedNs}: Latency, ${view}`,
          formatFailoverTime(failover),
          readDuration(text),
        );
    }

    const total = /(?:no (?:working )?leader|commit writes) for .*/.exec(summary.headline)?.[0];
    // A long wait for the first leader can be the headline, but is no outage.
    if (total === undefined || summary.incidents.some(({ kind }) => kind === 'no-leader')) return;
    const side = { ...rows, info, figures: trace.query('figures', {}), unanswered: null, costs: null };
    const [first] = selectResults(buildMetricsTable(side, side));
    comparisons.equal('time in outages: Summary, Compare', readDuration(total), readDuration(first?.a));
  },
};
