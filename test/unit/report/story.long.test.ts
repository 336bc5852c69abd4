/** Tests the rows of a summary on simulated runs whose faults, and therefore whose causes, are known. */
import { afterAll, describe, expect, it } from 'vitest';
import { formatDuration } from '../../../src-main/api/index.ts';
import { loadWritesAnswer } from '../../../src-main/explain/slowdowns/load-writes-answer.ts';
import { formatOtherFaults } from '../../../src-main/explain/story/other-faults.ts';
import { withTraceQueries } from '../../../src-main/trace/reader/open.ts';
import { ExchangeFolder, withTrace } from '../exchange/exchange-helpers.ts';
import { report, simulate } from './report-helpers.ts';

const folder = new ExchangeFolder();
afterAll(() => folder.remove());

const workload = { clients: 2, perSecond: 40 };
const five = { nodes: 5, profile: 'raft-paper' };
const lead = (node: string) => [{ transfer: node }, { wait: '500ms' }];
const killLeader = [
  { after: '2s', kill: 'leader' },
  { after: '1s', heal: 'all' },
];

async function tell(steps: object[], more: object = {}) {
  const file = await simulate(folder, { workload, steps: [...steps, { after: '2s', end: 'run' }], ...more });
  const { faults } = withTrace(file, (trace) => trace.query('faults', {}));
  const summary = await report(folder, file);
  const rows = summary.effects.filter(({ kind }) => kind !== 'transfer');
  return { ...summary, file, rows, targets: faults.map(({ targets }) => targets[0]), faults };
}

/** Returns the sentence of the Latency view, and the sum of the trace's table of outages. */
function readLatency(file: string) {
  return withTraceQueries(file, { foreign: false }, async (ask) => {
    const { outages } = await ask('outages', {});
    const ns = outages.reduce((sum, { fromNs, toNs }) => sum + toNs - fromNs, 0);
    return { sentence: (await loadWritesAnswer(ask)).sentence, total: formatDuration(ns) };
  });
}

describe('the story of a recorded run', () => {
  it('has one row for each outage, with the faults that caused it, and one line for a harmless fault', async () => {
    const { headline, outcome, rows, otherFaults, targets, incidents, text } = await tell(
      [
        { after: '1s', kill: 'leader' },
        { after: '1s', heal: 'all' },
        { after: '2s', slowDisk: { node: 'follower', write: '20ms' } },
        { after: '2s', heal: 'all' },
        { after: '1s', kill: 'follower' },
        { after: '1s', kill: 'follower' },
        { after: '1s', kill: 'leader' },
        { after: '3s', heal: 'all' },
      ],
      { cluster: five },
    );
    const [first, slow, a, b, leader] = targets;
    const lengths = incidents.flatMap(({ outage }) => outage?.ms ?? []);
    const [short, long] = lengths.map((ms) => formatDuration(ms * 1e6));
    expect(headline).toBe(`The longer of two outages lasted ${long}, because 3 of 5 nodes were down`);
    expect(outcome).toContain(`The outages add up to ${formatDuration((lengths[0] + lengths[1]) * 1e6)};`);
    expect(rows).toMatchObject([
      { rank: 2, incident: 1, included: [], label: `Failover, ${short}` },
      { rank: 1, incident: 5, included: [3, 4], label: `Failover, ${long}` },
    ]);
    expect(rows[0].what).toMatch(new RegExp(`^${first} was killed, and n\\d took over\\.`));
    expect(rows[1].what).toContain(
      `${leader} was killed while ${[a, b].sort().join(' and ')} were down. There was no quorum until `,
    );
    expect(formatOtherFaults(otherFaults)).toBe(`No measured effect on writes: slow disk 20 ms on ${slow}.`);
    expect(text).toContain('<details id="incident-5"  open');
    expect(text).not.toMatch(/\d incidents|ncident \d/);
  });

  it('includes a planned transfer in the total, as Latency does, but does not count it as an outage', async () => {
    const { headline, outcome, effects, file } = await tell([
      { after: '2s', transfer: 'follower' },
      ...killLeader,
      ...killLeader,
    ]);
    expect(effects.map(({ kind }) => kind)).toEqual(['transfer', 'outage', 'outage']);
    const { total, sentence } = await readLatency(file);
    expect(headline).toMatch(/^The longer of two outages /);
    expect(outcome).toContain(`The outages and planned transfers add up to ${total};`);
    expect(sentence).toContain(`Outages and planned transfers lasted ${total} in total.`);
  });

  it('has a row for a long wait for the first leader, which the total in Latency leaves out', async () => {
    const { rows, file } = await tell(
      [
        { kill: 'n2' },
        { kill: 'n3' },
        { after: '20s', heal: 'all' },
        { wait: 'leader elected' },
        ...killLeader,
      ],
      { cluster: { nodes: 3, profile: 'raft-paper', awaitLeader: false } },
    );
    expect(rows.map(({ label }) => label.split(',')[0])).toEqual(['No working leader', 'Failover']);
    const { total, sentence } = await readLatency(file);
    expect(rows[1].label).toBe(`Failover, ${total}`);
    expect(sentence).toContain(`Outages after the first election lasted ${total} in total.`);
  });

  it('names the restart that brought the quorum back, and not a later one', async () => {
    const { rows } = await tell(
      [
        ...lead('n1'),
        { kill: 'n4' },
        { after: '500ms', kill: 'n5' },
        { after: '500ms', kill: 'n1' },
        { after: '2s', restart: 'n5' },
        { after: '120ms', restart: 'n4' },
      ],
      { cluster: five },
    );
    expect(rows.map(({ what }) => /There was no quorum.*/.exec(what)?.[0])).toEqual([
      expect.stringMatching(/^There was no quorum until n5 was restarted, and n\d took over\.$/),
    ]);
  });

  it('tells a quorum that was lost during a failover as a later fault', async () => {
    const { rows } = await tell([
      ...lead('n1'),
      { kill: 'n1' },
      { after: '80ms', kill: 'n2' },
      { after: '2s', heal: 'all' },
    ]);
    expect(rows.map(({ what }) => what)).toEqual([
      expect.stringMatching(
        /^n1 was killed, and .*\. Meanwhile, n2 was killed, which prolonged the outage\./,
      ),
    ]);
  });

  it('does not blame a dead follower for the failover of a cluster that kept its quorum', async () => {
    const steps = [...lead('n1'), { kill: 'n5' }, { after: '2s', kill: 'n1' }];
    const { rows, otherFaults, headline } = await tell(steps, { cluster: five });
    expect(rows.map(({ what }) => what.includes('n5 was') || what.includes('while'))).toEqual([false]);
    expect(formatOtherFaults(otherFaults)).toBe('No measured effect on writes: kill n5.');
    // The milliseconds of the transfer are not part of the outage.
    expect(headline).toContain(` for ${rows[0].label.split(', ')[1]}, `);
  });

  it.each([
    [[{ isolate: 'n1' }], /^n1 was isolated, and n[23] took over\./],
    [
      [{ kill: 'n2' }, { kill: 'n3' }, { after: '1s', heal: 'all' }],
      /^n1 lost its quorum when n2 and n3 were killed\. There was no quorum until n2 and n3 were restarted, and /,
    ],
    [
      [{ kill: 'all' }, { after: '1s', heal: 'all' }],
      /^n1, n2 and n3 were killed\. There was no quorum until n1, n2 and n3 were restarted, and n\d (took over|was elected again)\./,
    ],
  ])('says in the row what %j did', async (steps, expected) => {
    const { rows, otherFaults, text } = await tell([...lead('n1'), ...steps]);
    expect(rows.map(({ what }) => what)).toEqual([expect.stringMatching(expected)]);
    expect(otherFaults).toEqual([]);
    expect(text).not.toContain('<span>Why</span>');
  });

  it('gives a slowdown a row, and draws the latency only if it is the headline', async () => {
    const slow = [
      { after: '2s', slowDisk: { node: 'all', write: '10ms' } },
      { after: '3s', heal: 'all' },
    ];
    const alone = await tell(slow);
    expect(alone.rows).toMatchObject([{ kind: 'slowdown', rank: 1, label: 'Slow writes, 3.00 s' }]);
    expect(alone.rows[0].what).toMatch(
      / times slower while syncs on all three nodes were delayed by 10 ms\.$/,
    );
    const heights = [.../<path d="([^"]+)"[^>]*writes-curve/.exec(alone.text)[1].matchAll(/ ([\d.]+)/g)].map(
      ([, y]) => +y,
    );
    expect(Math.max(...heights) - Math.min(...heights)).toBeGreaterThan(50);

    const withOutage = await tell([...slow, { after: '2s', kill: 'leader' }]);
    expect(withOutage.rows.map(({ kind, rank }) => [kind, rank])).toEqual([
      ['slowdown', 2],
      ['outage', 1],
    ]);
    expect(withOutage.text).not.toContain('writes-curve');
  });

  it('says that the length of a slowdown leaves out an outage within it', async () => {
    const { rows } = await tell([
      { after: '2s', delay: { on: 'all', by: '10ms' } },
      { after: '2s', kill: 'leader' },
      { after: '2s', heal: 'all' },
    ]);
    expect(
      rows.map(({ what }) => what.endsWith('The length does not include the outage in between.')),
    ).toEqual([true, false]);
  });

  it('has one row for lost data, with the lying disks and the power loss', async () => {
    const { rows, otherFaults, lostWrites, faults } = await tell([
      { after: '500ms', lyingDisk: 'all' },
      { after: '500ms', powerLoss: 'all' },
      { after: '100ms', restart: 'all' },
    ]);
    expect(lostWrites).toBeGreaterThan(1);
    expect(rows).toMatchObject([
      { kind: 'lost-data', label: `Lost data, ${lostWrites} writes`, included: [1] },
    ]);
    expect(rows[0].what).toMatch(/^All three nodes lost power while their disks ignored syncs/);
    expect([rows[0].faults.length, otherFaults]).toEqual([faults.length, []]);
  });

  it('does not call a fault harmless if no client was writing', async () => {
    const { rows, otherFaults, targets } = await tell([{ after: '1s', kill: 'follower' }], {
      workload: undefined,
    });
    expect(rows).toEqual([]);
    expect(formatOtherFaults(otherFaults)).toBe(
      `Effect unknown, because no client was writing: kill ${targets[0]}.`,
    );
  });
});
