/** Simulates a node that stops on an assertion, and checks that the diagnosis names it. */
import { describe, expect, it } from 'vitest';
import { ASSERTION, FAILED_ASSERTION } from '../../outages/failed-assertion.ts';
import { diagnoseScenario } from '../../outages/simulate-scenario.ts';

describe('a node that stops on an assertion', () => {
  it('is the cause of the lost quorum, with its message', async () => {
    const { summary, faults } = await diagnoseScenario(FAILED_ASSERTION, 1);
    expect(faults.filter(({ type }) => type === 'crash')).toMatchObject([{ targets: ['n2'], toNs: null }]);
    const [outage, other] = summary.incidents.filter(({ kind }) => kind === 'writes-stalled');
    expect(other).toBeUndefined();
    const crash = outage?.causes.find(({ node }) => node === 'n2');
    expect(crash).toMatchObject({ title: 'Crash of n2', role: 'began', certainty: 'logged' });
    expect(crash?.evidence[0]?.text).toContain(ASSERTION);
    expect(outage?.causes.map(({ kind }) => kind)).not.toContain('unknown');
    expect(summary.effects.map(({ what }) => what)).toEqual([
      `Writes stalled when n2 crashed while n1 was down, which left no quorum. n2 exited with the error “${ASSERTION}”.`,
    ]);
  });

  it('is the cause if the write that makes it fail takes a while to do so', async () => {
    const steps = [{ delay: { on: 'n2>n3', by: '120ms' } }, ...FAILED_ASSERTION.steps];
    const { summary } = await diagnoseScenario({ ...FAILED_ASSERTION, steps }, 1);
    const causes = summary.incidents.find(({ kind }) => kind === 'writes-stalled')?.causes ?? [];
    expect(causes.map(({ title, role }) => `${title}: ${role}`)).toEqual([
      'Crash of n2: began',
      'Kill of n1: began',
    ]);
  });

  it('is reported without an outage if a quorum is left', async () => {
    const steps = FAILED_ASSERTION.steps.map((step) => ('kill' in step ? { wait: '500ms' } : step));
    const { summary, outages } = await diagnoseScenario({ ...FAILED_ASSERTION, steps }, 1);
    expect(outages).toEqual([]);
    expect(summary.effects.map(({ what }) => what)).toEqual([
      expect.stringContaining(`n2 crashed: “${ASSERTION}”`),
    ]);
  });

  it('is down only until it is restarted', async () => {
    const steps = [
      ...FAILED_ASSERTION.steps.slice(0, -1),
      { after: '400ms', restart: 'n2' },
      { after: '100ms', end: 'run' },
    ];
    const { faults } = await diagnoseScenario({ ...FAILED_ASSERTION, steps }, 1);
    const [crash] = faults.filter(({ type }) => type === 'crash');
    expect((crash?.toNs ?? 0) - (crash?.fromNs ?? 0)).toBeCloseTo(400e6, -8);
  });
});
