import { describe, expect, it } from 'vitest';
import type { BookmarkRow, EventDetail, QueryName, RunMetrics } from '../../../src-main/api/index.ts';
import { parseReport } from '../../../src-main/api/schemas.ts';
import type { DesignTokens } from '../../../src-renderer/drawing/tokens.ts';
import { html } from '../../../src-renderer/features/report/markup.ts';
import { escapeMarkup } from '../../../src-main/api/index.ts';
import { gatherReportData, REPORT_SECTIONS } from '../../../src-renderer/features/report/report-data.ts';
import type {
  ReportTraceQueryFunction,
  ReportCheckResult,
  ReportSection,
} from '../../../src-renderer/features/report/report-data.ts';
import { renderReportPage } from '../../../src-renderer/features/report/report-page.ts';
import { rule, staleRead, traceCheck } from './check-fixtures.ts';
import { clusterState, node, RUN } from './fake-lab.ts';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/format-coverage.ts';

const HOSTILE = `</title><script>alert(1)</script><img src=x onerror="alert(2)">'"&\u202egnp`;
const TOKENS: DesignTokens = {
  colour: { s0: '#fff' } as DesignTokens['colour'],
  term: () => '#000',
  curve: () => '#000',
  rem: 16,
};
const PIXEL = 'data:image/png;base64,iVBORw0KGgo=';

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

function trace(changes: Partial<Record<QueryName, unknown>> = {}): ReportTraceQueryFunction {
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
  return ((query: QueryName) => Promise.resolve(answers[query])) as ReportTraceQueryFunction;
}

async function page(
  changes: Partial<Record<QueryName, unknown>> = {},
  choice: { sections?: ReportSection[]; redacted?: boolean } = {},
  checked: ReportCheckResult = { check: traceCheck() },
): Promise<string> {
  const sections = new Set(choice.sections ?? REPORT_SECTIONS.map(({ name }) => name));
  const chosen = { sections, redacted: choice.redacted ?? false };
  const data = await gatherReportData(
    {
      ask: trace(changes),
      paint: () => Promise.resolve({ dataUrl: PIXEL, widthPx: 8, heightPx: 4, text: 'the Timeline' }),
      check: () => Promise.resolve(checked),
      madeAt: '2025-11-24T10:00:00.000Z',
    },
    chosen,
  );
  return renderReportPage(data, chosen, TOKENS);
}

describe('the report page', () => {
  it('shows values that server logs do not record as unknown or as bounds, and lists the crashes', async () => {
    // Older imports of server logs recorded exits, but no faults.
    const info = {
      ...(await trace()('info', {})),
      coverage: { ...getImportFormatCoverage('server-logs', true), faults: 'none' as const },
    };
    const election = {
      ...{
        number: 1,
        term: 5,
        leader: 'n1',
        previousLeader: 'n2',
        event: 'n1/1/9',
        candidates: ['n1'],
        voters: ['n1'],
      },
      ...{ lostNs: 1e9, startedNs: 1e9, firstCandidacyNs: 1e9, electedNs: 1.9e9, firstCommitNs: null },
      ...{ detectionMs: 0, campaignMs: 900, firstCommitMs: null, downtimeMs: null, splitVotes: 0 },
    };
    const crash = { id: 'lab/1/2', text: 'n2 has crashed', event: { atNs: 1e9 } };
    const markup = await page({
      info,
      elections: { elections: [election] },
      faults: { faults: [] },
      events: { events: [crash] },
      operationBuckets: { buckets: [] },
    });
    const text = markup.replaceAll(/<[^>]*>/g, ' ').replaceAll(/\s+/g, ' ');
    expect(text).toContain(
      '09:00:04.400 UTC unknown 900 ms unknown at least 900 ms unknown unknown at least n1',
    );
    expect(text).toContain('Unknown: the trace does not record client operations.');
    expect(text).toContain('n2 has crashed');
    expect(text).not.toMatch(/never completed|\b0 ms|\d B\b|No faults were injected|No client operation/);
  });

  it('shows a rule that checked nothing as not exercised', async () => {
    const check = traceCheck(null, [rule('configuration', { checked: 0 })]);
    expect(await page({}, {}, { check })).toMatch(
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

  it('shows bookmarks in order, each with its note, image, node states and link', async () => {
    const text = await page({
      bookmarks: { bookmarks: [bookmark(1.25e9, 'First', 'two\n  lines'), bookmark(2e9, 'Second')] },
    });
    expect(text.indexOf('1. First')).toBeLessThan(text.indexOf('2. Second'));
    expect(text).toContain('<span>two\n  lines</span>');
    expect(text.split(PIXEL).length - 1).toBe(2);
    expect(text).toContain(`href="quorum-lab://run/${RUN}/timeline?at=1250000000`);
    expect(text).toMatch(/All nodes at\s+1\.250 s/);
    expect(text).toMatch(/<td class="leader">\s*leader\s*<\/td>/);
    expect(text).toMatch(/<td class="down">\s*killed\s*<\/td>/);
  });

  it('describes the run, with metrics for its operations and messages', async () => {
    const text = await page();
    for (const said of ['2025-11-23 09:00:02 UTC', 'linux, one, 2 cores', 'quorum-lab 1.0.0', RUN, 'kill n2'])
      expect(text).toContain(said);
    expect(text).toMatch(/acknowledged<\/th>\s*<td class="number">5<\/td>\s*<td class="number">1\.5 ms/);
    expect(text).toMatch(/AppendEntries<\/th>\s*<td class="number">10<\/td>\s*<td class="number">8</);
    expect(text).toContain('<svg');
    expect(text).not.toContain('class="warning"');
  });

  it('warns if the recording is truncated or has gaps', async () => {
    const info = (await trace()('info', {})) as object;
    const text = await page({ info: { ...info, status: 'truncated', statusReason: 'killed', gaps: 2 } });
    expect(text).toContain('The recording is truncated: killed.');
    expect(text).toContain('The recording has 2 gaps');
  });

  it('includes the verdicts of all rules, the findings and the diagram of a linearizability violation', async () => {
    const text = await page({}, {}, { check: traceCheck(staleRead()) });
    expect(text).toMatch(/Election safety<\/th>\s*<td class="holds">\s*holds/);
    expect(text).toMatch(/Linearizability<\/th>\s*<td class="violated">\s*violated/);
    expect(text).toContain('no valid order from here');
    expect(text).toMatch(/<text[^>]*>\s*write off\s*<\/text/);
    expect(text).toContain(`select=operation%3Ac2%2F7`);
    const redacted = await page({}, { redacted: true }, { check: traceCheck(staleRead()) });
    expect(redacted).toContain('violated');
    expect(redacted).not.toContain('write off');
  });

  it('starts with the violations, each described and shown in an image', async () => {
    const stale = { rule: 'lease-and-read-index', atNs: 2e9, event: 'load/1/9', text: 'An old value.' };
    const shown = { id: 'load/1/9', text: 'the read ends', event: { kind: 'complete', atNs: 2e9 } };
    const found = [stale, { ...stale, atNs: 3e9 }].map((one) => ({ ...one, events: ['load/1/9'] }));
    const text = await page({ findings: { findings: found }, event: shown });
    expect(text).toContain('Checks found 2 violations: Lease and ReadIndex.');
    expect(text.indexOf('id="findings"')).toBeLessThan(text.indexOf('id="elections"'));
    expect(text.match(/id="findings"/g)).toHaveLength(1);
    expect(text).toContain('the read ends');
    // Only one image per rule is included, because more would add nothing.
    expect(text.split(PIXEL).length - 1).toBe(1);
  });

  it('redacts every finding and reason that could reveal what clients wrote', async () => {
    const telling = ['linearizability', 'lease-and-read-index', 'state-machine-safety', 'a-rule-of-tomorrow'];
    const found = [...telling, 'election-safety'].map((rule, at) => ({
      ...{ rule, atNs: at, event: null, events: [] },
      text: `${rule}: read c1.4 of door returned "4711"`,
    }));
    const doubt = { verdict: 'unknown' as const, reason: 'key door could not be fully checked' };
    const check = traceCheck();
    const checked = { check: { ...check, linearizability: { ...check.linearizability, ...doubt } } };
    const findings = { findings: { findings: found } };
    expect(await page(findings, {}, checked)).toMatch(/linearizability: read .* key door/s);
    const redacted = await page(findings, { redacted: true }, checked);
    for (const rule of telling) expect(redacted).not.toContain(`${rule}: read`);
    expect(redacted).not.toContain('key door');
    expect(redacted).toContain('election-safety: read');
  });

  it('shows UTC for server logs, and hides their file names if it is redacted', async () => {
    const skipped = [{ file: 'site-7.log', reason: 'site-7.log has no timestamps.' }];
    const summary = { files: [], fileCount: 0, skipped, skippedCount: 1 };
    const imported = {
      info: {
        ...(await trace({})('info', {})),
        title: 'site-7.log (imported)',
        startedAt: '2026-05-01T10:00:00.000Z',
        coverage: getImportFormatCoverage('server-logs', true),
        options: { imported: { format: 'server-logs', summary } },
      },
      events: { events: [] },
      bookmarks: { bookmarks: [bookmark(1e9, 'site-7.log has no timestamps.', 'See site-7.log')] },
    };
    expect(await page(imported)).toMatch(/site-7\.log.*10:00:01\.000 UTC/s);
    expect(await page(imported, { redacted: true })).not.toContain('site-7');
  });

  it('explains why there are no verdicts', async () => {
    expect(await page({}, {}, { error: 'It took too much.' })).toContain(
      'The run could not be checked: It took too much.',
    );
  });

  it('omits deselected sections, and redacts what clients wrote', async () => {
    const invoked: EventDetail = {
      id: 'load/1/4',
      text: 'client c1 begins c1.1: put secret 42',
      event: { kind: 'invoke', source: 'load', incarnation: 1, seq: 4, atNs: 1e9, step: 0 } as never,
    };
    const marked = {
      bookmarks: { bookmarks: [{ ...bookmark(1e9, 'Marked'), event: invoked.id }] },
      event: invoked,
    };
    expect(await page(marked)).toContain('put secret 42');
    expect(await page(marked)).toContain('put lamp on');
    const redacted = await page(marked, { redacted: true });
    expect(redacted).not.toMatch(/put secret 42|put lamp on/);
    expect(redacted).toContain('are redacted');
    const few = await page(marked, { sections: ['faults'] });
    expect(few.match(/<h2 id="[a-z]+">/g)).toEqual(['<h2 id="faults">']);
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

describe('the desktop’s validation of reports', () => {
  it('accepts a plain file name, and rejects paths and other invalid fields', () => {
    const report = { name: 'a-run-report', format: 'pdf', html: '<p>' };
    expect(parseReport(report)).toEqual(report);
    for (const wrong of [
      { ...report, name: '../a' },
      { ...report, name: 'a.html' },
      { ...report, format: 'exe' },
      { ...report, path: '/tmp/a' },
      'a report',
    ])
      expect(() => parseReport(wrong)).toThrow('saveReport');
  });
});
