import { uptime } from 'node:os';
import type { MachineClocks } from './sleep-log.ts';

/** Two readings that are further apart are not compared, because the process was interrupted between them. */
const READING_MS_MAX = 100;

const monotonicMs = (): number => Number(process.hrtime.bigint()) / 1e6;

export const machineClocks: MachineClocks = {
  monotonicMs,
  wallMs: () => Date.now(),
  suspendedMs() {
    if (process.platform !== 'linux') return 0;
    // The uptime includes sleep. Unlike the wall clock, it does not move when the user or NTP sets the time.
    for (;;) {
      const beforeMs = monotonicMs();
      const uptimeMs = uptime() * 1000;
      if (monotonicMs() - beforeMs < READING_MS_MAX) return uptimeMs - beforeMs;
    }
  },
};
