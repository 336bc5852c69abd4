import { onTestFinished } from 'vitest';
import { ClusterPorts } from '../../../src-main/cluster/ports.ts';

let claimed: Promise<ClusterPorts> | undefined;

/**
 * Returns a port from a block reserved for the current test, as for a cluster. A port that the OS assigned
 * and that was then released could be reassigned before the test listens on it.
 */
export async function freePort(): Promise<number> {
  if (claimed === undefined) {
    const block = (claimed = ClusterPorts.claim());
    onTestFinished(async () => {
      claimed = undefined;
      (await block).release();
    });
  }
  return (await claimed).next([]);
}
