/** The monotonic clock without the time that the machine slept during runs. All processes of a run share it. */
import { createScratchFolder, type ScratchFolder } from '../scratch.ts';
import { machineClocks } from './machine-clocks.ts';
import { HEARTBEAT_VALID_MS, SleepLog } from './sleep-log.ts';

const VARIABLE = 'QUORUM_LAB_AWAKE_CLOCK';
/** A process that does not read the clock writes its heartbeat this often. */
const IDLE_HEARTBEAT_MS = 250;

type SleepListener = (sleptMs: number) => void;

/** What a child process needs to share its parent's clock. */
interface ClockAddress {
  readonly folder: string | undefined;
  readonly slot: number;
  readonly skippedMs: number;
}

const listeners = new Set<SleepListener>();
let scratch: ScratchFolder | undefined;
let log: SleepLog | undefined;
let timer: NodeJS.Timeout | undefined;
let lastSlot = 0;
let reportedGaps = 0;
let skippedMs = 0;
let skippedNs = 0n;
let validUntilNs = 0n;
/** The monotonic time at which `performance.now()` was 0. */
let processStartMs = 0;
/** The part of `skippedMs` from before this process joined the clock. */
let inheritedMs = 0;

/** Replaces `process.hrtime.bigint()`. */
export function readAwakeNs(): bigint {
  const nowNs = process.hrtime.bigint();
  if (log === undefined || nowNs < validUntilNs) return nowNs - skippedNs;
  let beatNs = nowNs;
  try {
    beatNs = BigInt(Math.floor(log.beat() * 1e6));
  } catch {
    // A failed write must not stop a node. The next heartbeat tries again.
  }
  setSkipped(log.gaps.at(-1)?.skippedMs ?? skippedMs);
  validUntilNs = beatNs + BigInt(HEARTBEAT_VALID_MS * 1e6);
  // The caller may be recording an event, so the listeners cannot record theirs yet.
  if (log.gaps.length > reportedGaps) queueMicrotask(reportSleeps);
  return beatNs - skippedNs;
}

/** Replaces `performance.now()`. It is never negative, which the nodes rely on. */
export function readAwakeMs(): number {
  if (log === undefined) return performance.now() - skippedMs + inheritedMs;
  return Number(readAwakeNs()) / 1e6 - processStartMs + inheritedMs;
}

/** True while the clock leaves out sleep. */
export function isWatchingForSleep(): boolean {
  return log !== undefined;
}

/**
 * Makes the clock leave out sleep until the returned function is called. Only a process that runs a cluster may
 * call it, because without children a blocked event loop looks like a sleep.
 */
export function watchForSleep(listener: SleepListener): () => void {
  if (listeners.size === 0) {
    try {
      scratch = createScratchFolder('clock');
      SleepLog.create(scratch.folder, machineClocks, skippedMs);
      openLog(scratch.folder, (lastSlot = 0));
    } catch {
      // A cluster can run without a temporary folder. Sleep then counts as run time.
      closeLog();
    }
  }
  listeners.add(listener);
  return () => {
    if (listeners.delete(listener) && listeners.size === 0) closeLog();
  };
}

/** Returns the environment with which one child process can call {@link joinAwakeClock}. */
export function shareAwakeClock(): NodeJS.ProcessEnv {
  const address: ClockAddress = { folder: scratch?.folder, slot: ++lastSlot, skippedMs };
  return { [VARIABLE]: JSON.stringify(address) };
}

/** Adopts the clock of the parent process, if the parent has shared it. */
export function joinAwakeClock(): void {
  const text = process.env[VARIABLE];
  if (text === undefined) return;
  Reflect.deleteProperty(process.env, VARIABLE);
  const address = JSON.parse(text) as ClockAddress;
  setSkipped(address.skippedMs);
  try {
    if (address.folder !== undefined) openLog(address.folder, address.slot);
  } catch {
    // The run ended while this process was starting.
  }
  inheritedMs = skippedMs;
}

function setSkipped(ms: number): void {
  skippedMs = ms;
  skippedNs = BigInt(ms) * 1_000_000n;
}

function openLog(folder: string, slot: number): void {
  log = new SleepLog(folder, slot, machineClocks);
  processStartMs = machineClocks.monotonicMs() - performance.now();
  reportedGaps = 0;
  validUntilNs = 0n;
  timer = setInterval(readAwakeNs, IDLE_HEARTBEAT_MS).unref();
  readAwakeNs();
}

function closeLog(): void {
  clearInterval(timer);
  log?.close();
  log = undefined;
  try {
    scratch?.remove();
  } catch {
    // On Windows, a child may still have the files open. A later process removes the folder.
  }
  scratch = undefined;
}

function reportSleeps(): void {
  const gaps = log?.gaps.slice(reportedGaps) ?? [];
  reportedGaps += gaps.length;
  for (const { sleptMs } of gaps) if (sleptMs > 0) for (const listener of listeners) listener(sleptMs);
}
