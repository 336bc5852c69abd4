/** Tests the picture and the table of a summary on incidents that are written by hand. */
import { describe, expect, it } from 'vitest';
import { FULL_COVERAGE } from '../../../src-main/trace/model/coverage/coverage.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { createPalette } from '../../../src-main/explain/drawing/palette.ts';
import { drawLanePicture } from '../../../src-main/explain/summary-layout/draw-lane-picture.ts';
import {
  layoutEffectTable,
  selectUnfoldedRows,
} from '../../../src-main/explain/summary-layout/effect-table.ts';
import {
  loadCloseUp,
  loadLanePicture,
  loadSummaryPicture,
} from '../../../src-main/explain/summary-layout/lane-picture.ts';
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

function toEffects(incidents: object[]) {
  return incidents.map(({ number, atNs, toNs, isTimed, row }) => ({
    incident: number,
    atNs,
    toNs,
    when: isTimed ? row.when : '',
    label: row.outage,
  }));
}

function loadPicture(ask, incidents: object[]) {
  return loadSummaryPicture(ask, info, { incidents, effects: toEffects(incidents), slowdowns: [] });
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
    const picture = await loadPicture(trace(), [one]);
    const { shaded, texts } = draw(picture);
    expect(shaded).toMatchObject([{ width: 3 }]);
    expect(shaded[0].x + shaded[0].width).toBeLessThanOrEqual(WIDTH);
    expect(texts).toEqual(expect.arrayContaining(['2 May', '3 May']));
    expect(renderTextTimeline(picture, info)).toMatch(/^outage +\| *! *\|$/m);
    expect(draw(await loadCloseUp(trace(), info, one)).shaded[0].width).toBeGreaterThan(WIDTH / 4);
  });

  it('does not shade an incident without an outage, or add a close-up of a long one', async () => {
    const one = incident(1, DAY, DAY / 10, withoutOutage);
    const { shaded, shapes } = draw(await loadPicture(trace(), [one]));
    expect(shaded).toEqual([]);
    expect(shapes.filter(({ attributes }) => 'data-effect' in attributes)).toHaveLength(1);
    expect(await loadCloseUp(trace(), info, one)).toBeNull();
  });

  it('marks only the warnings that are evidence, over the time that they cover', async () => {
    const warning = {
      kind: 'complaint',
      source: 'bob',
      about: 'slow-disk',
      atNs: DAY,
      forNs: 0,
      agoNs: 0,
      coversNs: 0,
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

  it('draws slow syncs that follow each other as one box', async () => {
    const marks = [0, 1, 4].map((half) => ({
      node: 'bob',
      text: 'slow disk',
      fromNs: (half * DAY) / 2,
      toNs: ((half + 1) * DAY) / 2,
    }));
    const { shapes, texts } = draw({ ...(await loadLanePicture(trace(), info, [])), marks });
    expect(shapes.filter(({ attributes }) => 'data-fault' in attributes)).toHaveLength(2);
    expect(texts.filter((text) => text === 'slow disk')).toHaveLength(2);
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
    const ask = trace(segments, {}, [
      { type: 'stop', parameters: {}, targets: ['bob'], fromNs: 2 * DAY, toNs: null },
    ]);
    const recorded = { ...info, coverage: FULL_COVERAGE };
    expect((await loadLanePicture(ask, recorded, [])).segments).toEqual([
      { ...segments[1], text: 'stopped' },
    ]);
    expect((await loadLanePicture(ask, info, [])).segments).toMatchObject(segments);
  });

  it('stays small with many elections', async () => {
    const step = (3 * DAY) / 20_000;
    const segments = Array.from({ length: 20_000 }, (_, at) =>
      segment('ada', 'leader', at * step, (at + 1) * step),
    );
    const incidents = Array.from({ length: 200 }, (_, at) =>
      incident(at + 1, DAY + at * 9e9, at === 41 ? 8e9 : 1e9),
    );
    const { shapes, shaded } = draw(await loadPicture(trace(segments), incidents));
    expect(new Set(shaded.map(({ width }) => width))).toEqual(new Set([1]));
    expect(shapes.length).toBeLessThan(2 * WIDTH);
  });

  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'];
  const links = (from: string[], to: string[]) =>
    from.flatMap((a) => to.filter((b) => b !== a).flatMap((b) => [`${a}>${b}`, `${b}>${a}`]));
  const delay = { delay: { kind: 'fixed', ms: 600 } };
  it.each([
    ['slow-disk', ['n2'], {}, ['n2 slow disk']],
    ['partition', links(['n4'], nodes), {}, ['n4 isolated']],
    ['partition', links(['n1', 'n2'], nodes.slice(2)), {}, ['n1 partition', 'n2 partition']],
    ['partition', ['n1>n2', 'n1>n3'], {}, ['n1 partition']],
    ['delay', links(['n3'], nodes), delay, ['n3 delay 600 ms']],
    ['delay', links(nodes, nodes), delay, ['null delay 600 ms']],
    ['delay', ['n1>n2'], { delay: { kind: 'wan', from: 'a', to: 'b' } }, ['null delay']],
    ['kill', ['n1'], {}, ['n1 killed']],
  ])('puts a %s on %j on its lanes', async (type, targets, parameters, expected) => {
    const fault = { type, targets, parameters, fromNs: DAY, toNs: 2 * DAY };
    const { marks } = await loadLanePicture(trace([], {}, [fault]), { ...info, nodes }, []);
    expect(marks.map(({ node, text }) => `${node} ${text}`)).toEqual(expected);
  });

  it('draws a fault and its label on the line of its lane, and keeps the leader visible', async () => {
    const fault = { type: 'slow-disk', targets: ['ada'], parameters: {}, fromNs: 0, toNs: DAY };
    const ask = trace([segment('ada', 'leader', 0, 3 * DAY)], {}, [fault]);
    const { shapes } = draw(await loadLanePicture(ask, info, []));
    const [name, leader, label] = ['ada', 'leader', 'slow disk'].map(
      (text) => shapes.find((one) => one.text === text).attributes,
    );
    const box = shapes.find(({ attributes }) => 'data-fault' in attributes).attributes;
    expect(Math.abs(label.y - name.y)).toBeLessThanOrEqual(2);
    expect(label.x).toSatisfy((x) => box.x < x && x < box.x + box.width);
    expect(leader.x).toBeGreaterThan(box.x + box.width);
  });
});

describe('the table of effects', () => {
  const layout = (...incidents: object[]) => {
    const { columns, caption } = layoutEffectTable(
      { incidents, effects: toEffects(incidents), incidentCount: incidents.length },
      info,
    );
    return [columns.map(({ heading }) => heading).join(), caption];
  };
  const [first, second] = [incident(1, 0, SECOND), incident(2, DAY, SECOND)];
  const ALL = 'When (UTC),Effect,What happened,Why';

  it('states a cause that all rows share only once', () => {
    expect(layout(first)).toEqual([ALL, '']);
    expect(layout(first, { ...second, why: { ...slowDisk, certainty: 'logged' } })).toEqual([ALL, '']);
    expect(layout(first, second)).toEqual([
      'When (UTC),Effect,What happened',
      expect.stringContaining('Slow disk on ada (likely)'),
    ]);
    expect(layout({ ...first, why: unknown }, { ...second, why: unknown })[1]).toMatch(/is unknown/);
  });

  it('drops a column only if no row has a value for it', () => {
    const row = { when: 'unknown', outage: '', what: 'ada was killed.' };
    expect(layout({ ...first, isTimed: false, claims: [], row })[0]).toBe('What happened,Why');
    expect(layout({ ...first, ...withoutOutage })[0]).toBe('When (UTC),What happened,Why');
    expect(layout({ ...first, isTimed: false, claims: [], row, why: unknown }, second)[0]).toBe(ALL);
  });

  it('drops “Why” if it would only repeat what happened', () => {
    const obvious = { ...first, why: { ...slowDisk, isRepetition: true } };
    expect(layout(obvious, obvious)).toEqual(['When (UTC),Effect,What happened', '']);
  });

  it('drops “Why” for injected faults, which the sentence names', () => {
    const injected = { ...first, why: { ...slowDisk, isInjected: true } };
    expect(layout(injected)).toEqual(['When (UTC),Effect,What happened', '']);
  });

  it('folds a long table to its gravest rows and those with notes', () => {
    const rows = Array.from({ length: 100 }, (_, at) => ({
      effect: { rank: 100 - at },
      notes: at === 3 ? ['why'] : [],
    }));
    expect(selectUnfoldedRows(rows).map(({ effect }) => effect.rank)).toEqual([97, 4, 3, 2, 1]);
    expect(selectUnfoldedRows(rows.slice(0, 6))).toHaveLength(6);
    for (const at of [10, 20]) rows[at].effect.kind = 'slowdown';
    expect(selectUnfoldedRows(rows).map(({ effect }) => effect.rank)).toEqual([97, 80, 4, 3, 2, 1]);
  });

  it('says if some incidents are not listed', () => {
    expect(
      layoutEffectTable({ incidents: [first], effects: toEffects([first]), incidentCount: 1_200 }, info)
        .caption,
    ).toMatch(/\b1\b.*1,200/);
  });
});
