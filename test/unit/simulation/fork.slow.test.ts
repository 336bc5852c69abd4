import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { convertActionsToScenario } from '../../../src-main/scenarios/forking/actions-to-scenario.ts';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { forkSchedule, type ForkChanges } from '../../../src-main/simulation/fork/fork-schedule.ts';
import { forkTrace } from '../../../src-main/simulation/fork/fork-trace.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateMixedSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { listAllLinks } from '../../../src-main/trace/model/faults/links.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import {
  eventsOf,
  createFaultAction,
  MS,
  plainSchedule,
  runWithTrace,
  type TracedRun,
} from './plain-schedule.ts';
import { listStorms } from './sample-schedules.ts';

const from = (atNs: number) => ({ runId: 'r', title: 'the first run', atNs });
const upTo = ({ trace }: TracedRun, atNs: number) => trace.filter((event) => event.atNs <= atNs);
const after = ({ trace }: TracedRun, atNs: number) => trace.filter((event) => event.atNs > atNs);

/** Returns several sets of changes for a fork, each of which alters the run in a different way. */
function continuations(schedule: Schedule, atNs: number): ForkChanges[] {
  const { electionTimeoutMs } = schedule.options;
  const kill = createFaultAction(atNs + 5 * MS, { type: 'power-loss', node: '@0' }, 300 * MS);
  const slower = { heartbeatMs: schedule.options.heartbeatMs * 1.5 };
  const longer = { electionTimeoutMs: { max: electionTimeoutMs.max * 2 } };
  return [{ actions: [kill] }, { options: { ...slower, ...longer } }, { seed: 4711 }, { actions: [] }];
}

describe('a forked simulation', () => {
  it('matches the original run event by event up to the fork point, and differs afterwards', () => {
    const mixed = [3, 21, 22, 40, 57, 58].map((seed) => generateMixedSchedule(seed));
    for (const schedule of [...mixed, ...listStorms(2)]) {
      const { seed } = schedule;
      const whole = runWithTrace(schedule);
      for (const share of [0.15, 0.5, 0.85]) {
        const atNs = Math.round(whole.endedNs * share);
        for (const continuation of continuations(schedule, atNs)) {
          const fork = runWithTrace(forkSchedule(schedule, from(atNs), continuation));
          expect(upTo(fork, atNs), `seed ${seed} at ${atNs}`).toEqual(upTo(whole, atNs));
          expect(after(fork, atNs)).not.toEqual(after(whole, atNs));
          expect(fork.finding?.rule ?? 'none', `seed ${seed} at ${atNs}`).toBe('none');
        }
      }
    }
  });

  it.each([generateMixedSchedule(12), ...listStorms(1)])(
    'continues like the original run if nothing is changed (%#)',
    (schedule) => {
      const whole = runWithTrace(schedule);
      const atNs = Math.round(whole.endedNs / 2);
      const fork = runWithTrace(forkSchedule(schedule, from(atNs), {}));
      const others = ({ source }: { source: string }): boolean => source !== 'lab';
      expect(fork.trace.filter(others)).toEqual(whole.trace.filter(others));
      const [forked] = eventsOf(fork, 'operator').filter((event) => 'from' in event.command);
      expect(forked).toMatchObject({ atNs: atNs + 1, command: { kind: 'fork', from: { runId: 'r', atNs } } });
    },
  );

  it('replaces an action that still waits for its event, like any later action', () => {
    const when = { event: 'elected', afterNs: 0 } as const;
    const waiting = { atNs: 900 * MS, kind: 'fault', fault: { type: 'pause', node: '@0' }, when } as const;
    const kill = createFaultAction(1_200 * MS, { type: 'kill', node: '@0' }, 900 * MS);
    const schedule = plainSchedule({ actions: [waiting, kill], untilMs: 4_000 });
    const listFaults = (changes: ForkChanges): string[] =>
      eventsOf(runWithTrace(forkSchedule(schedule, from(1_000 * MS), changes)), 'fault-started').map(
        ({ type }) => type,
      );
    expect(listFaults({})).toContain('pause');
    expect(listFaults({ actions: [kill] })).not.toContain('pause');
  });

  it('cannot continue on real processes with an action that waits for an event', () => {
    const when = { event: 'elected', afterNs: 0 } as const;
    const action = { atNs: 900 * MS, kind: 'fault', fault: { type: 'pause', node: '@0' }, when } as const;
    const prepared = {
      header: { nodes: ['n1', 'n2', 'n3'], title: 'a fork', protocol: 'raft' },
      fork: { restoration: { leader: 'n1' }, from: from(500 * MS) },
    } as unknown as Parameters<typeof convertActionsToScenario>[1];
    expect(() => convertActionsToScenario([action], prepared)).toThrow(
      'waits for the event "elected" cannot be performed on real processes',
    );
  });

  it('can be forked again, before or after the first fork point', () => {
    const first = forkSchedule(generateMixedSchedule(5), from(400 * MS), { seed: 9 });
    const whole = runWithTrace(first);
    for (const atNs of [200 * MS, 900 * MS]) {
      const fork = runWithTrace(forkSchedule(first, from(atNs), { options: { heartbeatMs: 20 } }));
      expect(upTo(fork, atNs)).toEqual(upTo(whole, atNs));
    }
  });

  it('applies new timeouts to running replicas at the fork point, and to a stopped one when it restarts', () => {
    const kill = createFaultAction(900 * MS, { type: 'kill', node: 'n3' }, 500 * MS);
    const schedule = plainSchedule({ actions: [kill], untilMs: 4_000 });
    const options = { electionTimeoutMs: { min: 1_000, max: 1_200 }, heartbeatMs: 200 };
    const fork = runWithTrace(forkSchedule(schedule, from(1_000 * MS), { options }));
    const told = eventsOf(fork, 'operator').find(({ command }) => 'options' in command);
    expect(told?.command).toEqual({ kind: 'set-options', options });
    const armed = eventsOf(fork, 'timer-armed').filter(
      ({ timer, atNs }) => timer === 'election' && atNs > 1_000 * MS,
    );
    expect(armed.length).toBeGreaterThan(0);
    for (const { timeoutMs } of armed) expect(timeoutMs).toBeGreaterThanOrEqual(1_000);
  });

  it('allows new faults if it is forked in the stable phase, and then does not check liveness', () => {
    const schedule = generateMixedSchedule(12);
    const stableNs = schedule.stable?.atNs ?? NaN;
    const atNs = stableNs + 1 * MS;
    const links = listAllLinks(schedule.voters);
    const cut = createFaultAction(atNs + 10 * MS, { type: 'partition', links }, 60_000 * MS);
    const fork = runWithTrace(forkSchedule(schedule, from(atNs), { actions: [cut] }));
    expect(upTo(fork, atNs)).toEqual(upTo(runWithTrace(schedule), atNs));
    expect(
      eventsOf(fork, 'fault-started').some(
        ({ type, atNs: begunNs }) => type === 'partition' && begunNs > atNs,
      ),
    ).toBe(true);
    expect(fork.finding).toBeUndefined();
  });

  it('rejects options that cannot be changed at run time, and actions before the fork point', () => {
    const schedule = plainSchedule();
    const fork = (continuation: ForkChanges) => () => forkSchedule(schedule, from(500 * MS), continuation);
    expect(fork({ options: { clientSessions: false } })).toThrow(
      'The option clientSessions cannot be changed while the cluster is running',
    );
    expect(fork({ options: { electionTimeoutMs: { max: 10 } } })).toThrow(
      'electionTimeoutMs.max must be at least',
    );
    expect(fork({ actions: [createFaultAction(400 * MS, { type: 'pause', node: 'n1' }, MS)] })).toThrow(
      'The action "pause" at 0.400 s must come after the fork point at 0.500 s.',
    );
    const leased = plainSchedule({ options: { reads: 'lease', checkQuorum: true } });
    expect(() =>
      forkSchedule(leased, from(500 * MS), { options: { electionTimeoutMs: { min: 100 } } }),
    ).toThrow('while the cluster is running with lease reads');
  });
});

describe('the trace of a simulation', () => {
  let folder: string;
  beforeAll(() => (folder = mkdtempSync(path.join(tmpdir(), 'quorum-lab-fork-'))));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  const header = ({ seed, options, voters }: Schedule) =>
    createRunHeader({ title: 'a simulation', profile: 'simulation', options, nodes: voters.length, seed });
  const scenarioOf = (file: string): string => {
    const trace = openDatabase(file, { readonly: true });
    const scenario = trace.prepare('SELECT scenario FROM run').pluck().get() as string;
    trace.close();
    return scenario;
  };

  it('stores its schedule, so that a fork of it starts with the same events', async () => {
    const schedule = generateMixedSchedule(7);
    const traceFile = path.join(folder, 'first.qlab');
    const { endedNs, events } = await writeSimulatedTrace(schedule, traceFile, header(schedule));
    const held = parseSchedule(scenarioOf(traceFile));
    expect(held).toEqual(schedule);
    const atNs = Math.round(endedNs / 2);
    const file = path.join(folder, 'fork.qlab');
    const forked = forkSchedule(held, from(atNs), { seed: 8 });
    const result = await forkTrace({
      kind: 'fork',
      traceFile,
      atNs,
      schedule: forked,
      header: header(schedule),
      file,
    });
    expect(result.sameEvents).toBeGreaterThan(0);
    expect(result.sameEvents).toBeLessThan(events);
    expect(parseSchedule(scenarioOf(file))).toEqual(forked);
    expect(result.events).toBe(runSchedule(forked).events);
  });

  it('cannot be forked if it does not match its schedule, and the error names the first differing event', async () => {
    const schedule = generateMixedSchedule(7);
    const traceFile = path.join(folder, 'other.qlab');
    const { endedNs } = await writeSimulatedTrace(generateMixedSchedule(8), traceFile, header(schedule));
    const atNs = Math.round(endedNs / 4);
    const file = path.join(folder, 'none.qlab');
    const forked = forkSchedule(schedule, from(atNs), {});
    await expect(
      forkTrace({ kind: 'fork', traceFile, atNs, schedule: forked, header: header(schedule), file }),
    ).rejects.toThrow(/The replay differs from the trace at event \w+\/\d+\/\d+/);
  });
});
