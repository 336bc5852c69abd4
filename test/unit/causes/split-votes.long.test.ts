/** Simulates split votes that no election follows. */
import { describe, expect, it } from 'vitest';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

const CLUSTER = {
  nodes: 4,
  awaitLeader: false,
  options: { electionTimeoutMs: { min: 60_000, max: 60_000 }, heartbeatMs: 50 },
};
const SLOW_LINKS = { delay: { on: ['n3>n1', 'n4>n2'], by: '25ms' } };
const BOTH_CAMPAIGN = { parallel: [[{ campaign: 'n3' }], [{ campaign: 'n4' }]] };
const END = { after: '500ms', end: 'run' };

async function diagnose(...steps: object[]) {
  return (await diagnoseScenario({ cluster: CLUSTER, steps: [...steps, END] }, 1)).summary;
}

describe('a split vote without a later leader', () => {
  it('is the headline if it was the first election', async () => {
    expect(await diagnose(SLOW_LINKS, BOTH_CAMPAIGN)).toMatchObject({
      headline:
        'The Raft cluster elected no leader, because n3 and n4 split the vote in term 1 (2 to 2, with 3 needed)',
      firstLeaderWaitMs: null,
    });
  });

  it('is counted if it happens again', async () => {
    const { headline } = await diagnose(SLOW_LINKS, BOTH_CAMPAIGN, { wait: '200ms' }, BOTH_CAMPAIGN);
    expect(headline).toBe(
      'The Raft cluster elected no leader, after two rounds in which n3 and n4 split the vote',
    );
  });

  it('is reported if it deposed a leader', async () => {
    const { effects } = await diagnose(
      { campaign: 'n1' },
      { wait: 'n1 is leader' },
      { wait: '200ms' },
      SLOW_LINKS,
      BOTH_CAMPAIGN,
    );
    expect(effects.map(({ what }) => what)).toEqual([expect.stringContaining('n3 and n4 split the vote')]);
  });

  it('is not claimed while the deciding votes are still on their way', async () => {
    const { headline, outcome, facts } = await diagnose({ hold: { on: 'all' } }, BOTH_CAMPAIGN);
    expect([headline, outcome, ...facts].join(' ')).not.toMatch(/split/);
  });
});
