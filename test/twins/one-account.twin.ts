/**
 * The outages, the lost writes and the slowdowns of a run, as `run --json`, the text of `run`, `diagnose --json`, Latency,
 * the report and the measures of an experiment give them.
 */
import { formatDuration, getMeasuredEndNs, selectClaims } from '../../src-main/api/index.ts';
import type { FaultRow, IncidentSummary, TraceQueryFunction } from '../../src-main/api/index.ts';
import { toRunVerdict } from '../../src-main/checks/model/run-verdict.ts';
import { checkTrace } from '../../src-main/checks/trace/check-trace.ts';
import { MeasureCollector } from '../../src-main/experiments/measures/measures.ts';
import { listFailovers, sortSlowestFirst } from '../../src-main/explain/elections/failovers.ts';
import { loadFailovers } from '../../src-main/explain/elections/load-failovers.ts';
import { sortLargestFirst } from '../../src-main/explain/slowdowns/describe-slowdowns.ts';
import { loadWritesAnswer } from '../../src-main/explain/slowdowns/load-writes-answer.ts';
import { loadRunAccount } from '../../src-main/explain/summary/opening/load-run-account.ts';
import { loadRunRows } from '../../src-main/explain/summary/load-run-rows.ts';
import { loadSummary } from '../../src-main/explain/summary/load-summary.ts';
import { gatherReportData } from '../../src-main/report/report-data.ts';
import { countSimulatedLosses, withSimulatedTrace } from '../../src-main/scenarios/run-simulated.ts';
import { spellNumber } from '../../src-main/text/words.ts';
import { readEventsOfKinds } from '../../src-main/trace/reader/rows.ts';
import { openDatabase } from '../../src-main/trace/sqlite.ts';
import type { GeneratedRun } from './generate-run.ts';
import type { Comparisons, Twin } from './twin.ts';
import { cutToWindow } from '../../src-main/trace/model/load/measured-window.ts';
import { sumDurationsNs } from '../../src-main/trace/model/outages/outage-tracker.ts';

/** Sums of the same times differ by rounding errors. */
const round = (ms: number): number => Math.round(ms * 1e3) / 1e3;

function measure({ traceFile, info }: GeneratedRun) {
  // The SQL creates temporary views, which must not appear on the connection that the twins share.
  const database = openDatabase(traceFile, { readonly: true });
  try {
    const collector = new MeasureCollector(['unavailable', 'leaderless'], info.options);
    for (const event of readEventsOfKinds(database, collector.kinds)) collector.feed(event);
    return collector.read(database);
  } finally {
    database.close();
  }
}

function listOutages({ incidents }: IncidentSummary) {
  const claims = incidents.filter(({ kind }) => kind !== 'no-leader').flatMap((incident) => incident.claims);
  return selectClaims(claims, 'leaderless', 'writes-stalled');
}

/** A trial ends with the last step, so it has only a lower bound for an outage that ends during the shutdown. */
function compareWithTrial(run: GeneratedRun, summary: IncidentSummary, comparisons: Comparisons): void {
  const endNs = getMeasuredEndNs(run.info);
  const { unavailable, leaderless } = measure(run);
  const outages = listOutages(summary).map(({ type, fromNs, toNs }) => ({
    type,
    fromNs,
    toNs: Math.min(toNs ?? endNs, endNs),
  }));
  if (typeof unavailable === 'number') {
    const totalMs =
      sumDurationsNs(cutToWindow(outages, run.trace.query('clientMeasures', {}).window), endNs) / 1e6;
    comparisons.equal('time in outages: experiment, diagnose', round(unavailable), round(totalMs));
  }
  const measuredMs = typeof leaderless === 'number' ? leaderless : leaderless?.atLeast;
  // A fault that removes a leader before its first commit starts another failover.
  const faultsNs = run.trace.query('faults', {}).faults.map(({ fromNs, appliedNs }) => appliedNs ?? fromNs);
  // The period of a trial that ends with an election also has the nanosecond until its last step.
  if (measuredMs)
    comparisons.assert(
      'leaderless: experiment, diagnose',
      outages.some(
        ({ type, fromNs, toNs }) =>
          type === 'leaderless' &&
          [fromNs, ...faultsNs.filter((ns) => ns > fromNs)].some(
            (ns) => Math.abs((toNs - ns) / 1e6 - measuredMs) < 1e-3,
          ),
      ),
      { measuredMs, outages },
    );
}

/** The headline counts the outages of the rows and names the gravest, and each fault is either in a row or in the line below them. */
function compareWithRows(
  summary: IncidentSummary,
  faults: readonly FaultRow[],
  comparisons: Comparisons,
): void {
  const { headline, effects, otherFaults, incidents } = summary;
  const gravest = effects.find(({ rank }) => rank === 1);
  const outages = effects.filter(({ kind }) => kind === 'outage');
  const series = /longe(?:r|st) of (\S+) outages lasted (?:at least )?([^,]+)/.exec(headline);
  const time = series?.[2] ?? /(?:leader|writes) for (?:at least )?([^,]+)/.exec(headline)?.[1];
  if (time !== undefined && gravest?.kind === 'outage')
    comparisons.assert(
      'the headline has the time of its row',
      [gravest.label, `${gravest.what}.`].some((text) => text.endsWith(time) || text.includes(` ${time}.`)),
      [headline, gravest],
    );
  if (series) {
    const counts = [outages, effects.filter(({ kind }) => kind === 'outage' || kind === 'transfer')];
    const countOutages = ({ incident }: (typeof effects)[number]): number => {
      const { claims } = incidents.find(({ number }) => number === incident)!;
      const spans = selectClaims(claims, 'leaderless', 'writes-stalled').filter(
        ({ fromNs, toNs }) => fromNs !== toNs,
      );
      return spans.filter(
        ({ fromNs }) => !spans.some((one) => one.fromNs < fromNs && fromNs <= (one.toNs ?? Infinity)),
      ).length;
    };
    const isCounted = counts.some(
      (rows) => spellNumber(rows.reduce((sum, row) => sum + countOutages(row), 0)) === series[1],
    );
    comparisons.assert('the headline counts the outages of the rows', isCounted, [headline, outages]);
  }
  comparisons.equal(
    'the gravest row is about lost data',
    gravest?.kind === 'lost-data',
    summary.lostWrites !== null,
  );
  comparisons.equal(
    'slowdowns: rows, diagnose',
    effects.filter(({ kind }) => kind === 'slowdown').length,
    summary.slowdowns.length,
  );
  const inRows = new Set(effects.flatMap((effect) => effect.faults));
  const inLine = new Set(otherFaults.flatMap((group) => group.faults.map(({ incident }) => incident)));
  comparisons.equal(
    'the incidents in the line of other faults',
    [...inLine].sort((a, b) => a - b),
    incidents.filter((one) => one.faults.some(({ id }) => !inRows.has(id))).map(({ number }) => number),
  );
  const isUnlisted = otherFaults.some(({ label }) => label.includes('not listed'));
  comparisons.assert('every fault with an effect is in a row', !isUnlisted, otherFaults);
  for (const { faults: own, what } of outages) {
    const down = faults.filter(({ id, type }) => own.includes(id) && (type === 'kill' || type === 'pause'));
    const isNamed = down.every(({ targets }) => targets.every((node) => what.includes(node)));
    comparisons.assert(
      'a row names the nodes that went down',
      isNamed || /more fault|all \w+ nodes/.test(what),
      [what, down],
    );
  }
}

export const oneAccount: Twin = {
  name: 'one-account',
  appliesTo: ({ kind }) => kind === 'simulation',
  async compare(run, comparisons) {
    const { trace, traceFile, info } = run;
    const result = run.result!;
    const ask: TraceQueryFunction = (name, params) => Promise.resolve(trace.query(name, params));
    const check = await checkTrace(traceFile);
    const summary = await loadSummary(ask, check);
    const account = await loadRunAccount(ask, toRunVerdict(check));
    for (const part of ['headline', 'outcome', 'facts', 'caveats', 'alerts'] as const)
      comparisons.equal(`${part}: diagnose, run`, summary[part], account[part]);
    comparisons.assert('the outcome is one sentence', !/[.!?] [A-Zn]/.test(summary.outcome), summary.outcome);

    comparisons.equal(
      'lost writes: run --json, diagnose',
      result.operations.lost ?? 0,
      summary.lostWrites ?? 0,
    );
    const { lost } = await withSimulatedTrace(run.plan!, countSimulatedLosses);
    comparisons.equal('lost writes: experiment, run --json', lost, result.operations.lost);
    if (summary.lostWrites !== null)
      comparisons.assert(
        'the headline has the lost writes',
        summary.headline.includes(`${summary.lostWrites.toLocaleString('en')} acknowledged write`),
        summary.headline,
      );

    const [largest] = sortLargestFirst(summary.slowdowns);
    const writes = await loadWritesAnswer(ask);
    comparisons.equal(
      'slowdown: Latency, diagnose',
      writes.slowdown,
      largest ? { fromNs: largest.fromNs, toNs: largest.toNs } : null,
    );
    if (largest) {
      const latencyText = `${writes.headline} ${writes.sentence}`;
      comparisons.assert('slowdown: the title in Latency', latencyText.includes(largest.title), latencyText);
      const runText = [account.headline, ...account.caveats, account.writes].join(' ');
      comparisons.assert(
        'slowdown: the title in run',
        summary.alerts.length > 0 || runText.includes(largest.title),
        runText,
      );
    }

    // A run with very many incidents lists only the gravest.
    if (summary.incidents.length < summary.incidentCount) return;
    compareWithRows(summary, (await ask('faults', {})).faults, comparisons);
    const periods = selectClaims(listOutages(summary), 'leaderless');
    comparisons.equal(
      'periods: run --json, diagnose',
      result.leaderless.map(({ atMs, ms }) => [atMs, ms]),
      periods.map(({ fromNs, toNs }) => [fromNs / 1e6, toNs === null ? null : (toNs - fromNs) / 1e6]),
    );
    const rows = await loadRunRows(ask);
    const failovers = await loadFailovers(ask, sortSlowestFirst(listFailovers(rows)), rows);
    const getMs = (atNs: number): number | undefined => {
      const period = periods.find(({ fromNs }) => fromNs === atNs);
      return period && round(((period.toNs ?? getMeasuredEndNs(info)) - atNs) / 1e6);
    };
    for (const { startedNs, ms } of failovers)
      comparisons.equal(`failover at ${startedNs}: Latency, diagnose`, round(ms), getMs(startedNs));
    const withElection = result.leaderless.filter(({ term, ms }) => term !== null || ms === null);
    comparisons.equal('failovers: Latency, run --json', failovers.length, withElection.length);

    const context = { ask, summary, checked: { check }, madeAt: '', paint: () => Promise.resolve('') };
    const report = await gatherReportData(context, {
      sections: new Set(['elections']),
      redacted: false,
      whatIfs: [],
    });
    for (const { startedNs, ms } of report.failovers)
      comparisons.equal(`failover at ${startedNs}: report, diagnose`, round(ms), getMs(startedNs));
    const total = /Outages [a-z ]*lasted (.+?) in total/.exec(writes.sentence)?.[1];
    const totalMs = summary.incidents.reduce(
      (sum, { kind, outage }) => sum + (kind === 'no-leader' ? 0 : (outage?.ms ?? 0)),
      0,
    );
    const totalNs = Math.round(totalMs * 1e6);
    const isOpen = listOutages(summary).some(({ toNs }) => toNs === null);
    comparisons.equal(
      'time in outages: Latency, diagnose',
      total,
      totalMs > 0
        ? isOpen
          ? `at least ${formatDuration(totalNs, 'down')}`
          : formatDuration(totalNs)
        : undefined,
    );
    compareWithTrial(run, summary, comparisons);
  },
};
