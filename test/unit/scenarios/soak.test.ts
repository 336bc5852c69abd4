import { describe, expect, it } from 'vitest';
import type { ScenarioStep } from '../../../src-main/scenarios/language/step.ts';
import { stepSchema } from '../../../src-main/scenarios/language/step.ts';
import { SoakTestPlanner } from '../../../src-main/scenarios/performing/soak.ts';

const REST_MS = 12_000;
const steps: ScenarioStep[] = [{ nemesis: { for: '40s' } }, { heal: 'all' }].map((step) =>
  stepSchema.parse(step),
);

/**
 * Simulates the timing of a soak test in which each round spends `REST_MS` on steps other than fault
 * injection.
 * @returns The duration of the faults in each round, and the time at which the last round ended.
 */
function soak(forMs: number | undefined): { faultsMs: number[]; endedMs: number } {
  const rounds = new SoakTestPlanner(steps, forMs);
  const faultsMs: number[] = [];
  let nowMs = 0;
  for (let round = rounds.next(nowMs); round !== undefined; round = rounds.next(nowMs)) {
    const ms = round[0]?.nemesis?.for ?? 0;
    faultsMs.push(ms);
    nowMs += ms + REST_MS;
  }
  return { faultsMs, endedMs: nowMs };
}

describe('A soak', () => {
  it('runs one full round if no duration is given', () => {
    expect(soak(undefined)).toEqual({ faultsMs: [40_000], endedMs: 40_000 + REST_MS });
  });

  it('repeats rounds, and shortens the faults of the last one so that the run ends on time', () => {
    const { faultsMs, endedMs } = soak(600_000);
    expect(faultsMs.slice(0, -1)).toEqual(Array.from({ length: 11 }, () => 40_000));
    expect(faultsMs.at(-1)).toBe(600_000 - 11 * 52_000 - REST_MS);
    expect(endedMs).toBe(600_000);
  });

  it('never ends early, and ends soon after its duration', () => {
    for (let forMs = 1_000; forMs < 300_000; forMs += 1_700) {
      const { endedMs } = soak(forMs);
      expect(endedMs).toBeGreaterThanOrEqual(forMs);
      expect(endedMs).toBeLessThan(forMs + 2 * REST_MS);
    }
  });
});
