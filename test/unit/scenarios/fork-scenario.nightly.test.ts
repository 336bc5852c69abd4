/**
 * Tests forks of a simulated scenario. A fork is identical to the original run up to the fork time, and
 * applies the requested changes from then on.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readReplaySource } from '../../../src-main/scenarios/forking/fork-by-replay.ts';
import { forkScenario } from '../../../src-main/scenarios/forking/fork-scenario.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { readProfile } from '../../../src-main/scenarios/profile.ts';
import { recordSimulatedScenario } from '../../../src-main/scenarios/run-simulated.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import {
  VirtualTimeScenarioRun,
  type SimulatedForkCommand,
} from '../../../src-main/scenarios/virtual-run.ts';
import { parseScheduleActions } from '../../../src-main/simulation/schedule/read.ts';
import { SCHEDULE_VERSION } from '../../../src-main/simulation/schedule/schedule.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';

const SECOND = 1e9;
const text = (steps: string) => `format: quorum-lab/scenario
version: 1
title: A leader dies
cluster: { nodes: 3, profile: raft-paper }
workload: { clients: 1, pause: 2ms to 12ms }
steps:
${steps}  - end: run
`;
const first = text(
  '  - { at: 1s, kill: leader }\n  - { at: 2s, restart: killed }\n  - at: 3s\n    heal: all\n',
);
const { options } = readProfile('raft-paper');
const fork = (atNs: number, how: Partial<SimulatedForkCommand> = {}): SimulatedForkCommand => ({
  kind: 'fork',
  from: { runId: 'r', title: 'first', atNs },
  ...how,
});

async function run(...forks: SimulatedForkCommand[]): Promise<TraceEvent[]> {
  const events: TraceEvent[] = [];
  const scenario = parseScenario('first', first);
  const staged = new VirtualTimeScenarioRun(
    { scenario, nodes: ['n1', 'n2', 'n3'], options, seed: 5, forks },
    (event) => events.push(event),
  );
  const { performed } = await staged.perform();
  expect(performed.failure).toBeNull();
  return events;
}
const until = (events: readonly TraceEvent[], atNs: number) => events.filter((event) => event.atNs <= atNs);
/**
 * Returns only the nodes' events. These must be the same in the original run and in a fork without changes.
 */
const ofNodes = (events: readonly TraceEvent[]) =>
  events.filter(({ source }) => source.startsWith('n')).map((event) => ({ ...event, cause: undefined }));
const asked = (events: readonly TraceEvent[]) =>
  events.flatMap((event) =>
    event.kind === 'operator' && event.source === 'lab' ? [(event.command as { kind: string }).kind] : [],
  );

describe('a simulated scenario', () => {
  it('continues with the same steps but different timers after the fork time', async () => {
    const atNs = 1.8 * SECOND;
    const [before, after] = [await run(), await run(fork(atNs, { options: { heartbeatMs: 20 } }))];
    expect(until(after, atNs)).toEqual(until(before, atNs));
    expect(until(before, atNs).length).toBeGreaterThan(100);
    expect(asked(after)).toEqual(['workload', 'kill', 'fork', 'set-options', 'restart', 'heal', 'end']);
  });

  it('continues with different steps or a different seed, and can be forked again', async () => {
    const instead = fork(0.9 * SECOND, {
      scenario: text('  - pause: follower\n    for: 500ms\n  - after: 1s\n    heal: all\n'),
    });
    const once = await run(instead);
    expect(asked(once)).toEqual(['workload', 'fork', 'workload', 'inject', 'heal', 'end']);
    const atNs = 1.5 * SECOND;
    const twice = await run(instead, fork(atNs, { seed: 6 }));
    expect(until(twice, atNs)).toEqual(until(once, atNs));
    expect(ofNodes(await run(instead, fork(atNs)))).toEqual(ofNodes(once));
    expect(ofNodes(twice)).not.toEqual(ofNodes(once));
  });

  it('cannot be forked after its end, or with an option that cannot change while running', async () => {
    await expect(run(fork(60 * SECOND))).rejects.toThrow(/^The scenario finished at \d\.\d+ s\. Fork/);
    const flawed = fork(SECOND, { options: { clientSessions: false } });
    await expect(run(flawed)).rejects.toThrow(
      'The option clientSessions cannot be changed while the cluster is running',
    );
  });
});

describe('the trace of a simulated scenario', () => {
  let folder: string;
  beforeEach(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-fork-'))));
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it('contains everything needed to fork it, and so does the trace of the fork', async () => {
    const plan = { title: 'A leader dies', profile: 'raft-paper', options, nodes: 3, seed: 5 };
    const header = createRunHeader({ ...plan, scenario: first });
    const traceFile = path.join(folder, 'first.qlab');
    await recordSimulatedScenario({
      scenario: parseScenario('first', first),
      header,
      options,
      folder,
      traceFile,
    });
    const ask = { kind: 'fork-scenario', header } as const;
    const second = path.join(folder, 'second.qlab');
    const how = { seed: 6, options: { heartbeatMs: 20, electionTimeoutMs: { max: 400 } } };
    const once = await forkScenario({ ...ask, traceFile, fork: fork(SECOND, how), file: second });
    expect(once).toMatchObject({ result: { ok: true, engine: 'simulation', findings: [] } });
    expect(once.sameEvents).toBeGreaterThan(100);
    const third = path.join(folder, 'third.qlab');
    const twice = await forkScenario({ ...ask, traceFile: second, fork: fork(2 * SECOND), file: third });
    expect(twice.sameEvents).toBeGreaterThan(once.sameEvents);
    const trace = openDatabase(third, { readonly: true });
    const started = trace
      .prepare("SELECT body ->> '$.simulated' FROM event WHERE kind = 'run-started'")
      .pluck();
    expect(started.get()).toBe(JSON.stringify({ version: SCHEDULE_VERSION }));
    trace.close();
  });

  it('of another version is forked in the simulation if its events repeat', async () => {
    const plan = { title: 'A leader dies', profile: 'raft-paper', options, nodes: 3, seed: 5 };
    const header = createRunHeader({ ...plan, scenario: first });
    const traceFile = path.join(folder, 'first.qlab');
    await recordSimulatedScenario({
      scenario: parseScenario('first', first),
      header,
      options,
      folder,
      traceFile,
    });
    const trace = openDatabase(traceFile);
    trace.exec("UPDATE event SET body = json_set(body, '$.simulated.version', 5) WHERE kind = 'run-started'");
    trace.close();
    const file = path.join(folder, 'second.qlab');
    const forked = await forkScenario({ kind: 'fork-scenario', header, traceFile, fork: fork(SECOND), file });
    expect(forked.sameEvents).toBeGreaterThan(100);
  });
});

describe('the manual page on forks', () => {
  const page = readFileSync(path.resolve(import.meta.dirname, '../../../resources/docs/editor.md'), 'utf8');
  const section = page.slice(page.indexOf('## Fork a run'));
  const example = (language: string) => section.split(`\`\`\`${language}\n`)[1]?.split('```')[0] ?? '';

  it('has valid examples of actions and of a scenario', () => {
    expect(parseScheduleActions(example('json')).map(({ kind }) => kind)).toEqual(['fault']);
    expect(parseScenario('editor.md', example('yaml')).steps).toHaveLength(3);
  });
});

it('does not replay a run on real processes', () => {
  const info = { title: 'A run', profile: 'raft-paper', scenario: first } as Parameters<
    typeof readReplaySource
  >[0];
  expect(readReplaySource(info)).toBeUndefined();
  expect(readReplaySource({ ...info, simulated: {} })).toMatchObject({ kind: 'scenario' });
  expect(() => readReplaySource({ ...info, simulated: {}, scenario: '#1f' })).toThrow(
    /^The simulated run "A run" cannot be replayed/,
  );
});
