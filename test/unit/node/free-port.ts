import { onTestFinished } from 'vitest';
import { ClusterPorts } from '../../../src-main/cluster/ports.ts';

let claimed: Promise<ClusterPorts> | undefined;

/**
 * A port of a block that the running test has for itself, as a cluster has. A port that the system chose and that was let go again may be given
 * out once more before the test listens on it.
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
