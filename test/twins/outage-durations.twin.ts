/** The length of each outage and their total, as Summary, Latency, the Timeline, the Inspector and Compare give them. */
import { formatDuration, type EffectKind, type IncidentSummary } from '../../src-main/api/index.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { loadComparedRun } from '../../src-main/explain/comparison/load-compared-run.ts';
import { measureOutages } from '../../src-main/explain/comparison/measure-outages.ts';
import { formatFailoverTime, listFailovers } from '../../src-main/explain/elections/failovers.ts';
import { loadWritesAnswer } from '../../src-main/explain/slowdowns/load-writes-answer.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import {
  formatElectionBreakdown,
  formatElectionHeadline,
} from '../../src-main/explain/wording/election-times.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import { getTotalDurationNs } from '../../src-main/trace/model/time-intervals.ts';
import type { Comparisons, Twin } from './twin.ts';

const readDuration = (text = ''): string | undefined => /[\d.]+ [mµn]?s\b/.exec(text)?.[0];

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

    const compared = await loadComparedRun(ask);
    const { sum } = measureOutages(compared);
    const format = (ns: number): string => formatDuration(ns, sum.isOpen ? 'down' : 'nearest');
    const total = format(sum.ns + getTotalDurationNs(compared.setup));
    // Latency gives no time for a run without outages.
    const none = formatDuration(0);
    const { sentence } = await loadWritesAnswer(ask);
    comparisons.equal(
      'time in outages: Latency, Compare',
      readDuration(/Outages .*/.exec(sentence)?.[0] ?? none),
      total,
    );
    compareWithSummary(summary, total, format, comparisons);
  },
};

/** @param total The time in outages as Compare gives it, plus its setup. It includes planned transfers. */
function compareWithSummary(
  { headline, outcome, effects, incidents, incidentCount }: IncidentSummary,
  total: string | undefined,
  format: (ns: number) => string,
  comparisons: Comparisons,
): void {
  // A long wait for the first leader has a row, but is no part of the time in outages.
  if (incidents.length < incidentCount || incidents.some(({ kind }) => kind === 'no-leader')) return;
  const sumRows = (...kinds: EffectKind[]): string => {
    const times = effects
      .filter(({ kind }) => kinds.includes(kind))
      .flatMap(({ incident }) => incidents.find(({ number }) => number === incident)?.outage?.ms ?? []);
    return format(Math.round(times.reduce((sum, ms) => sum + ms, 0) * 1e6));
  };
  comparisons.equal(
    'time in outages: the rows of Summary, Compare',
    sumRows('outage', 'transfer', 'lost-data'),
    total,
  );
  const sum = /add up to .*|for [^,]* across /.exec(`${headline}, ${outcome}`)?.[0];
  if (sum) comparisons.equal('time in outages: the first lines, Compare', readDuration(sum), total);
  // This headline is about one outage, so it leaves out the rows of planned transfers.
  const single = /(?:no (?:working )?leader|commit writes) for .*/.exec(headline)?.[0];
  if (single && !sum)
    comparisons.equal('the outage: the headline, its row', readDuration(single), sumRows('outage'));
}
