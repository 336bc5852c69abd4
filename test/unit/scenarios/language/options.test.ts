import { describe, expect, it } from 'vitest';
import {
  applyOptionFlags,
  parseBugFlag,
  readOptionFlags,
  readRandomScheduleOptions,
} from '../../../../src-main/cli/run/option-flag.ts';
import { RAFT_DEFAULTS } from '../../../../src-main/consensus/raft/options.ts';
import { PROTOCOLS } from '../../../../src-main/consensus/protocols.ts';
import { BUG_CHOICES } from '../../../../src-main/node/planted-bugs.ts';
import {
  resolveProfileOptions,
  findOptionsProblem,
  applyOptionOverrides,
} from '../../../../src-main/scenarios/options.ts';
import { optionsSchema } from '../../../../src-main/scenarios/options-schema.ts';
import { listProfiles, readProfile } from '../../../../src-main/scenarios/profile.ts';

const paper = readProfile('raft-paper').options;

describe('options from a profile, a scenario and the command line', () => {
  it('cover every option of every protocol', () => {
    const all = Object.values(PROTOCOLS).flatMap(({ options }) => [
      ...Object.keys(options.defaults),
      'rules',
    ]);
    expect(Object.keys(optionsSchema.shape).sort()).toEqual([...new Set(all)].sort());
  });

  it('are rejected if the protocol does not have them', () => {
    expect(findOptionsProblem('raft', applyOptionOverrides(paper, { windowSlots: 8 }))?.text).toBe(
      'windowSlots is not an option of Raft',
    );
    expect(() => readRandomScheduleOptions('paxos', { option: ['preVote=true'] })).toThrow(
      '--option: preVote is not an option of Paxos.',
    );
    expect(() => readRandomScheduleOptions('paxos', { option: ['quorums.accept=1'] }, [5])).toThrow(
      'quorums is unsafe: 3 of 5 voters could promise without including any of the 1 that accepted',
    );
  });

  it('are merged field by field, with later ones taking precedence', () => {
    const options = applyOptionOverrides(
      paper,
      { electionTimeoutMs: { max: 400 }, priorities: { n1: 1 }, preVote: true },
      { electionTimeoutMs: { min: 200 }, priorities: { n2: 2 } },
      undefined,
    );
    expect(options).toEqual({
      ...paper,
      electionTimeoutMs: { min: 200, max: 400 },
      priorities: { n1: 1, n2: 2 },
      preVote: true,
    });
  });

  it('are rejected if their combination is unsafe, whichever was set last', () => {
    expect(findOptionsProblem('raft', applyOptionOverrides(paper, { reads: 'lease' }))).toMatchObject({
      option: 'reads',
    });
    const etcd = applyOptionOverrides(readProfile('etcd').options, { reads: 'lease' });
    expect(findOptionsProblem('raft', etcd)).toBeUndefined();
    expect(() => resolveProfileOptions({ protocol: 'raft', options: etcd }, { checkQuorum: false })).toThrow(
      /reads is set to lease, but checkQuorum is off.*Turn checkQuorum on/,
    );
    expect(() => resolveProfileOptions({ protocol: 'raft', options: paper }, { heartbeatMs: 200 })).toThrow(
      /is too slow for followers/,
    );
    expect(() =>
      resolveProfileOptions({ protocol: 'raft', options: paper }, { electionTimeoutMs: { min: 500 } }),
    ).toThrow(/electionTimeoutMs\.max must be at least electionTimeoutMs\.min \(500\), but it is 300/);
  });

  it('are valid in every shipped profile', () => {
    const systems = ['cockroachdb', 'consul', 'etcd', 'influxdb', 'nomad', 'raft-paper', 'tikv'];
    expect(listProfiles().map(({ name }) => name)).toEqual([
      'workshop',
      ...systems.flatMap((name) => (name === 'nomad' ? [name] : [name, `${name}-documented`])),
      'vault',
    ]);
    for (const { name, options, source } of listProfiles()) {
      expect(findOptionsProblem('raft', options), name).toBeUndefined();
      expect(source === null, name).toBe(name === 'workshop');
    }
    expect(paper).toEqual({
      ...RAFT_DEFAULTS,
      electionTimeoutMs: { min: 150, max: 300 },
      heartbeatMs: 75,
    });
  });
});

describe('--option', () => {
  it('accepts YAML scalars, and dotted names for nested fields', () => {
    const flags = ['preVote=true', 'electionTimeoutMs.min=120', 'electionTimeoutMs.max=240.5', 'reads=log'];
    expect(readOptionFlags({ option: [...flags, 'priorities.n3=-2', 'reads=read-index'] })).toEqual({
      preVote: true,
      electionTimeoutMs: { min: 120, max: 240.5 },
      priorities: { n3: -2 },
      reads: 'read-index',
    });
    expect(readOptionFlags({})).toEqual({});
  });

  it.each([
    ['preVote', /--option preVote: expected name=value/],
    ['=1', /expected name=value/],
    ['turbo=1', /unknown option "turbo"\. Available options: electionTimeoutMs\.min, .*backOffMs\.$/],
    ['electionTimeoutMs.mean=1', /unknown option "electionTimeoutMs\.mean"/],
    ['__proto__.preVote=1', /unknown option "__proto__\.preVote"/],
    ['preVote=maybe', /preVote must be true or false\./],
    ['reads=dirty', /reads must be log, read-index or lease\./],
    ['electionTimeoutMs.min=5', /electionTimeoutMs\.min must be at least 10 ms\./],
    ['electionTimeoutMs=150', /electionTimeoutMs must be a mapping such as/],
    ['snapshotEveryEntries=1.5', /must be a number of entries from 0 to 10000000\./],
    ['heartbeatMs=[1, 2]', /"\[1, 2\]" is not a valid value/],
    ['heartbeatMs=', /"" is not a valid value/],
    ['heartbeatMs={', /"\{" is not a valid value/],
  ])('%s is rejected with an explanation', (flag, sentence) => {
    expect(() => readOptionFlags({ option: [flag] })).toThrow(sentence);
  });

  it('is rejected if the resulting options are unsafe', () => {
    expect(() => applyOptionFlags('raft', paper, readOptionFlags({ option: ['reads=lease'] }))).toThrow(
      /^--option: reads is set to lease, but checkQuorum is off/,
    );
    expect(
      applyOptionFlags('raft', paper, readOptionFlags({ option: ['reads=lease', 'checkQuorum=true'] })),
    ).toHaveProperty('reads', 'lease');
  });
});

describe('--option when the other options are chosen at random', () => {
  it('returns only the given options', () => {
    const flags = ['preVote=false', 'reads=lease', 'electionTimeoutMs.min=100', 'electionTimeoutMs.max=200'];
    expect(readRandomScheduleOptions('raft', { option: [...flags, 'priorities.n1=2'] })).toEqual({
      preVote: false,
      reads: 'lease',
      electionTimeoutMs: { min: 100, max: 200 },
      priorities: { n1: 2 },
    });
    expect(readRandomScheduleOptions('raft', { option: ['heartbeatMs=700'] })).toEqual({ heartbeatMs: 700 });
    expect(readRandomScheduleOptions('raft', {})).toEqual({});
  });

  it.each([
    [['reads=lease', 'checkQuorum=false'], /reads is set to lease, but checkQuorum is off/],
    [['electionTimeoutMs.min=100'], /give both electionTimeoutMs\.min and electionTimeoutMs\.max/],
    [
      ['electionTimeoutMs.min=100', 'electionTimeoutMs.max=200', 'heartbeatMs=100'],
      /is too slow for followers that time out after 100 ms/,
    ],
    [['speed=9'], /unknown option "speed"/],
  ])('%s is rejected with an explanation', (flags, sentence) => {
    expect(() => readRandomScheduleOptions('raft', { option: flags })).toThrow(sentence);
  });
});

describe('--bug', () => {
  it('accepts the planted bugs, and lists them if the name is unknown', () => {
    expect(parseBugFlag('commit-old-term')).toBe('commit-old-term');
    expect(parseBugFlag('applied-not-atomic')).toBe('applied-not-atomic');
    expect(parseBugFlag('none')).toBe('none');
    expect(parseBugFlag(undefined)).toBeUndefined();
    expect(() => parseBugFlag('gremlin')).toThrow(
      `--bug gremlin: unknown bug. Available bugs: ${BUG_CHOICES.join(', ')}.`,
    );
  });
});
