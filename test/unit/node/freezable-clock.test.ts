import { describe, expect, it } from 'vitest';
import { FreezableClock } from '../../../src-main/node/client/freezable-clock.ts';

describe('the clients’ clock', () => {
  it('does not count the time during which it was frozen', () => {
    let nowMs = 1_000;
    const clock = new FreezableClock({ now: () => nowMs, after: () => undefined, soon: () => undefined });
    nowMs = 1_100;
    expect(clock.now()).toBe(1_100);
    clock.setFrozen(true);
    nowMs = 6_000;
    clock.setFrozen(true);
    expect(clock.now()).toBe(1_100);
    clock.setFrozen(false);
    expect(clock.now()).toBe(1_100);
    nowMs = 6_050;
    clock.setFrozen(false);
    expect(clock.now()).toBe(1_150);
    clock.setFrozen(true);
    nowMs = 7_000;
    clock.setFrozen(false);
    nowMs = 7_001;
    expect(clock.now()).toBe(1_151);
  });
});
