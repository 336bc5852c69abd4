import { chmodSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, it } from 'vitest';
import { SLEEP_MS_MIN } from '../../../src-main/runtime/sleep/sleep-log.ts';
import type { ScenarioResult } from '../../../src-main/scenarios/evaluate-scenario.ts';
import { missingTools, skipIfMissing } from '../../runner/missing.ts';
import { RELAXED_TIMERS } from '../harness/relaxed-timers.ts';
import { listFailures } from '../harness/scenario-folder.ts';
import { FakeMachine, HOUR_S } from './fake-machine.ts';

const CLUSTER = `{ nodes: 3, profile: etcd, options: ${JSON.stringify(RELAXED_TIMERS)} }`;
/** Far less than a sleep, and more than any test takes. */
const AWAKE_MS_MAX = 120_000;

function startRun(machine: FakeMachine, steps: string, ...flags: string[]) {
  const text = `format: quorum-lab/scenario
version: 1
title: Laptop
cluster: ${CLUSTER}
workload: { clients: 4, perSecond: 10 }
steps:${steps}
  - wait: { operations: 5 }
  - end: run
expect:
  - noFinding: true
`;
  const file = machine.folder.write('run.yaml', text);
  const { pid, ended } = machine.start('run', file, '--trace', 'run.qlab', '--json', ...flags);
  return { pid, result: ended.then(({ stdout }) => JSON.parse(stdout) as ScenarioResult) };
}

describe.concurrent('a laptop', () => {
  it.for(['lab', 'etcd'])(
    'reports the awake time of an outage that includes sleeps (%s)',
    async (system, context) => {
      if (system === 'etcd') skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
      const machine = new FakeMachine(context);
      const steps = `
  - wait: { operations: 3 }
  - pause: n1
  - pause: n2
  - { after: 3s, resume: n1 }
  - resume: n2`;
      const run = startRun(machine, steps, '--system', system);
      await machine.waitForEvent('process-paused');
      machine.jump('macOS sleep');
      await machine.waitForEvent('machine-slept');
      machine.jump('Linux sleep');
      const result = await run.result;
      expect(listFailures(result)).toEqual([]);
      expect(result.sleeps?.map(({ ms }) => Math.round(ms / 1000 / HOUR_S))).toEqual([1, 1]);
      expect(result.longestDowntime?.ms).toBeGreaterThan(2_000);
      expect(result.longestDowntime?.ms).toBeLessThan(AWAKE_MS_MAX);
      expect(result.operations.invoked).toBeLessThan(AWAKE_MS_MAX / 100);
      const { stdout } = await machine.start('report', 'run.qlab', '--format', 'markdown', '--out', '-')
        .ended;
      expect(stdout).toContain('The machine slept 2 times for 2 h');
    },
  );

  it('is not confused by a blocked lab, a paused node, a new time or a new host name', async (context) => {
    const machine = new FakeMachine(context);
    const steps = `
  - clockStep: { node: n2, by: 60s }
  - pause: n1
  - { after: 5s, resume: n1 }`;
    const run = startRun(machine, steps);
    await machine.waitForEvent('process-paused');
    process.kill(run.pid, 'SIGSTOP');
    machine.jump('clock set');
    machine.rename('campus');
    const [info] = await Promise.all([
      machine.start('trace', 'info', 'run.qlab').ended,
      wait(SLEEP_MS_MIN + 500),
    ]);
    process.kill(run.pid, 'SIGCONT');
    expect(info.stdout).toMatch(/status +recording/);
    expect(listFailures(await run.result)).toEqual([]);
    expect(await run.result).not.toHaveProperty('sleeps');
  });

  it('repeats an interrupted trial, stops after three attempts, and can resume', async (context) => {
    const machine = new FakeMachine(context);
    const text = `format: quorum-lab/experiment
version: 1
title: Laptop
engine: process
scenario:
  cluster: ${CLUSTER}
  steps: [kill: leader, wait: leader elected, end: run]
trials: 2
quantiles: [50]
measures: [election]
`;
    const file = machine.folder.write('experiment.yaml', text);
    const spools: string[] = [];
    const runWithSleeps = async (sleeps: number) => {
      const { ended } = machine.start('experiment', file, '--out', 'out');
      for (let count = 0; count < sleeps; count++) {
        spools.push(await machine.waitForEvent('run-started', spools));
        machine.jump('macOS sleep');
      }
      return ended;
    };
    expect((await runWithSleeps(3)).stderr).toContain('slept during each of 3 attempts at trial 1');
    expect(await runWithSleeps(1)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('slept during 1 attempt'),
    });
  });

  it('does not accuse a program that fails only after a sleep', async (context) => {
    const machine = new FakeMachine(context);
    const program = machine.folder.write(
      'echo.cjs',
      `#!${process.execPath}
require('node:readline').createInterface(process.stdin).on('line', (line) => {
  if (performance.now() > ${AWAKE_MS_MAX}) process.exit(1);
  const { src, dest, body } = JSON.parse(line);
  console.log(JSON.stringify({ src: dest, dest: src, body: { ...body, type: body.type + '_ok', in_reply_to: body.msg_id } }));
});`,
    );
    chmodSync(program, 0o755);
    const flags = ['--workload', 'echo', '--node-count', '1', '--time-limit', '3'];
    const { ended } = machine.start('test', '--bin', program, ...flags);
    await machine.waitForEvent('operator');
    machine.jump('macOS sleep');
    expect(await ended).toMatchObject({ code: 0, stdout: expect.stringContaining('slept during 1 attempt') });
  });
});
