/** Runs small experiments whose right answer is known. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { runCliWith } from '../../../cluster/harness/run-cli.ts';

async function runSweep({
  measures,
  values,
  steps,
  trials = 6,
  nodes = 3,
  names = '',
  profile = 'raft-paper',
}) {
  const cwd = mkdtempSync(path.join(tmpdir(), 'conclusion-'));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  writeFileSync(
    path.join(cwd, 'sweep.yaml'),
    `{ format: quorum-lab/experiment, version: 1, title: Sweep, trials: ${trials}, quantiles: [50], traces: none,
       measures: [${measures}], names: { ${names} }, grid: { x: [${values}] }, scenario: { cluster: { nodes: ${nodes}, profile: ${profile} },
       steps: [${steps}, { after: 500ms, end: run }] } }`,
  );
  const { stdout, stderr } = await runCliWith({ cwd }, 'experiment', 'sweep.yaml', '--out', 'out');
  return (stdout + stderr).replaceAll('\n', ' ');
}

describe('an experiment', () => {
  it('measures the same window after a fault of size zero', async () => {
    const steps =
      '{ workload: { clients: 1, pause: 2ms to 12ms } }, { pause: all, for: 2s }, { after: 2500ms, delay: { on: all, by: <x> } }';
    expect(await runSweep({ measures: 'throughput', values: '0, 1ms', steps })).toMatch(
      /^The median write throughput was [\d.]+ per second with x = 0, .* high(er)? /,
    );
  });

  it('says which trials never recovered', async () => {
    const output = await runSweep({
      measures: 'unavailable',
      values: 'leader, all',
      steps: '{ after: 100ms, kill: <x> }',
    });
    expect(output).toContain('With x = all, 6 of 6 trials ended during an outage');
  });

  it.each([
    [
      'partition: { groups: [[n1], [n2]] }',
      'a partition left no quorum connected: the groups of the partition omit a node',
    ],
    ['partition: { groups: [[n1], [n2], [rest]] }', 'a partition left no quorum connected.'],
    ['kill: n1 }, { isolate: n2', 'a partition left no quorum connected.'],
    ['kill: n1 }, { kill: n2 }, { partition: { groups: [[n1], [n2]] }', 'too few nodes were left'],
  ])('names the cause of a lost quorum after "%s"', async (fault, cause) => {
    const steps = `{ after: <x>, ${fault} }, { wait: 500ms }`;
    expect(await runSweep({ measures: 'unavailable', values: '100ms', steps })).toContain(`because ${cause}`);
  });

  it.each(['unavailable, throughput', 'throughput', 'writeLatency'])(
    'reports a lost quorum as an outage, and not as a load, if it measures %s',
    async (measures) => {
      const steps = '{ workload: { perSecond: 100 } }, { after: 200ms, kill: 2 followers }, { wait: 2s }';
      const output = await runSweep({ measures, nodes: '<x>', values: '3, 4, 5', steps });
      expect(output).toContain(
        'With x = 3 and 4, 12 of 12 trials ended during an outage, because too few nodes were left to form a quorum.',
      );
      expect(output).not.toMatch(/sustained|overloaded|workload\.clients/);
    },
  );

  it('does not blame the quorum for an overload or for a failover in progress', async () => {
    const slow =
      '{ delay: { on: all, by: 20ms } }, { workload: { perSecond: <x>, clients: 1 } }, { wait: 2s }';
    const overloaded = await runSweep({ measures: 'writeLatency', values: '100', steps: slow });
    expect(overloaded).toContain('was not sustained');
    expect(overloaded).not.toContain('outage');
    const steps = '{ wait: 100ms }, { kill: <x> }, { end: run }';
    expect(await runSweep({ measures: 'unavailable', values: 'leader', steps })).not.toContain('quorum.');
  });

  it('names the threshold in the words of its file, and has a column for each measure', async () => {
    const output = await runSweep({
      measures: 'leaderChanges, unavailable',
      names: 'x: pause length, unavailable: downtime',
      values: '10ms, 20ms, 400ms',
      steps: '{ after: 100ms, pause: leader, for: <x> }',
    });
    expect(output).toMatch(
      /^No trial had a leader change up to a pause length of 20 ms, but 6 of 6 did at 400 ms\./,
    );
    expect(output).toMatch(
      /pause length +trials with a leader change +median +95% interval +downtime \(ms\)/,
    );
  });

  it('refuses a name for something that it lacks', async () => {
    expect(
      await runSweep({ measures: 'unavailable', names: 'y: size', values: '1s', steps: '{ wait: <x> }' }),
    ).toContain('"y" is no parameter or measure of this file; use one of x, unavailable');
  });

  it('finds the same election time if a fixed end cuts some trials short', async () => {
    const steps = '{ parallel: [[{ after: 50ms to 1s, kill: leader }], [{ after: <x>, end: run }]] }';
    const output = await runSweep({ measures: 'election', values: '1s, 3s', steps, trials: 200 });
    const [cut, whole] = [...output.matchAll(/ [13]s +(\d+) +\d+ to/g)].map(([, median]) => Number(median));
    expect(output).toMatch(/^No difference was found.* With x = 1 s, \d\d of 200 trials timed out/);
    expect(cut / whole).toBeCloseTo(1, 1);
  });

  it('asks for a longer trial if only a few trials near the limit fall behind', async () => {
    const steps = `{ delay: { on: all, by: { exponential: { mean: 10ms } } } },
      { after: 500ms, workload: { perSecond: <x>, clients: 2 } }, { wait: 3500ms }`;
    const output = await runSweep({
      measures: 'writeLatency',
      values: '180',
      steps,
      trials: 12,
      profile: 'etcd',
    });
    expect(output).toMatch(/\b[1-5] of 12 trials ended with a queue of operations, and only a longer trial/);
    expect(output).not.toContain('not sustained');
  });

  it('does not favour a row whose slowest trials were dropped', async () => {
    const steps = '{ after: 4 to 5 heartbeats, kill: leader }, { wait: leader elected, within: <x> }';
    expect(await runSweep({ measures: 'unavailable', values: '180ms, 5s', steps, trials: 100 })).toMatch(
      /^No difference was found/,
    );
  });

  it('begins with the violation and the lost writes, even if they are not its first measure', async () => {
    const steps =
      '{ lyingDisk: all }, { workload: { clients: <x>, pause: 2ms to 12ms } }, { after: 50ms, powerLoss: { node: all, kept: 0 } }, { after: 100ms, heal: all }';
    expect(await runSweep({ measures: 'unavailable, lostWrites', values: '1', steps, trials: 2 })).toMatch(
      /^Safety was violated in 2 of 2 checked trials[^.]*\. Acknowledged writes were lost in 2 of 2 trials/,
    );
  });
});
