import { setFlagsFromString } from 'node:v8';

const SAMPLE_INTERVAL_MS = 100;
/** A process counts as busy if it handles this many operations in one sampling interval (300 per second). */
const BUSY_OPERATIONS = 30;
/**
 * The number of consecutive busy sampling intervals after which a process counts as being under load. One is
 * not enough, because a node that is merely catching up is also busy for one interval.
 */
const BUSY_SAMPLES = 2;

/**
 * Lowers V8's optimization thresholds. By default, V8 optimizes a function after a few thousand calls, which
 * takes half a minute with one client and slows every operation until then. V8 ignores flags that it no
 * longer supports.
 */
export function enableEarlyJitOptimization(): void {
  setFlagsFromString('--invocation-count-for-maglev=20');
  setFlagsFromString('--invocation-count-for-turbofan=150');
  setFlagsFromString('--minimum-invocations-after-ic-update=30');
}

/**
 * Calls `act` once, as soon as the operation rate becomes high. This is used to enable early JIT optimization
 * only under load, because in an idle cluster the optimization would take a third of all CPU time with no
 * benefit.
 *
 * @param operations Returns the number of operations that this process has handled so far.
 */
export function runOnceOnHighOperationRate(operations: () => number, act: () => void): void {
  let before = operations();
  let busySamples = 0;
  const sampler = setInterval(() => {
    const now = operations();
    busySamples = now - before >= BUSY_OPERATIONS ? busySamples + 1 : 0;
    before = now;
    if (busySamples < BUSY_SAMPLES) return;
    clearInterval(sampler);
    act();
  }, SAMPLE_INTERVAL_MS).unref();
}
