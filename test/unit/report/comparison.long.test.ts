/** Tests the sentence and the metrics of a comparison on simulated runs. */
import { describe, expect, it } from 'vitest';
import { toRunVerdict } from '../../../src-main/api/index.ts';
import { checkTrace } from '../../../src-main/checks/trace/check-trace.ts';
import { compareClients, type CheckedRun } from '../../../src-main/explain/comparison/compare-clients.ts';
import {
  describeComparison,
  listComparisonNotes,
} from '../../../src-main/explain/comparison/describe-comparison.ts';
import { loadComparedRun } from '../../../src-main/explain/comparison/load-compared-run.ts';
import { selectResults } from '../../../src-main/explain/comparison/main-results.ts';
import { measureOutages } from '../../../src-main/explain/comparison/measure-outages.ts';
import { buildMetricsTable } from '../../../src-main/explain/comparison/metrics-table.ts';
import { getImportFormatCoverage } from '../../../src-main/trace/model/coverage/format-coverage.ts';
import { describeGeneratedScenario } from '../../../src-main/trace/wording/generated-scenario.ts';
import { queryScenario } from '../../outages/simulate-scenario.ts';

const LOAD = { workload: { clients: 2, perSecond: 40 } };
const END = { after: '1s', end: 'run' };
const KILL = { after: '500ms', kill: 'leader' };
const DELAY = { delay: { on: 'all', by: '20ms' } };
const put = (value: string, fields: object = {}) => ({ put: { key: 'lamp', value, ...fields } });

function simulate(steps: object[], fields: object = {}) {
  return queryScenario({ cluster: { nodes: 3 }, steps, ...fields }, 1, async (ask, file) => ({
    ...(await loadComparedRun(ask)),
    verdict: toRunVerdict(await checkTrace(file)),
    costs: await ask('costs', {}),
    stored: { ...(await ask('outages', {})), ...(await ask('elections', {})) },
  }));
}
const say = (a: CheckedRun, b: CheckedRun): string =>
  describeComparison(compareClients(a, b)).replace(/\s/g, ' ');

const calm = await simulate([END], LOAD);
const crash = await simulate([KILL, END], LOAD);

describe('the sentence of a comparison', () => {
  it('says so if nothing differed', () => {
    expect(say(calm, calm)).toMatch(
      /^Clients saw no clear difference: a typical write took .* \(\d+ writes in each run\)\.$/,
    );
    expect(say(crash, crash)).toMatch(
      /^Clients saw no clear difference: the outage lasted \d+ ms in each run/,
    );
  });

  it('puts lost data before an outage, and an outage before a slowdown', async () => {
    const slow = await simulate([DELAY, { after: '3s', end: 'run' }], LOAD);
    const lossy = await simulate(
      [
        { lyingDisk: 'all' },
        { after: '500ms', powerLoss: { node: 'all', kept: 0 } },
        ...['n1', 'n2', 'n3'].map((node) => ({ wait: `${node} is down` })),
        { heal: 'all' },
        END,
      ],
      LOAD,
    );
    expect(say(calm, slow)).toMatch(/^A typical write took [\d.]+ ms in A and 4\d\.\d ms in B \(/);
    expect(say(slow, crash)).toMatch(/^B had an outage of \d+ ms, and A had no outage \(/);
    expect(say(crash, lossy)).toMatch(/^B lost \d+ acknowledged writes, and no loss was found in A \(/);
    expect(say({ ...crash, verdict: null }, lossy)).toContain('it is unknown whether A lost any');
    // A brief transfer is not worse than writes that are always slower.
    const transferred = await simulate([{ after: '500ms', transfer: 'follower' }, END], LOAD);
    expect(transferred.outages).toHaveLength(1);
    expect(say(slow, transferred)).toMatch(/^A typical write took 4\d\.\d ms in A/);
  });

  it('gives the wait of clients first if the outages understate it', async () => {
    const stranded = [put('red'), { isolate: 'n1' }, put('blue', { node: 'n1', only: true }), END];
    const waiting = await simulate(stranded, { cluster: { nodes: 3, protocol: 'basic-paxos' } });
    expect(say(waiting, crash)).toMatch(
      /^The longest wait was at least 2\.0\d s in A and \d+ ms in B; B had an outage of/,
    );
  });

  it('claims no difference in latency from one write', async () => {
    const [fast, slow] = [await simulate([put('red'), END]), await simulate([DELAY, put('red'), END])];
    expect(slow.writes?.p50?.ns).toBeGreaterThan(5 * (fast.writes?.p50?.ns ?? Infinity));
    expect(say(fast, slow)).toBe(
      'There are too few writes to show a difference for clients (1 write in each run).',
    );
    expect(selectResults(buildMetricsTable(fast, slow)).filter(({ isNotable }) => isNotable)).toEqual([]);
  });

  it('takes neither the silence of logs nor their lower bound for good news', () => {
    const coverage = getImportFormatCoverage('server-logs', true);
    const asLogs = (run: CheckedRun): CheckedRun => ({
      ...run,
      writes: null,
      info: { ...run.info, coverage },
    });
    expect(say(asLogs(calm), crash)).toMatch(
      /^Whether clients saw a difference is unknown; B had an outage of .*, and it is unknown whether A had an outage \(an unknown number of writes in A/,
    );
    expect(say(asLogs(crash), calm)).toMatch(/^A had an outage of at least \d+ ms, and B had no outage/);
  });

  it('does not take a run without any leader for one without an outage', async () => {
    const cluster = { nodes: 3, awaitLeader: false };
    const leaderless = await simulate([{ kill: 'n1' }, { kill: 'n2' }, END], { cluster });
    expect(say(crash, leaderless)).toMatch(/^B elected no leader, and A had an outage/);
  });
});

describe('the outages of a compared run', () => {
  it('include one that never ended, as a lower bound', async () => {
    const stuck = await simulate([KILL, { after: '1s', kill: 'leader' }, { after: '5s', end: 'run' }], LOAD);
    expect(say(crash, stuck)).toMatch(
      /^B had an outage of at least 5\.00 s that did not end, and A had an outage of/,
    );
    const rows = buildMetricsTable(crash, stuck).flatMap((group) => group.rows);
    for (const name of ['longest outage', 'longest time without a working leader'])
      expect(rows.find((row) => row.name === name)).toMatchObject({
        b: expect.closeTo(5_000, 0),
        certainty: { a: 'exact', b: 'at-least' },
      });
  });

  it('leave out the choice of the first leader, but not a later transfer', async () => {
    const node = calm.elections[0]?.leader === 'n1' ? 'n2' : 'n1';
    const prepared = await simulate([{ transfer: node }, LOAD, { after: '1s', end: 'run' }]);
    expect(prepared.stored.outages).toHaveLength(1);
    expect(prepared).toMatchObject({ outages: [], leaderless: [], elections: { length: 1 } });
    expect(listComparisonNotes(calm, prepared)[0]).toMatch(/^Setting up the leader took .* in B,/);
    const [costs] = buildMetricsTable(calm, prepared);
    expect(costs?.rows.find(({ name }) => name === 'election messages at the failover')?.b).toBeNull();
    const cluster = { nodes: 3, protocol: 'paxos' };
    const paxos = await simulate([{ campaign: node }, LOAD, { after: '1s', end: 'run' }], { cluster });
    expect(paxos).toMatchObject({ outages: [], setup: { length: 1 } });
    const planned = await simulate([{ after: '1s', transfer: node }, END], LOAD);
    expect(planned).toMatchObject({ outages: { length: 1 }, setup: [] });
  });

  it('leave out a transfer that the lab added before a fault', async () => {
    const node = calm.elections[0]?.leader === 'n1' ? 'n2' : 'n1';
    const description = describeGeneratedScenario({ title: 'By hand', seed: 1 });
    const rerun = await simulate([{ after: '1s', transfer: node }, { kill: node }, END], { description });
    expect(rerun.setup).toHaveLength(1);
    expect(measureOutages(rerun).count).toBe(1);
    expect(rerun.outages[0]?.fromNs).toBe(rerun.faults[0]?.fromNs);
  });
});

describe('the time that clients waited at a failover', () => {
  it('leaves out a write that was sent after the failover', async () => {
    const leader = calm.elections[0]?.leader;
    const late = await simulate([
      put('blue'),
      { isolate: leader },
      { after: '2s', ...put('red', { node: leader, only: true, awaited: false }) },
      { after: '2s', ...put('green') },
      END,
    ]);
    expect(late.elections).toHaveLength(2);
    expect(late.elections[1]?.downtimeMs).toBeNull();
  });

  it('is the longest wait of the run under load', () => {
    expect(crash.elections[1]?.downtimeMs).toBeGreaterThan(100);
    expect(crash.elections[1]?.downtimeMs).toBe(crash.clients.longestWait.waitedNs / 1e6);
  });
});
