/** Tests that break one live cluster after the other has mended it: five nodes take longer to start than most faults to show. */
import { FaultWindow } from './fault-window.ts';
import { inSharedWindow } from './shared-window.ts';

/** The window of the tests, with a whole cluster to which so many clients write. */
export type WholeCluster = (clients?: 0 | 8) => Promise<FaultWindow>;

/** `body` describes the behaviour with `it(…)`. Who comes after a test that failed gets a window and a cluster of its own. */
export function inCluster(title: string, body: (whole: WholeCluster) => void): void {
  inSharedWindow('desktop', title, (share) =>
    body(async (clients = 0) => {
      const { window, isNew } = await share();
      const shown = new FaultWindow(window);
      if (isNew) await shown.start(clients);
      else {
        await shown.heal();
        await (clients === 0 ? shown.load(0) : shown.writeCalmly(clients));
      }
      return shown;
    }),
  );
}
