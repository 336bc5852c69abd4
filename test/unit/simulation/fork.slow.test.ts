import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createRunHeader } from '../../../src-main/scenarios/header.ts';
import { forkSchedule, type ForkContinuation } from '../../../src-main/simulation/fork/fork-schedule.ts';
import { forkTrace } from '../../../src-main/simulation/fork/fork-trace.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { readSchedule } from '../../../src-main/simulation/schedule/read.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { allLinks } from '../../../src-main/trace/model/faults/links.ts';
import { writeSimulatedTrace } from '../../../src-main/simulation/write-trace.ts';
import { openDatabase } from '../../../src-main/trace/sqlite.ts';
import { eventsOf, createFaultAction, MS, plainSchedule, watch, type Watched } from './plain-schedule.ts';

const from = (atNs: number) => ({ runId: 'r', title: 'the first run', atNs });
const upTo = ({ trace }: Watched, atNs: number) => trace.filter((event) => event.atNs <= atNs);
const after = ({ trace }: Watched, atNs: number) => trace.filter((event) => event.atNs > atNs);

/** Returns continuations that each change the run in a different way. */
function continuations(schedule: Schedule, atNs: number): ForkContinuation[] {
  const { electionTimeoutMs } = schedule.options;
  const kill = createFaultAction(atNs + 5 * MS, { type: 'power-loss', node: '@0' }, 300 * MS);
  const slower = { heartbeatMs: schedule.options.heartbeatMs * 1.5 };
  const longer = { electionTimeoutMs: { max: electionTimeoutMs.max * 2 } };
  return [{ actions: [kill] }, { options: { ...slower, ...longer } }, { seed: 4711 }, { actions: [] }];
}

describe('a forked simulation', () => {
  it('is the run that it was forked from up to the moment, event for event, and another one after it', () => {
    for (const seed of [3, 21, 22, 40, 57, 58]) {
      const schedule = generateSchedule(seed);
      const whole = watch(schedule);
      for (const share of [0.15, 0.5, 0.85]) {
        const atNs = Math.round(whole.endedNs * share);
        for (const continuation of continuations(schedule, atNs)) {
          const fork = watch(forkSchedule(schedule, from(atNs), continuation));
          expect(upTo(fork, atNs), `seed ${seed} at ${atNs}`).toEqual(upTo(whole, atNs));
          expect(after(fork, atNs)).not.toEqual(after(whole, atNs));
          expect(fork.finding?.rule ?? 'none', `seed ${seed} at ${atNs}`).toBe('none');
        }
      }
    }
  });

  it('goes on as the first run did when nothing is changed', () => {
    const schedule = generateSchedule(12);
    const whole = watch(schedule);
    const atNs = Math.round(whole.endedNs / 2);
    const fork = watch(forkSchedule(schedule, from(atNs), {}));
    const others = ({ source }: { source: string }): boolean => source !== 'lab';
    expect(fork.trace.filter(others)).toEqual(whole.trace.filter(others));
    const [forked] = eventsOf(fork, 'operator').filter((event) => 'from' in event.command);
    expect(forked).toMatchObject({ atNs: atNs + 1, command: { kind: 'fork', from: { runId: 'r', atNs } } });
  });

  it('can be forked again, before and after the moment of the first fork', () => {
    const first = forkSchedule(generateSchedule(5), from(400 * MS), { seed: 9 });
    const whole = watch(first);
    for (const atNs of [200 * MS, 900 * MS]) {
      const fork = watch(forkSchedule(first, from(atNs), { options: { heartbeatMs: 20 } }));
      expect(upTo(fork, atNs)).toEqual(upTo(whole, atNs));
    }
  });

  it('gives every replica the new timers at the moment, and one that was down when it is up again', () => {
    const kill = createFaultAction(900 * MS, { type: 'kill', node: 'n3' }, 500 * MS);
    const schedule = plainSchedule({ actions: [kill], untilMs: 4_000 });
    const options = { electionTimeoutMs: { min: 1_000, max: 1_200 }, heartbeatMs: 200 };
    const fork = watch(forkSchedule(schedule, from(1_000 * MS), { options }));
    const told = eventsOf(fork, 'operator').find(({ command }) => 'options' in command);
    expect(told?.command).toEqual({ kind: 'set-options', options });
    const armed = eventsOf(fork, 'timer-armed').filter(
      ({ timer, atNs }) => timer === 'election' && atNs > 1_000 * MS,
    );
    expect(armed.length).toBeGreaterThan(0);
    for (const { timeoutMs } of armed) expect(timeoutMs).toBeGreaterThanOrEqual(1_000);
  });

  it('lets faults begin again in a stable phase that was forked, and asks for no liveness there', () => {
    const schedule = generateSchedule(12);
    const stableNs = schedule.stable?.atNs ?? NaN;
    const atNs = stableNs + 1 * MS;
    const links = allLinks(schedule.voters);
    const cut = createFaultAction(atNs + 10 * MS, { type: 'partition', links }, 60_000 * MS);
    const fork = watch(forkSchedule(schedule, from(atNs), { actions: [cut] }));
    expect(upTo(fork, atNs)).toEqual(upTo(watch(schedule), atNs));
    expect(
      eventsOf(fork, 'fault-started').some(
        ({ type, atNs: begunNs }) => type === 'partition' && begunNs > atNs,
      ),
    ).toBe(true);
    expect(fork.finding).toBeUndefined();
  });

  it('refuses what cannot change in flight, and actions of the past', () => {
    const schedule = plainSchedule();
    const fork = (continuation: ForkContinuation) => () =>
      forkSchedule(schedule, from(500 * MS), continuation);
    expect(fork({ options: { clientSessions: false } })).toThrow(
      'The option clientSessions cannot change in flight',
    );
    expect(fork({ options: { electionTimeoutMs: { max: 10 } } })).toThrow(
      'electionTimeoutMs.max must be at least',
    );
    expect(fork({ actions: [createFaultAction(400 * MS, { type: 'pause', node: 'n1' }, MS)] })).toThrow(
      'The action "pause" at 0.400 s does not come after the moment of the fork, 0.500 s.',
    );
    const leased = plainSchedule({ options: { reads: 'lease', checkQuorum: true } });
    expect(() =>
      forkSchedule(leased, from(500 * MS), { options: { electionTimeoutMs: { min: 100 } } }),
    ).toThrow('while reads go by the lease');
  });
});

describe('a trace of a simulation', () => {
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

  it('holds its schedule, from which a fork is made whose trace begins with the same events', async () => {
    const schedule = generateSchedule(7);
    const traceFile = path.join(folder, 'first.qlab');
    const { endedNs, events } = await writeSimulatedTrace(schedule, traceFile, header(schedule));
    const held = readSchedule(scenarioOf(traceFile));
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
    expect(readSchedule(scenarioOf(file))).toEqual(forked);
    expect(result.events).toBe(runSchedule(forked).events);
  });

  it('that was changed, or of another seed, is refused with the event at which the replay differs', async () => {
    const schedule = generateSchedule(7);
    const traceFile = path.join(folder, 'other.qlab');
    const { endedNs } = await writeSimulatedTrace(generateSchedule(8), traceFile, header(schedule));
    const atNs = Math.round(endedNs / 4);
    const file = path.join(folder, 'none.qlab');
    const forked = forkSchedule(schedule, from(atNs), {});
    await expect(
      forkTrace({ kind: 'fork', traceFile, atNs, schedule: forked, header: header(schedule), file }),
    ).rejects.toThrow(/The replay differs from the trace at event \w+\/\d+\/\d+/);
  });
});
