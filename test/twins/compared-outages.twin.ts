/** The longest outage and the sum of outages in Compare, against SQL on the table `outage` and Summary's headline. */
import { formatDuration } from '../../src-main/api/index.ts';
import { loadComparedRun } from '../../src-main/explain/comparison/load-compared-run.ts';
import { measureOutages } from '../../src-main/explain/comparison/measure-outages.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import type { TraceQueryFunction } from '../../src-main/trace/model/queries/query-function.ts';
import type { Twin } from './twin.ts';

/** A row begins an outage unless an earlier row reaches it. `@setup` lists the times that Compare leaves out. */
const OUTAGES_SQL = `
WITH marked AS (
  SELECT from_ns, to_ns, NOT EXISTS (
    SELECT 1 FROM outage earlier
    WHERE earlier.from_ns < outage.from_ns AND coalesce(earlier.to_ns, outage.from_ns) >= outage.from_ns
  ) AS begins
  FROM outage WHERE from_ns <= @endNs
), numbered AS (
  SELECT *, sum(begins) OVER (ORDER BY from_ns) AS number FROM marked
), joined AS (
  SELECT min(from_ns) AS from_ns, max(coalesce(to_ns, @endNs)) AS to_ns, max(to_ns IS NULL) AS is_open
  FROM numbered GROUP BY number
), counted AS (
  SELECT is_open, to_ns - coalesce(
    (SELECT value ->> 'toNs' FROM json_each(@setup) WHERE value ->> 'fromNs' = from_ns), from_ns
  ) AS ns FROM joined
)
SELECT coalesce(max(ns), 0) AS longestNs, coalesce(sum(ns), 0) AS sumNs, coalesce(max(is_open), 0) AS isOpen FROM counted`;

/** A time of the setup closely follows a command that chooses a leader, and no fault begins in between. */
const IS_SETUP_SQL = `
SELECT 1 FROM event WHERE kind = 'operator' AND body ->> '$.command.kind' IN ('transfer', 'campaign')
  AND at_ns BETWEEN @fromNs - 1e9 AND @fromNs
  AND NOT EXISTS (SELECT 1 FROM fault WHERE from_ns >= at_ns AND from_ns < @toNs)`;

/** Matches the length of one outage. A headline that gives a sum says `in total` or `across` after it. */
const HEADLINE_LENGTH =
  /(?:outages (?:has )?lasted|(?:no (?:working )?leader|commit writes|commit) for) (?:at least )?([\d.]+ [mµn]?s)\b(?! in total| across)/;

export const comparedOutages: Twin = {
  name: 'compared-outages',
  appliesTo: ({ kind }) => kind !== 'logs',
  async compare({ trace, database, info }, comparisons) {
    const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
    const run = await loadComparedRun(ask);
    const { longest, sum } = measureOutages(run);

    for (const time of run.setup)
      comparisons.assert('the setup chooses a leader', !!database.prepare(IS_SETUP_SQL).get(time), time);
    const { longestNs, sumNs, isOpen } = database
      .prepare(OUTAGES_SQL)
      .get({ endNs: info.lastStepNs ?? info.durationNs, setup: JSON.stringify(run.setup) }) as Record<
      'longestNs' | 'sumNs' | 'isOpen',
      number
    >;
    const showsOutages = info.protocol !== 'basic-paxos' || info.operations > 0;
    const certainty = !showsOutages ? 'unknown' : isOpen ? 'at-least' : 'exact';
    comparisons.equal(
      'the longest outage: Compare, SQL',
      [longest.ns, longest.certainty],
      [longestNs, certainty],
    );
    comparisons.equal('the sum of outages: Compare, SQL', [sum.ns, sum.certainty], [sumNs, certainty]);

    const { headline, incidents } = await loadSummary(ask, null);
    const length = HEADLINE_LENGTH.exec(headline)?.[1];
    // The wait for the first leader is no row of `outage`.
    if (length === undefined || incidents.some(({ kind }) => kind === 'no-leader')) return;
    const roundings = [formatDuration(longest.ns), ...(isOpen ? [formatDuration(longest.ns, 'down')] : [])];
    comparisons.assert('the longest outage: Compare, the headline', roundings.includes(length), [
      roundings,
      headline,
    ]);
  },
};
