/** Measures machine noise during a run on real processes: timer lateness, fsync time and CPU contention. */
import { readFileSync } from 'node:fs';
import { sortAscending, quantile, median } from '../../runtime/quantile.ts';
import { formatPercent } from '../../text/amounts.ts';
import type { EventKind, TraceEvent } from '../../trace/model/events.ts';

export interface MachineTimingNoise {
  /** How late the nodes' timers fired. Null if none fired. */
  readonly timerLateMsP50: number | null;
  readonly timerLateMsP99: number | null;
  readonly timerLateMsMax: number | null;
  /** The median timer delay, as a fraction of the duration that the timer was set for. */
  readonly timerLateShare: number | null;
  /** The median fsync time. Null if there were no fsyncs. */
  readonly syncMsP50: number | null;
  /** The median fsync time as a fraction of the median election timeout. Null if either is unknown. */
  readonly syncShare: number | null;
  /** The fraction of CPU time stolen by the hypervisor. Null if the system does not report it. */
  readonly stolen: number | null;
  /** The fraction of CPU time in use by any process. Null if the system does not report it. */
  readonly busy: number | null;
  /** The number of attempts that were discarded because the machine slept. Absent if there were none. */
  readonly repeatsAfterSleep?: number;
}

export const NOISE_EVENT_KINDS: readonly EventKind[] = ['timer-armed', 'timer-fired', 'persist-completed'];

export class MachineNoiseMeter {
  readonly #lateMs: number[] = [];
  readonly #lateShares: number[] = [];
  readonly #syncMs: number[] = [];
  readonly #timeoutsMs: number[] = [];
  /** The duration of each node's current timer. */
  readonly #armedMs = new Map<string, number>();
  readonly #begun = readCpuTimes();
  #ended: CpuTimes | undefined;

  /** Ends the measurement of CPU time, so that checking the trial afterwards does not count as noise. */
  stop(): void {
    this.#ended = readCpuTimes();
  }

  feed(event: TraceEvent): void {
    if (event.kind === 'timer-armed') this.#armedMs.set(event.source, event.timeoutMs);
    if (event.kind === 'timer-armed' && event.timer === 'election') this.#timeoutsMs.push(event.timeoutMs);
    // The duration of an inferred fsync is unknown.
    if (event.kind === 'persist-completed' && event.via !== 'derived') this.#syncMs.push(event.tookNs / 1e6);
    if (event.kind !== 'timer-fired') return;
    const lateMs = event.lateNs / 1e6;
    this.#lateMs.push(lateMs);
    this.#lateShares.push(lateMs / (this.#armedMs.get(event.source) ?? Infinity));
  }

  read(): MachineTimingNoise {
    const late = sortAscending(this.#lateMs);
    const at = (share: number): number | null => (late.length === 0 ? null : quantile(late, share));
    const share = late.length === 0 ? null : quantile(sortAscending(this.#lateShares), 0.5);
    const [sync, timeout] = [median(this.#syncMs), median(this.#timeoutsMs)];
    const used = sharesSince(this.#begun, this.#ended ?? readCpuTimes());
    return {
      timerLateMsP50: at(0.5),
      timerLateMsP99: at(0.99),
      timerLateMsMax: at(1),
      syncMsP50: sync,
      syncShare: sync === null || timeout === null ? null : sync / timeout,
      timerLateShare: share,
      ...used,
    };
  }
}

interface CpuTimes {
  readonly all: number;
  readonly idle: number;
  readonly stolen: number;
}

/** Returns CPU ticks since boot, or undefined if there is no `/proc/stat`. */
function readCpuTimes(): CpuTimes | undefined {
  try {
    const [, ...fields] = /^cpu +(.*)$/m.exec(readFileSync('/proc/stat', 'latin1'))?.[0].split(/ +/) ?? [];
    // The fields are user, nice, system, idle, iowait, irq, softirq and steal. Guest time is included in
    // user.
    const [user = 0, nice = 0, system = 0, idle = 0, waiting = 0, irq = 0, softIrq = 0, stolen = 0] =
      fields.map(Number);
    const all = user + nice + system + idle + waiting + irq + softIrq + stolen;
    return { all, idle: idle + waiting, stolen };
  } catch {
    return undefined;
  }
}

function sharesSince(
  before: CpuTimes | undefined,
  now: CpuTimes | undefined,
): Pick<MachineTimingNoise, 'stolen' | 'busy'> {
  const all = (now?.all ?? 0) - (before?.all ?? 0);
  if (before === undefined || now === undefined || all <= 0) return { stolen: null, busy: null };
  return { stolen: (now.stolen - before.stolen) / all, busy: 1 - (now.idle - before.idle) / all };
}

/** The thresholds above which noise makes the results unreliable. */
const MAX = { late: 0.05, sync: 0.05, stolen: 0.05, busy: 0.9 } as const;

/** The median noise over several trials, with a warning if it makes the results unreliable. */
export interface NoiseSummary extends MachineTimingNoise {
  readonly warning: string | null;
}

/**
 * Summarizes the machine noise (late timers, slow fsyncs, CPU contention) during the trials. Returns null for
 * simulated trials.
 */
export function summarizeNoise(
  trials: readonly { readonly noise: MachineTimingNoise | null }[],
): NoiseSummary | null {
  const noise = trials.flatMap((trial) => trial.noise ?? []);
  if (noise.length === 0) return null;
  const middle = (of: (one: MachineTimingNoise) => number | null): number | null =>
    median(noise.flatMap((one) => of(one) ?? []));
  const repeatsAfterSleep = noise.reduce((sum, one) => sum + (one.repeatsAfterSleep ?? 0), 0);
  return {
    timerLateMsP50: middle((one) => one.timerLateMsP50),
    timerLateMsP99: middle((one) => one.timerLateMsP99),
    timerLateMsMax: middle((one) => one.timerLateMsMax),
    timerLateShare: middle((one) => one.timerLateShare),
    syncMsP50: middle((one) => one.syncMsP50),
    syncShare: middle((one) => one.syncShare),
    stolen: middle((one) => one.stolen),
    busy: middle((one) => one.busy),
    ...(repeatsAfterSleep > 0 && { repeatsAfterSleep }),
    warning: getMachineNoiseWarning(noise) ?? null,
  };
}

/** Returns a warning if the noise makes the results unreliable, and undefined otherwise. */
export function getMachineNoiseWarning(noise: readonly MachineTimingNoise[]): string | undefined {
  const middle = (of: (one: MachineTimingNoise) => number | null): number =>
    quantile(sortAscending(noise.flatMap((one) => of(one) ?? [])), 0.5);
  const late = middle((one) => one.timerLateShare);
  const sync = middle((one) => one.syncShare);
  const stolen = middle((one) => one.stolen);
  const busy = middle((one) => one.busy);
  const reasons = [
    ...(late > MAX.late ? [`timers fired ${formatPercent(late, 0)} late`] : []),
    ...(sync > MAX.sync ? [`an fsync took ${formatPercent(sync, 0)} of an election timeout`] : []),
    ...(stolen > MAX.stolen ? [`the hypervisor stole ${formatPercent(stolen, 0)} of the CPU time`] : []),
    ...(busy > MAX.busy ? [`the CPUs were ${formatPercent(busy, 0)} busy`] : []),
  ];
  return reasons.length === 0
    ? undefined
    : `machine noise makes these results unreliable: ${reasons.join(', ')}`;
}
