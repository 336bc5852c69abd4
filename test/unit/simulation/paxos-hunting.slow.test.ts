import { describe, expect, it } from 'vitest';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';
import { runCampaign } from '../../../src-main/simulation/campaign/campaign.ts';
import { runSchedule } from '../../../src-main/simulation/run.ts';
import { listSimulatedBugs, type SimulatedBug } from '../../../src-main/simulation/schedule/bias.ts';
import { generateMixedSchedule, generateSchedule } from '../../../src-main/simulation/schedule/generate.ts';
import { parseSchedule } from '../../../src-main/simulation/schedule/read.ts';
import type { Schedule } from '../../../src-main/simulation/schedule/schedule.ts';
import { sized } from '../../support/full-size.ts';
import { TEST_SEED } from '../../support/seed.ts';

const ASKED = {
  paxos: ['campaign', 'fault', 'forget-leader', 'snapshot'],
  'basic-paxos': ['fault', 'snapshot'],
} as const;
const PROTOCOLS = ['paxos', 'basic-paxos'] as const;

describe.each(PROTOCOLS)('random schedules of %s', (protocol) => {
  it('find no violations', async () => {
    const plan = {
      firstSeed: 1_000 * TEST_SEED,
      schedules: sized(30, 300),
      workers: 2,
      request: { protocol },
      violationsMax: 1,
    } as const;
    const { violations, messages } = await runCampaign(plan);
    expect(violations).toEqual([]);
    expect(messages / plan.schedules).toBeGreaterThan(300);
  });

  it('use only commands that the protocol supports', () => {
    const asked = new Set<string>();
    for (let seed = 1; seed <= 200; seed++)
      for (const action of [generateMixedSchedule, generateSchedule].flatMap(
        (generate) => generate(seed, { protocol }).actions,
      ))
        asked.add(action.kind === 'operator' ? action.command.kind : action.kind);
    expect([...asked].sort()).toEqual(ASKED[protocol]);
  });
});

const SHOWN_BY: Readonly<Partial<Record<SimulatedBug, string>>> = {
  'accept-below-promise': 'promises-kept',
  'accept-keeps-promise': 'promises-kept',
  'promise-not-durable': 'promises-kept',
  'ballot-reused': 'one-value-a-ballot',
  'adopts-any-value': 'safe-value',
  'stale-promise': 'safe-value',
  'promise-omits-chosen': 'safe-value',
  'compaction-forgets': 'safe-value',
  'learns-by-index': 'learned-was-chosen',
  'gap-applied-over': 'learned-was-chosen',
  'snapshot-drops-log': 'safe-value',
  'stale-read': 'lease-and-read-index',
  'ack-before-durable': 'learned-was-chosen',
  'wiped-node-rejoins': 'safe-value',
  'skips-prepare': 'safe-value',
  'ignores-reported-value': 'safe-value',
  'retry-applies-twice': 'exactly-once',
};

function shownBy(protocol: ProtocolId, bug: SimulatedBug): string {
  // In basic Paxos, promises are per slot. The checks therefore detect that the proposer lost its promise to
  // itself, before it gets to reuse the ballot.
  if (protocol === 'basic-paxos' && bug === 'ballot-reused') return 'promises-kept';
  return SHOWN_BY[bug] ?? 'a rule that is missing from SHOWN_BY';
}

/** Returns the first schedule in which the bug violates the rule. */
function find(protocol: ProtocolId, bug: SimulatedBug, rule: string): Schedule {
  for (let seed = 1; seed <= 400; seed++) {
    const schedule = generateSchedule(seed, { protocol, bug });
    if (runSchedule(schedule).finding?.rule === rule) return schedule;
  }
  throw new Error(`${bug} does not violate ${rule} in 400 schedules`);
}

describe.each(PROTOCOLS)('a bug planted in %s', (protocol) => {
  it.each(listSimulatedBugs(protocol))('%s is found, and the same schedule passes without it', (bug) => {
    const schedule = parseSchedule(JSON.stringify(find(protocol, bug, shownBy(protocol, bug))));
    expect(runSchedule({ ...schedule, bug: null }).finding).toBeUndefined();
  });
});
