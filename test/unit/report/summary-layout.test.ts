/** Tests the picture and the table of a summary on incidents that are written by hand. */
import { describe, expect, it } from 'vitest';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { drawLanePicture } from '../../../src-main/explain/summary-layout/draw-lane-picture.ts';
import {
  layoutIncidentTable,
  sortWorstFirst,
} from '../../../src-main/explain/summary-layout/incident-table.ts';
import { loadCloseUp, loadLanePicture } from '../../../src-main/explain/summary-layout/lane-picture.ts';
import { LIGHT_TOKENS } from '../../../src-main/report/light-tokens.ts';
import { renderTextTimeline } from '../../../src-main/report/text-timeline.ts';

const SECOND = 1e9;
const DAY = 86_400 * SECOND;
const WIDTH = 900;
const info = {
  nodes: ['ada', 'bob'],
  startedAt: '2026-05-01T10:00:00.000Z',
  durationNs: 3 * DAY,
  coverage: getImportFormatCoverage('server-logs', true),
};
const slowDisk = { kind: 'slow-disk', certainty: 'likely', title: 'Slow disk on ada', evidence: [] };
const unknown = { kind: 'unknown', certainty: 'unknown', title: 'Unknown', evidence: [] };

function incident(number: number, atNs: number, forNs: number, more: object = {}) {
  const toNs = atNs + forNs;
  return {
    number,
    atNs,
    toNs,
    kind: 'leader-lost',
    faults: [],
    causes: [slowDisk],
    why: slowDisk,
    isTimed: true,
    claims: [{ type: 'leaderless', fromNs: atNs, toNs }],
    row: { when: '10:00:00', outage: '3.0 s', what: 'ada stalled.' },
    ...more,
  };
}
const withoutOutage = {
  outage: null,
  claims: [],
  row: { when: '10:00:00', outage: '', what: 'ada synced slowly.' },
};

const segment = (node: string, role: string, fromNs: number, toNs: number, status = 'running') => ({
  node,
  role,
  fromNs,
  toNs,
  status,
  term: 2,
});

function trace(segments: object[] = [], events: Record<string, object> = {}, faults: object[] = []) {
  return (query: string, { id }: { id: string }) =>
    Promise.resolve(query === 'event' ? { event: events[id] } : { segments, faults });
}

function draw(picture: object) {
  const shapes = drawLanePicture(picture, info, createPalette(LIGHT_TOKENS), WIDTH)?.shapes ?? [];
  return {
    shapes,
    texts: shapes.flatMap(({ text }) => text ?? []),
    shaded: shapes.filter(({ attributes }) => 'opacity' in attributes).map(({ attributes }) => attributes),
  };
}

describe('the picture of a summary', () => {
  it('numbers a long incident at its start', async () => {
    const { shapes, shaded } = draw(await loadLanePicture(trace(), info, [incident(7, DAY, DAY)]));
    expect(shapes.find(({ text }) => text === '7').attributes.x - shaded[0].x).toBeLessThan(10);
  });

  it.each([true, false])('ends with a leader of the last second only if it stayed: %s', async (hasStayed) => {
    const [wonNs, endNs] = [3 * DAY - SECOND, 3 * DAY];
    const segments = hasStayed
      ? [segment('bob', 'leader', wonNs, endNs)]
      : [segment('bob', 'leader', wonNs, endNs - 1e6), segment('bob', 'follower', endNs - 1e6, endNs)];
    const { texts, shaded } = draw(
      await loadLanePicture(trace(segments), info, [incident(1, DAY, wonNs - DAY)]),
    );
    expect([texts.includes('leader'), shaded[0].x + shaded[0].width < WIDTH - 50]).toEqual([
      hasStayed,
      hasStayed,
    ]);
  });

  it.each([0, DAY, 3 * DAY - 3 * SECOND])('shows 3 s without a leader at %d ns of 3 days', async (atNs) => {
    const one = incident(7, atNs, 3 * SECOND);
    const picture = await loadLanePicture(trace(), info, [one]);
    const { shaded, texts } = draw(picture);
    expect(shaded).toMatchObject([{ width: 3 }]);
    expect(shaded[0].x + shaded[0].width).toBeLessThanOrEqual(WIDTH);
    expect(texts).toEqual(expect.arrayContaining(['7', '2 May', '3 May']));
    expect(renderTextTimeline(picture, info)).toMatch(/^incident +\| *7 *\|\noutage +\| *! *\|$/m);
    expect(draw(await loadCloseUp(trace(), info, one)).shaded[0].width).toBeGreaterThan(WIDTH / 4);
  });

  it('numbers an incident without an outage, but does not shade it or add a close-up of a long one', async () => {
    const one = incident(1, DAY, DAY / 10, withoutOutage);
    expect(draw(await loadLanePicture(trace(), info, [one]))).toMatchObject({
      shaded: [],
      texts: expect.arrayContaining(['1']),
    });
    expect(await loadCloseUp(trace(), info, one)).toBeNull();
  });

  it('marks only the warnings that are evidence, over the time that they cover', async () => {
    const warning = {
      kind: 'complaint',
      source: 'bob',
      about: 'slow-disk',
      atNs: DAY + 2 * SECOND,
      forNs: 0,
    };
    const events = { cited: { ...warning, coversNs: 9 * SECOND }, other: warning, role: { kind: 'role' } };
    const causes = [{ ...slowDisk, evidence: [{ events: ['cited', 'role'] }] }];
    const segments = [segment('ada', 'leader', 0, DAY), segment('ada', 'leader', DAY, 2 * DAY, 'killed')];
    const picture = await loadLanePicture(trace(segments, events), info, [
      incident(1, DAY, SECOND, { causes }),
    ]);
    expect(picture.marks).toEqual([{ node: 'bob', text: 'slow disk', fromNs: DAY - 9 * SECOND, toNs: DAY }]);
    expect(draw(picture).texts.slice(0, 5)).toEqual(['ada', 'leader', 'down', 'bob', 'slow disk']);
  });

  it('does not show a deposed leader as the leader of the term that deposed it', async () => {
    const segments = [
      segment('ada', 'leader', 0, DAY),
      { ...segment('ada', 'leader', DAY, DAY + 1), term: 3 },
    ];
    expect((await loadLanePicture(trace(segments), info, [])).segments).toEqual([segments[0]]);
  });

  it('leaves out the shutdown at the end of a recorded run, but not a stop that was a fault or is logged', async () => {
    const segments = info.nodes.map((node) => segment(node, 'follower', 2 * DAY, 3 * DAY, 'stopped'));
    const ask = trace(segments, {}, [{ type: 'stop', targets: ['bob'], fromNs: 2 * DAY, toNs: null }]);
    const recorded = { ...info, coverage: FULL_COVERAGE };
    expect((await loadLanePicture(ask, recorded, [])).segments).toEqual([segments[1]]);
    expect((await loadLanePicture(ask, info, [])).segments).toEqual(segments);
  });

  it('stays small with many elections, and numbers the worst of incidents that overlap', async () => {
    const step = (3 * DAY) / 20_000;
    const segments = Array.from({ length: 20_000 }, (_, at) =>
      segment('ada', 'leader', at * step, (at + 1) * step),
    );
    const incidents = Array.from({ length: 200 }, (_, at) =>
      incident(at + 1, DAY + at * 9e9, at === 41 ? 8e9 : 1e9),
    );
    const { shapes, shaded, texts } = draw(
      await loadLanePicture(trace(segments), info, sortWorstFirst(incidents, info)),
    );
    expect(new Set(shaded.map(({ width }) => width))).toEqual(new Set([1]));
    expect(shapes.length).toBeLessThan(2 * WIDTH);
    expect(texts.filter((text) => /^\d+$/.test(text))).toEqual(['42']);
  });
});

describe('the table of incidents', () => {
  const layout = (...incidents: object[]) => {
    const { columns, caption } = layoutIncidentTable({ incidents, incidentCount: incidents.length }, info);
    return [columns.map(({ heading }) => heading).join(), caption];
  };
  const [first, second] = [incident(1, 0, SECOND), incident(2, DAY, SECOND)];
  const ALL = 'When (UTC),No leader,What happened,Why';

  it('states a cause that all rows share only once', () => {
    expect(layout(first)).toEqual([ALL, '']);
    expect(layout(first, { ...second, why: { ...slowDisk, certainty: 'logged' } })).toEqual([ALL, '']);
    expect(layout(first, second)).toEqual([
      'When (UTC),No leader,What happened',
      expect.stringContaining('Slow disk on ada (likely)'),
    ]);
    expect(layout({ ...first, why: unknown }, { ...second, why: unknown })[1]).toMatch(/is unknown/);
  });

  it('drops a column only if no row has a value for it', () => {
    const row = { when: 'unknown', outage: 'unknown', what: 'ada was killed.' };
    expect(layout({ ...first, isTimed: false, claims: [], row })[0]).toBe('What happened,Why');
    expect(layout({ ...first, ...withoutOutage })[0]).toBe('When (UTC),What happened,Why');
    expect(layout({ ...first, isTimed: false, claims: [], row, why: unknown }, second)[0]).toBe(ALL);
  });

  it('drops “Why” if it would only repeat what happened', () => {
    const obvious = { ...first, why: { ...slowDisk, isRepetition: true } };
    expect(layout(obvious, obvious)).toEqual(['When (UTC),No leader,What happened', '']);
  });

  it('says if some incidents are not listed', () => {
    expect(layoutIncidentTable({ incidents: [first], incidentCount: 1_200 }, info).caption).toMatch(
      /\b1\b.*1,200/,
    );
  });
});
