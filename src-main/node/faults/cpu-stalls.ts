import type { InjectedFault, FaultOf } from '../../trace/model/faults/fault.ts';
import { readAwakeMs } from '../../runtime/sleep/awake-clock.ts';

/** Implements the `cpu-stall` fault by periodically blocking the process's only thread in a busy loop. */
export class CpuStallInjector {
  #id: string | undefined;
  #timer: NodeJS.Timeout | undefined;

  set(faults: readonly InjectedFault[]): void {
    const acting = faults.find((one): one is { id: string; fault: FaultOf<'cpu-stall'> } => {
      return one.fault.type === 'cpu-stall';
    });
    if (acting?.id === this.#id) return;
    this.#id = acting?.id;
    clearInterval(this.#timer);
    if (acting === undefined) return;
    const { busyMs, everyMs } = acting.fault;
    this.#timer = setInterval(() => stall(busyMs), everyMs);
  }
}

function stall(ms: number): void {
  const end = readAwakeMs() + ms;
  while (readAwakeMs() < end);
}
