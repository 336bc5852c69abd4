import type { RaftOptions } from '../../../src-main/consensus/raft/options.ts';
import { describe, expect, it } from 'vitest';
import { withDefaultReplicationOptions } from '../../../src-main/consensus/log-options.ts';
import { isQuiescenceBug } from '../../../src-main/node/groups/planted-bugs.ts';
import { SIMULATED_BUGS } from '../../../src-main/simulation/schedule/bias.ts';
import { generateMixedSchedule, generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';
import { FAILPOINT_NAMES } from '../../../src-main/trace/model/faults/failpoint-names.ts';
import { listMixedSchedules, listStorms } from './sample-schedules.ts';

const drawn = listMixedSchedules(400);
const storms = listStorms(100);

describe('generated schedules', () => {
  it('cover the fault types, options and cluster sizes, even without storms', () => {
    const actions = drawn.flatMap((schedule) => schedule.actions);
    expect(new Set(actions.map(({ kind }) => kind))).toEqual(new Set(['fault', 'join', 'operator']));
    const faults = actions.flatMap((action) => (action.kind === 'fault' ? [action.fault] : []));
    expect([...new Set(faults.map(({ type }) => type))].sort()).toEqual([
      'clock-drift',
      'clock-freeze',
      'clock-step',
      'delay',
      'kill',
      'loss',
      'partition',
      'pause',
      'power-loss',
      'reorder',
      'replay',
      'slow-apply',
      'slow-disk',
      'wiped-disk',
    ]);
    const points = faults.flatMap((fault) => (fault.type === 'kill' ? (fault.point ?? []) : []));
    expect(new Set(points)).toEqual(new Set(FAILPOINT_NAMES));
    expect(new Set(drawn.map(({ voters }) => voters.length))).toEqual(new Set([2, 3, 4, 5, 6, 7]));
    for (const name of [
      'termStartNoOp',
      'preVote',
      'checkQuorum',
      'overlapPersistence',
      'conflictHints',
    ] as const)
      expect(new Set(drawn.map(({ options }) => (options as RaftOptions)[name]))).toEqual(
        new Set([true, false]),
      );
    expect(new Set(drawn.map(({ options }) => withDefaultReplicationOptions(options).reads))).toEqual(
      new Set(['log', 'read-index', 'lease']),
    );
    expect(Math.min(...drawn.map(({ options }) => options.snapshotEveryEntries))).toBe(3);
    expect(Math.min(...drawn.map(({ options }) => options.maxEntriesPerMessage))).toBe(1);
  });

  it('keep clock drift within the bound that leases depend on', () => {
    const leases = [...drawn, ...storms].filter(
      ({ options }) => withDefaultReplicationOptions(options).reads === 'lease',
    );
    for (const { options, actions, environment } of leases) {
      const { clockDriftBound } = withDefaultReplicationOptions(options);
      expect(environment.drift).toBeLessThanOrEqual(clockDriftBound);
      for (const action of actions) {
        if (action.kind !== 'fault' || !action.fault.type.startsWith('clock')) continue;
        const rate = action.fault.type === 'clock-drift' ? action.fault.rate : NaN;
        expect(Math.abs(rate - 1)).toBeLessThanOrEqual(clockDriftBound + 1e-9);
      }
    }
  });

  it('respect the requested cluster size and options', () => {
    for (let seed = 1; seed <= 50; seed++) {
      const schedule = generateSchedule(seed, {
        nodes: 4,
        options: { checkQuorum: false, maxEntriesPerMessage: 7 },
      });
      expect(schedule.voters).toHaveLength(4);
      expect(schedule.options).toMatchObject({ checkQuorum: false, maxEntriesPerMessage: 7 });
      expect(withDefaultReplicationOptions(schedule.options).reads).not.toBe('lease');
    }
  });

  it('survive a JSON round trip, with any planted bug', () => {
    const bugs = SIMULATED_BUGS.filter((bug) => !isQuiescenceBug(bug));
    const some = [
      ...drawn.slice(0, 50),
      ...storms.slice(0, 50),
      ...bugs.map((bug) => generateSchedule(3, { bug })),
    ];
    for (const schedule of some) expect(parseSchedule(JSON.stringify(schedule))).toEqual(schedule);
  });
});

describe('a schedule file', () => {
  it('is rejected with the path of the invalid field', () => {
    const schedule = generateMixedSchedule(1);
    expect(() => parseSchedule('{')).toThrow('invalid JSON');
    expect(() => parseSchedule(JSON.stringify({ ...schedule, voters: [] }))).toThrow('voters');
    const actions = [{ atNs: 1, kind: 'explode' }];
    expect(() => parseSchedule(JSON.stringify({ ...schedule, actions }))).toThrow('actions.0.kind');
    const wrong: readonly [object, string][] = [
      [{ type: 'kill', node: '@9' }, 'actions.0.fault.node: expected a node name from n0 to n9'],
      [{ type: 'kill', node: '@0', point: 'write' }, 'actions.0.fault.point'],
      [
        { type: 'loss', links: ['@1>@1'], share: 0.1 },
        'actions.0.fault.links.0: a link must connect two different nodes',
      ],
      [{ type: 'loss', links: ['@0>n2'], share: 2 }, 'actions.0.fault.share'],
    ];
    for (const [fault, why] of wrong) {
      const planned = [{ atNs: 1, kind: 'fault', fault }];
      expect(() => parseSchedule(JSON.stringify({ ...schedule, actions: planned }))).toThrow(why);
    }
    expect(() => parseSchedule(JSON.stringify({ ...schedule, version: 7 }))).toThrow(
      'version: only schedule versions 1 to 6 are supported',
    );
    const options = { ...schedule.options, reads: 'lease', checkQuorum: false };
    expect(() => parseSchedule(JSON.stringify({ ...schedule, options }))).toThrow('checkQuorum is off');
  });
});
