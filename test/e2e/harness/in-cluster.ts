/**
 * Lets tests share one live cluster, which is healed between them. Starting five nodes takes longer than
 * testing most faults.
 */
import { FaultWindow } from './fault-window.ts';
import { inSharedWindow } from './shared-window.ts';

/** Returns the shared window, with a healthy cluster and the given number of writing clients. */
type GetHealthyCluster = (clients?: 0 | 8) => Promise<FaultWindow>;

/**
 * Runs the tests that `body` declares on a shared cluster. After a failure, the next test gets a new window
 * and cluster.
 */
export function inCluster(title: string, body: (whole: GetHealthyCluster) => void): void {
  inSharedWindow('desktop', title, (share) =>
    body(async (clients = 0) => {
      const { window, isNew } = await share();
      const shown = new FaultWindow(window);
      if (isNew) await shown.start(clients);
      else {
        await shown.heal();
        await (clients === 0 ? shown.load(0) : shown.startLightWorkload(clients));
      }
      return shown;
    }),
  );
}
