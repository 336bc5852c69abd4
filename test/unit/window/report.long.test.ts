import { describe, expect, it } from 'vitest';
import { loadSummary } from '../../../src-main/explain/summary/load-summary.ts';
import { getRuleName } from '../../../src-main/explain/wording/verdicts.ts';
import { REPORT_SECTION_NAMES, type ReportSection } from '../../../src-main/formats/model/report-formats.ts';
import { html } from '../../../src-main/report/html/markup.ts';
import { renderReportPage } from '../../../src-main/report/html/report-page.ts';
import { gatherReportData } from '../../../src-main/report/report-data.ts';
import type { ReportCheckResult } from '../../../src-main/report/report-context.ts';
import { escapeMarkup } from '../../../src-main/text/escape-markup.ts';
import type { TraceQueryFunction } from '../../../src-main/trace/model/queries/query-function.ts';
import type { QueryName } from '../../../src-main/trace/model/queries/query-schemas.ts';
import type { BookmarkRow } from '../../../src-main/trace/model/queries/rows.ts';
import type { RunMetrics } from '../../../src-main/trace/model/queries/run-metrics.ts';
import { rule, staleRead, traceCheck } from './check-fixtures.ts';
import { clusterState, node, RUN } from './fake-lab.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { listFacts } from '../../support/facts.ts';
import { measureCalls } from '../../support/create-client-log.ts';

const HOSTILE = `</title><script>alert(1)</script><img src=x onerror="alert(2)">'"&\u202egnp`;
const PICTURE = { svg: '<svg/>', widthPx: 8, heightPx: 4, text: 'the Timeline' };
const PIXEL = btoa(PICTURE.svg);

function bookmark(atNs: number, title: string, note = ''): BookmarkRow {
  return { id: RUN, atNs, event: null, title, note, fromNs: null, toNs: null, createdAt: '' };
}

const figures: RunMetrics = {
  termMax: 3,
  messages: [{ type: 'AppendEntries', sent: 10, delivered: 8, bytes: 2_000 }],
  operations: [
    { outcome: 'ok', count: 5, p50Ms: 1.5, p99Ms: 9.25 },
    { outcome: 'fail', count: 0, p50Ms: null, p99Ms: null },
    { outcome: 'unknown', count: 1, p50Ms: 30, p99Ms: 30 },
    { outcome: 'open', count: 0, p50Ms: null, p99Ms: null },
  ],
};

function trace(changes: Partial<Record<QueryName, unknown>> = {}): TraceQueryFunction {
  const answers: Partial<Record<QueryName, unknown>> = {
    info: {
      runId: RUN,
      title: 'A run',
      status: 'complete',
      statusReason: null,
      schemaVersion: 2,
      protocol: 'raft',
      profile: 'workshop',
      nodes: ['n1', 'n2', 'n3'],
      seed: 7,
      startedAt: '2025-11-23T09:00:02.500Z',
      durationNs: 4e9,
      events: 1_200,
      messages: 300,
      operations: 6,
      elections: 1,
      faults: 1,
      gaps: 0,
      forgotten: [],
      findings: 0,
      fileBytes: 1e6,
      options: { heartbeatMs: 50 },
      scenario: 'put lamp on',
      versions: { 'quorum-lab': '1.0.0' },
      machine: { os: 'linux', cpu: 'one', cores: 2 },
      coverage: FULL_COVERAGE,
    },
    bookmarks: { bookmarks: [] },
    stateAt: clusterState(1e9, [node('n1', { role: 'leader', term: 3 }), node('n2', { status: 'killed' })]),
    elections: { elections: [] },
    faults: {
      faults: [
        {
          id: 'f1',
          type: 'kill',
          targets: ['n2'],
          fromNs: 2e9,
          toNs: null,
          parameters: {},
          event: 'lab/1/4',
        },
      ],
    },
    figures,
    lanes: { segments: [] },
    event: null,
    leaderless: { leaderless: [] },
    outages: { outages: [] },
    electionRounds: null,
    operationKinds: { hasReads: false, hasWrites: true, isPartial: false },
    clientMeasures: measureCalls([{ dueMs: 0, tookMs: 1.5 }]),
    writeTimings: { timings: [] },
    backlog: { backlog: null },
    catchUps: { catchUps: [] },
    fates: { isFinal: true, writes: [], staleReads: [] },
    fateCounts: { counts: { committed: 6, removed: 0, unknown: 0 }, unacknowledged: 0 },
    clientImpact: { ok: 5, fail: 0, unknown: 1, open: 0, longestWait: null },
    events: { events: [] },
    totals: {
      messages: { sent: 10, delivered: 8, dropped: 2 },
      operations: { invoked: 6, acknowledged: 5, failed: 0, unknown: 1 },
      findings: [],
    },
    findings: { findings: [] },
    operationBuckets: {
      buckets: [
        {
          fromNs: 0,
          toNs: 4e9,
          invoked: 6,
          acknowledged: 5,
          failed: 0,
          unknown: 1,
          p50Ms: 1.5,
          p99Ms: 9.25,
          maxMs: 10,
        },
      ],
    },
    ...changes,
  };
  return ((query: QueryName) => Promise.resolve(answers[query])) as TraceQueryFunction;
}

async function page(
  changes: Partial<Record<QueryName, unknown>> = {},
  sections: readonly ReportSection[] = REPORT_SECTION_NAMES,
  checked: ReportCheckResult = { check: traceCheck() },
): Promise<string> {
  const context = {
    ask: trace(changes),
    summary: await loadSummary(trace(changes), checked.check ?? null),
    paint: () => Promise.resolve(PICTURE),
    checked,
    madeAt: '2025-11-24T10:00:00.000Z',
  };
  return renderReportPage(await gatherReportData(context, { sections: new Set(sections), redacted: false }));
}

describe('the report page', () => {
  it('shows values that server logs do not record as unknown or as bounds, and lists the crashes', async () => {
    // Older imports of server logs recorded exits, but no faults.
    const info = {
      ...(await trace()('info', {})),
      coverage: { ...getImportFormatCoverage('server-logs', true), faults: 'none' as const },
    };
    const election = {
      number: 1,
      term: 5,
      leader: 'n1',
      previousLeader: 'n2',
      event: 'n1/1/9',
      candidates: ['n1'],
      voters: ['n1'],
      lostNs: 1e9,
      startedNs: 1e9,
      firstCandidacyNs: 1e9,
      electedNs: 1.9e9,
      firstCommitNs: null,
      detectionMs: 0,
      campaignMs: 900,
      firstCommitMs: null,
      downtimeMs: null,
      splitVotes: 0,
    };
    const crash = { id: 'lab/1/2', text: 'n2 has crashed', event: { atNs: 1e9 } };
    const markup = await page({
      info,
      elections: { elections: [election] },
      faults: { faults: [] },
      events: { events: [crash] },
      operationBuckets: { buckets: [] },
      totals: { messages: { sent: 10, delivered: 8 }, operations: { invoked: 0 } },
    });
    const text = markup.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');
    expect(text).toContain('09:00:04 UTC at least n1');
    expect(text).toMatch(/clients[^.]*unknown/);
    expect(text).toContain('n2 has crashed');
    expect(text).not.toMatch(/never completed|\b0 ms|\d B\b|no fault[^.]*injected|no client operation/i);
  });

  it('shows a rule that checked nothing as not exercised', async () => {
    const check = traceCheck(null, [rule('configuration', { checked: 0 })]);
    expect(await page({}, undefined, { check })).toMatch(
      /Membership change safety<\/th>\s*<td class="muted">not exercised/,
    );
  });

  it('escapes markup in titles, notes, reasons and findings', async () => {
    const info = (await trace()('info', {})) as object;
    const text = await page({
      info: { ...info, title: HOSTILE, status: 'truncated', statusReason: HOSTILE, scenario: HOSTILE },
      bookmarks: { bookmarks: [bookmark(1e9, HOSTILE, HOSTILE)] },
      totals: {
        messages: { sent: 0, delivered: 0, dropped: 0 },
        operations: { invoked: 0, acknowledged: 0, failed: 0, unknown: 0 },
        findings: [],
      },
      findings: { findings: [{ rule: HOSTILE, atNs: 1, event: HOSTILE, text: HOSTILE, events: [] }] },
      stateAt: clusterState(1e9, [node(HOSTILE, { leader: HOSTILE, votedFor: HOSTILE })]),
    });
    expect(text).not.toMatch(/<script|<img src=x|\u202e/);
    expect(text.split(escapeMarkup(HOSTILE)).length - 1).toBeGreaterThanOrEqual(8);
    // The page must not run scripts or load resources.
    const ours = text.replaceAll(escapeMarkup(HOSTILE), '');
    expect(ours).not.toMatch(/<(script|link|iframe|object|embed|form)\b|\son\w+=|url\(|javascript:/i);
    expect(text).toContain("default-src 'none'");
    expect(text.startsWith('<!doctype html>')).toBe(true);
  });

  it('shows notes in order, each with its text, image, node states and link', async () => {
    const text = await page({
      bookmarks: { bookmarks: [bookmark(1.25e9, 'First', 'two\n  lines'), bookmark(2e9, 'Second')] },
    });
    expect(text.indexOf('1. First')).toBeLessThan(text.indexOf('2. Second'));
    expect(text).toContain('<span>First\ntwo\n  lines</span>');
    expect(text.split(PIXEL).length - 1).toBe(2);
    expect(text).toContain(`href="quorum-lab://run/${RUN}/timeline?at=1250000000`);
    expect(text).toMatch(/nodes[^<]*\b1\.25 s/i);
    expect(text).toMatch(/<td class="leader">\s*leader\s*<\/td>/);
    expect(text).toMatch(/<td class="down">\s*down\s*<\/td>/);
  });

  it('describes the run, with metrics for its operations and messages', async () => {
    const text = await page();
    for (const said of ['2025-11-23 09:00:02 UTC', 'linux, one, 2 cores', 'quorum-lab 1.0.0', RUN, 'kill n2'])
      expect(text).toContain(said);
    expect(text).toMatch(/acknowledged<\/th>\s*<td class="number">5<\/td>/);
    expect(text).toMatch(/Measured: [^]*<td class="number">1\.50 ms/);
    expect(text).toMatch(/AppendEntries<\/th>\s*<td class="number">10<\/td>\s*<td class="number">8</);
    expect(text).toContain('<svg');
    expect(text).not.toMatch(/class="warning"|truncated|\d gaps?/);
  });

  it('warns if the recording is truncated or has gaps', async () => {
    const info = (await trace()('info', {})) as object;
    const text = await page({ info: { ...info, status: 'truncated', statusReason: 'killed', gaps: 2 } });
    expect(text).toMatch(/truncated[^.<]*killed/);
    expect(text).toMatch(/\b2 gaps/);
  });

  it('includes the verdicts of all rules, the findings and the diagram of a linearizability violation', async () => {
    const text = await page({}, undefined, { check: traceCheck(staleRead()) });
    expect(text).toMatch(/Election safety<\/th>\s*<td class="holds">\s*holds/);
    expect(text).toMatch(/Linearizability<\/th>\s*<td class="violated">\s*violated/);
    expect(text).toMatch(/<text[^>]*>[^<]*\border\b/);
    expect(text).toMatch(/<text[^>]*>\s*write off\s*<\/text/);
    expect(text).toContain(`select=operation%3Ac2%2F7`);
  });

  it('starts with the violations, each described and shown in an image', async () => {
    const stale = { rule: 'lease-and-read-index', atNs: 2e9, event: 'load/1/9', text: 'An old value.' };
    const shown = { id: 'load/1/9', text: 'the read ends', event: { kind: 'complete', atNs: 2e9 } };
    const found = [stale, { ...stale, atNs: 3e9 }].map((one) => ({ ...one, events: ['load/1/9'] }));
    const text = await page({ findings: { findings: found }, event: shown }, undefined, {
      error: 'No time.',
    });
    expect(text.split(/<[^>]*>|\. /).map(listFacts)).toContainEqual([
      '2',
      `“${getRuleName(stale.rule)}”`,
      '2.00 s',
    ]);
    expect(text.indexOf('id="findings"')).toBeLessThan(text.indexOf('id="figures"'));
    expect(text.match(/id="findings"/g)).toHaveLength(1);
    expect(text).toMatch(/<section aria-labelledby="findings">/);
    expect(text.split('</header>')[0]).toMatch(/class="alert">[^<]*2 violations/);
    expect(text).toContain('the read ends');
    // Only one image per rule is included, because more would add nothing.
    expect(text.split(PIXEL).length - 1).toBe(1);
  });

  it('does not call a run free of violations if no rule could be checked', async () => {
    const heading = async (verdict: 'holds' | 'unknown') => {
      const check = traceCheck(null, [rule('configuration', { verdict })]);
      const linearizability = { ...check.linearizability, verdict: 'unknown' as const };
      const text = await page({}, undefined, { check: { ...check, linearizability } });
      return /<h2 id="findings">([^<]*)/.exec(text)?.[1];
    };
    expect(await heading('holds')).toBe('No violations in 1 rule; 1 other rule is unknown');
    expect(await heading('unknown')).toBe('No rule could be checked');
  });

  it('explains why there are no verdicts', async () => {
    expect(await page({}, undefined, { error: 'It took too much.' })).toContain('It took too much.');
  });

  it('omits deselected sections, but never the opening', async () => {
    const text = await page({ bookmarks: { bookmarks: [bookmark(1e9, 'Marked')] } }, ['faults']);
    expect([...text.matchAll(/<h2 id="(.*?)"/g)].map(([, id]) => id)).toEqual(['faults', 'run']);
    expect(text).toMatch(/<h1>[^]*class="lanes [^]*<p class="muted">[^<]*: kill n2\.</);
  });
});

describe('text in an HTML template', () => {
  it('is escaped in content and attributes, unless it is already markup', () => {
    const inner = html`<b>${'<i>'}</b>`;
    expect(html`<p title="${'"'}">${inner}${[1, '&']}${null}</p>`.text).toBe(
      '<p title="&quot;"><b>&lt;i&gt;</b>1&amp;</p>',
    );
  });
});
