/** Tests repeating a run with another protocol: which of its settings are kept, ignored or rejected. */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { RerunRequest } from '../../../src-main/api/contract.ts';
import { prepareRerun, type PreparedRerun } from '../../../src-main/lab/reruns/prepare-rerun.ts';
import { createScenarioFromRecording } from '../../../src-main/lab/reruns/recorded-scenario.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { prepareFork } from '../../../src-main/scenarios/forking/fork-by-restore.ts';
import { simulateFromStart } from '../../../src-main/scenarios/forking/simulate-from-start.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { readScenarioText } from '../../../src-main/scenarios/scenario.ts';
import { forkSchedule } from '../../../src-main/simulation/fork/fork-schedule.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import type { Command } from '../../../src-main/trace/model/commands/commands.ts';
import { openTrace, type TraceHandle } from '../../../src-main/trace/reader/open.ts';
import { TraceRecording } from '../../../src-main/trace/recorder/recording.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { createFaultAction, MS, plainSchedule } from '../simulation/plain-schedule.ts';
import { elect, sampleHeader, SampleRun, startNode } from '../trace/sample-run.ts';
import { addSystems } from '../../support/add-systems.ts';
import type { TraceQueryFunction } from '../../../src-main/trace/model/queries/query-function.ts';
import { TOY_SYSTEMS } from './toy-system.ts';

addSystems(...TOY_SYSTEMS);

let folder: string;
let file: string;
const opened: TraceHandle[] = [];
beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-again-'));
  file = path.join(folder, 'run.qlab');
});
afterEach(() => {
  for (const trace of opened.splice(0)) trace.close();
  rmSync(folder, { recursive: true, force: true });
});

function open(trace: string): TraceHandle {
  const one = openTrace(trace);
  opened.push(one);
  return one;
}

function edit(sql: string): void {
  const database = openDatabase(file);
  database.exec(sql);
  database.close();
}

function again(asked: Omit<RerunRequest, 'runId'>, title?: string): Promise<PreparedRerun> {
  const trace = open(file);
  const ask: TraceQueryFunction = (query, params) => Promise.resolve(trace.query(query, params));
  return prepareRerun(ask, { runId: '', ...asked }, title);
}

/** Simulates the prepared run and opens its trace. */
async function simulated({ run }: PreparedRerun): Promise<TraceHandle> {
  if (run.kind !== 'simulation') throw new Error('expected a simulated run');
  const place = path.join(folder, 'again');
  mkdirSync(place);
  const { kind: _, ...how } = run;
  const trace = path.join(place, 'run.qlab');
  await simulateFromStart({ kind: 'simulate', ...how, file: trace });
  return open(trace);
}

const CRASH = `format: quorum-lab/scenario
version: 1
title: A crash
cluster: { nodes: 3, profile: etcd, options: { heartbeatMs: 40 } }
workload: { clients: 1, pause: 2ms to 12ms }
steps:
  - { after: 200ms, kill: leader }
  - { wait: leader elected }
  - { after: 100ms, end: run }
`;

async function simulateScenario(text: string, seed: number): Promise<void> {
  const { scenario } = readScenarioText('crash.yaml', text);
  const { protocol, options } = resolveClusterSetup(scenario);
  const { title, cluster } = scenario;
  const { nodes, profile } = cluster;
  const header = createRunHeader({ title, protocol, profile, options, nodes, seed, scenario: text });
  await recordSimulatedScenario({ scenario, header, options, folder, traceFile: file });
}

describe('a run with a changed rule, run again', () => {
  // The rule is only in the run's options, as it is after `--rule`.
  const rules = { commit: 'true' };
  beforeEach(async () => {
    await simulateScenario(CRASH, 42);
    edit(`UPDATE run SET options = json_set(options, '$.rules', json('${JSON.stringify(rules)}'))`);
  });

  it.each([{ seed: 7 }, { profile: 'raft-paper' }])('keeps the rule with %o', async (asked) => {
    expect((await again(asked)).run).toMatchObject({ header: { options: { rules } } });
  });

  it('says that Paxos ignores it', async () => {
    const { notes } = await again({ protocol: 'paxos', profile: 'raft-paper' });
    expect(notes).toContainEqual(expect.stringMatching(/^Options ignored because Paxos .*rules/));
  });
});

describe('a simulated scenario, run again with Paxos', () => {
  it('has the same steps, seed, timers and nodes, and lists the ignored options', async () => {
    await simulateScenario(CRASH, 42);
    const prepared = await again({ protocol: 'paxos' });
    expect(prepared).toMatchObject({
      protocol: 'paxos',
      profile: 'etcd',
      seed: 42,
      nodes: 3,
      simulated: true,
    });
    expect(prepared.notes).toEqual([
      expect.stringMatching(/^Options ignored because Paxos does not have them: .*preVote/),
    ]);
    const trace = await simulated(prepared);
    const info = trace.query('info', {});
    expect(info).toMatchObject({
      title: 'A crash, with Paxos',
      protocol: 'paxos',
      seed: 42,
      scenario: CRASH,
    });
    const { electionTimeoutMs } = readProfile('etcd').options;
    expect(info.options).toMatchObject({ heartbeatMs: 40, electionTimeoutMs });
    expect(trace.query('faults', {}).faults).toMatchObject([{ type: 'kill' }]);
    expect(trace.query('elections', {}).elections.length).toBeGreaterThan(1);
  });

  it('can change the seed or profile instead, and then keeps its protocol', async () => {
    await simulateScenario(CRASH, 42);
    const { run, ...plan } = await again({ seed: 7, profile: 'raft-paper' });
    expect(plan).toMatchObject({ protocol: 'raft', profile: 'raft-paper', seed: 7, notes: [] });
    if (run.kind !== 'simulation') throw new Error('expected a simulated run');
    const { electionTimeoutMs } = readProfile('raft-paper').options;
    expect(run.header).toMatchObject({
      title: 'A crash, again',
      options: { electionTimeoutMs, heartbeatMs: 40 },
    });
  });

  it('says so if another version simulated the original run', async () => {
    await simulateScenario(CRASH, 42);
    edit("UPDATE event SET body = json_set(body, '$.simulated.version', 5) WHERE kind = 'run-started'");
    expect((await again({})).notes).toEqual([expect.stringContaining('Another version of Quorum Lab')]);
  });

  it('is rejected with a reason if Paxos does not support a step', async () => {
    await simulateScenario(CRASH.replace('- { wait', '- { add: { node: n4, as: voter } }\n  - { wait'), 1);
    await expect(again({ protocol: 'paxos' })).rejects.toThrow(
      /^"A crash" cannot be run with Paxos: Paxos does not support the step "add": Paxos membership is fixed/,
    );
  });
});

describe('a random schedule, run again with Paxos', () => {
  const write = (schedule: Schedule): Promise<unknown> =>
    writeSimulatedTrace(schedule, file, {
      ...sampleHeader(),
      profile: 'simulation',
      options: schedule.options,
    });

  it('has the same faults at the same times', async () => {
    await write(
      plainSchedule({ actions: [createFaultAction(900 * MS, { type: 'kill', node: 'n2' }, 300 * MS)] }),
    );
    const prepared = await again({ protocol: 'paxos' });
    // The seed comes from the schedule.
    expect(prepared.seed).toBe(1);
    const trace = await simulated(prepared);
    expect(trace.query('info', {})).toMatchObject({ protocol: 'paxos', nodes: ['n1', 'n2', 'n3'] });
    const [fault] = trace.query('faults', {}).faults;
    expect(fault).toMatchObject({ type: 'kill', targets: ['n2'], fromNs: 900 * MS });
  });

  it('says so if the schedule is from another version', async () => {
    await write(plainSchedule());
    edit("UPDATE run SET scenario = json_set(scenario, '$.version', 5)");
    expect((await again({})).notes).toEqual([expect.stringContaining('another version of Quorum Lab')]);
  });

  it('is rejected if it is a fork, because only the original can be run again', async () => {
    const from = { runId: 'first', title: 'The first run', atNs: 500 * MS };
    await write(forkSchedule(plainSchedule(), from, { seed: 9 }));
    for (const protocol of ['raft', 'paxos'] as const)
      await expect(again({ protocol })).rejects.toThrow(
        'This run is a fork of “The first run” and cannot be run again by itself. Run the original again instead.',
      );
  });

  it('is rejected if it changes the membership', async () => {
    const change = {
      kind: 'change-membership',
      changes: [{ kind: 'remove', node: 'n3' }],
      transition: 'auto',
    } as const;
    await write(plainSchedule({ actions: [{ atNs: 900 * MS, kind: 'operator', command: change }] }));
    await expect(again({ protocol: 'paxos' })).rejects.toThrow(
      '“A sample” cannot be run with Paxos: Paxos membership is fixed when the cluster starts.',
    );
  });
});

describe('a manually operated run', () => {
  let system: { id: string; version: string } | undefined;
  beforeEach(() => (system = undefined));

  async function byHand(...commands: Command[]): Promise<void> {
    const run = new SampleRun(folder);
    run.record('lab', { kind: 'run-started', nodes: ['n1', 'n2', 'n3'] });
    for (const node of ['n1', 'n2', 'n3']) startNode(run, node, 1);
    elect(run.at(150), 'n1', 'n2', 1, 0);
    for (const [at, command] of commands.entries())
      run.at(1_150 + 1_000 * at).record('lab', { kind: 'operator', command, origin: 'window' });
    run.at(5_000).record('lab', { kind: 'run-stopped', reason: 'stopped by the user' });
    run.close();
    const options = readProfile('raft-paper').options;
    await TraceRecording.make(file, run.spoolFolder, {
      ...sampleHeader(),
      options,
      ...(system && { system }),
    }).close('complete', 'over');
  }

  it('becomes a Paxos scenario, in which a campaign step elects the original leader', async () => {
    await byHand({ kind: 'kill', node: 'n1' });
    const { run, notes } = await again({ protocol: 'paxos' });
    if (run.kind !== 'processes') throw new Error('expected a run on real processes');
    const { scenario, header, options } = run.plan;
    expect(notes[0]).toBe('The commands that were entered by hand are repeated at the same times.');
    expect(header).toMatchObject({ protocol: 'paxos', seed: 7, title: 'A sample, with Paxos', options });
    expect(scenario?.steps).toMatchObject([{ campaign: 'n1' }, { kill: { node: 'n1' } }, { end: 'run' }]);
  });

  it('runs on a system with that system’s profile, and selects the killed node by its role', async () => {
    const isolate = { type: 'partition', links: ['n1>n2', 'n1>n3', 'n2>n1', 'n3>n1'] } as const;
    await byHand(
      { kind: 'inject', fault: isolate },
      { kind: 'kill', node: 'n1' },
      { kind: 'restart', node: 'n1' },
    );
    const { run, profile } = await again({ system: 'toy' });
    if (run.kind !== 'processes') throw new Error('expected a run on real processes');
    expect(profile).toBe('etcd');
    expect(run.plan.header).toMatchObject({ system: { id: 'toy' }, title: 'A sample, with Toy' });
    expect(run.plan.scenario?.steps).toMatchObject([
      { partition: { shape: { groups: [['leader'], ['followers']] } } },
      { let: { $node1: 'leader' } },
      { kill: { node: '$node1' } },
      { restart: '$node1' },
      { end: 'run' },
    ]);
    await expect(again({ system: 'absent' })).rejects.toThrow('Install it first.');
  });

  it('keeps its system when it is repeated or saved as a scenario, and cannot be forked', async () => {
    system = { id: 'toy', version: '1.0.0' };
    await byHand({ kind: 'kill', node: 'n2' });
    expect((await again({})).run).toMatchObject({ plan: { header: { system: { version: '1.2.3' } } } });
    expect((await again({ system: 'lab', protocol: 'paxos' })).run).not.toHaveProperty('plan.header.system');
    const trace = open(file);
    const text = await createScenarioFromRecording((query, params) =>
      Promise.resolve(trace.query(query, params)),
    );
    expect(readScenarioText('saved.yaml', text).scenario.cluster.system).toBe('toy');
    const point = { traceFile: file, info: trace.query('info', {}), atNs: 0 };
    await expect(prepareFork(point, {}, () => folder, undefined as never)).rejects.toThrow(
      'cannot be forked',
    );
  });

  it('gets a title that names only the new protocol', async () => {
    await byHand({ kind: 'kill', node: 'n1' });
    const titleOf = async (title: string, protocol: 'raft' | 'paxos'): Promise<string> => {
      const { run } = await again({ protocol }, title);
      return (run.kind === 'processes' ? run.plan : run).header.title;
    };
    expect(await titleOf('3 Raft nodes, etcd', 'paxos')).toBe('3 nodes, etcd, with Paxos');
    expect(await titleOf('Leader crash, with Raft', 'paxos')).toBe('Leader crash, with Paxos');
    expect(await titleOf('Leader crash, with Basic Paxos', 'paxos')).toBe('Leader crash, with Paxos');
    expect(await titleOf('Leader crash, again', 'raft')).toBe('Leader crash, again');
  });

  it('is rejected if Paxos does not support one of its commands', async () => {
    await byHand({ kind: 'transfer', node: 'n2' });
    await expect(again({ protocol: 'paxos' })).rejects.toThrow(
      /^“A sample” cannot be run with Paxos: Paxos does not support the step "transfer": Paxos has no leadership transfer/,
    );
    expect((await again({ protocol: 'raft' })).simulated).toBe(false);
  });
});
