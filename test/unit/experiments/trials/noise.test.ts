import { describe, expect, it } from 'vitest';
import {
  MachineNoiseMeter,
  getMachineNoiseWarning,
  type MachineTimingNoise,
} from '../../../../src-main/experiments/trials/noise.ts';
import type { TraceEvent } from '../../../../src-main/trace/model/events.ts';

const head = { incarnation: 1, seq: 1, atNs: 0, step: 0 };
const timer = (source: string, timeoutMs: number, lateMs: number): TraceEvent[] => [
  { ...head, source, kind: 'timer-armed', timer: 'election', deadlineNs: 0, timeoutMs },
  { ...head, source, kind: 'timer-fired', timer: 'election', lateNs: lateMs * 1e6 },
];

describe('the noise of a run', () => {
  it('is how late its timers fired, in ms and as a fraction of their timeouts', () => {
    const meter = new MachineNoiseMeter();
    for (const event of [...timer('n1', 10, 1), ...timer('n2', 100, 2), ...timer('n3', 100, 4)])
      meter.feed(event);
    expect(meter.read()).toMatchObject({
      timerLateMsP50: 2,
      timerLateMsP99: 4,
      timerLateMsMax: 4,
      timerLateShare: 0.04,
    });
  });

  it('is unknown for a run without timers', () => {
    expect(new MachineNoiseMeter().read()).toMatchObject({ timerLateMsP50: null, timerLateShare: null });
  });

  it('produces a warning if timers are late, fsyncs are slow or the CPUs are contended', () => {
    const quiet: MachineTimingNoise = {
      timerLateMsP50: 1,
      timerLateMsP99: 2,
      timerLateMsMax: 3,
      timerLateShare: 0.01,
      syncMsP50: 1,
      syncShare: 0.01,
      stolen: 0,
      busy: 0.3,
    };
    expect(getMachineNoiseWarning([quiet, quiet])).toBeUndefined();
    expect(getMachineNoiseWarning([{ ...quiet, timerLateShare: 0.08 }])).toContain('timers fired 8% late');
    expect(getMachineNoiseWarning([{ ...quiet, syncShare: 0.3 }])).toContain(
      'an fsync took 30% of an election timeout',
    );
    expect(getMachineNoiseWarning([{ ...quiet, stolen: 0.2, busy: 0.97 }])).toContain(
      'the hypervisor stole 20% of the CPU time, the CPUs were 97% busy',
    );
  });
});
