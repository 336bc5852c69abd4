import { setFlagsFromString } from 'node:v8';

const LOOK_MS = 100;
/** 300 a second. */
const BUSY_OPERATIONS = 30;
/** A node that only catches up is busy for one look. */
const BUSY_LOOKS = 2;

/**
 * V8 compiles a function well once it was called some thousand times. With one client that takes half a minute, in which every operation pays for
 * code that is not: so it is told to begin earlier. A V8 that knows one of these switches no more ignores it.
 */
export function compileSoon(): void {
  setFlagsFromString('--invocation-count-for-maglev=20');
  setFlagsFromString('--invocation-count-for-turbofan=150');
  setFlagsFromString('--minimum-invocations-after-ic-update=30');
}

/**
 * Calls `act` once, when operations come fast. In a calm cluster compiling early costs a third of all processor time, and never pays it back.
 * @param operations how many this process has dealt with so far
 */
export function whenBusy(operations: () => number, act: () => void): void {
  let before = operations();
  let busyLooks = 0;
  const looking = setInterval(() => {
    const now = operations();
    busyLooks = now - before >= BUSY_OPERATIONS ? busyLooks + 1 : 0;
    before = now;
    if (busyLooks < BUSY_LOOKS) return;
    clearInterval(looking);
    act();
  }, LOOK_MS).unref();
}
