/** Injects each connection fault from the window, by mouse or keyboard, and checks its effect. */
import { expect, it } from 'vitest';
import { itInCampaign } from '../../support/full-size.ts';
import type { FaultWindow } from '../harness/fault-window.ts';
import { inCluster } from '../harness/in-cluster.ts';

/** Returns the reasons that a node recorded for its links going down. */
async function linkReasons(window: FaultWindow, node: string, fromNs: number): Promise<string[]> {
  const { events } = await window.query('events', {
    fromNs,
    toNs: await window.now(),
    limit: 1_000,
    filter: { kinds: ['link'], sources: [node] },
  });
  return events.flatMap(({ event }) =>
    event.kind === 'link' && event.state === 'down' ? [event.reason] : [],
  );
}

inCluster('connection faults', (whole) => {
  // Runs only in the full test campaign, because `test/cluster/faults/faults.slow.test.ts` covers these effects and
  // the next test covers the fault forms in the UI.
  itInCampaign('cause rejected frames, lost connections and messages that never arrive', async () => {
    const window = await whole(8);
    /** A fault can trigger an election, so look up the current leader before each one. */
    const begin = async () => {
      await window.heal();
      const leader = await window.leader();
      const [follower = ''] = await window.followers(leader);
      return { leader, follower, fromNs: await window.now() };
    };
    const messages = async (from: string, to: string, fromNs: number) => {
      const { rows } = await window.query('messages', {
        fromNs,
        toNs: await window.now(),
        limit: 4_000,
        heartbeats: true,
        filter: { nodes: [from] },
      });
      return rows.filter((row) => row.from === from && row.to === to && row.sentNs > fromNs);
    };

    const corrupted = await begin();
    await window.onLinks([`${corrupted.leader}>${corrupted.follower}`], 'corrupt', {
      'fraction of messages': '20',
    });
    await window.until('a frame is rejected because of its checksum', async () => {
      const reasons = await linkReasons(window, corrupted.follower, corrupted.fromNs);
      return reasons.some((reason) => reason.includes('bad checksum')) || undefined;
    });

    const broken = await begin();
    await window.byKey('reset', 'Alt+t', [`${broken.leader}>${broken.follower}`], { every: '400' });
    await window.until('the connection is reset more than once', async () => {
      const reasons = await linkReasons(window, broken.follower, broken.fromNs);
      return reasons.filter((reason) => reason.includes('reset (f')).length > 1 || undefined;
    });

    const sliced = await begin();
    await window.onLinks([`${sliced.leader}>${sliced.follower}`], 'slice', {
      'slices of': '40',
      'gaps of': '40',
    });
    await window.until('a frame is delayed by the gaps between its slices', async () => {
      const rows = await messages(sliced.leader, sliced.follower, sliced.fromNs);
      return (
        rows.some(({ sentNs, arrivedNs }) => arrivedNs !== null && arrivedNs - sentNs > 100e6) || undefined
      );
    });

    const forgotten = await begin();
    await window.byKey('half-open', 'Alt+e', [`${forgotten.follower}>${forgotten.leader}`]);
    await window.until('messages are sent into a half-open connection', async () => {
      const rows = await messages(forgotten.follower, forgotten.leader, forgotten.fromNs);
      const heard = rows.filter(({ arrivedNs }) => arrivedNs !== null).map(({ sentNs }) => sentNs);
      // The most recent messages may still be in flight.
      const [lastHeardNs, secondAgoNs] = [Math.max(0, ...heard), (await window.now()) - 1e9];
      const unheard = rows.filter(({ sentNs }) => sentNs > lastHeardNs && sentNs < secondAgoNs);
      return unheard.length >= 5 || undefined;
    });
    await window.heal();
  });

  it('slow-close delays the time at which the peer notices a closed connection', async () => {
    const window = await whole();
    const leader = await window.leader();
    const [a = ''] = await window.followers(leader);
    const fromNs = await window.now();
    await window.byKey('slow-close', 'Alt+w', [`${a}>${leader}`], { delay: '2000' });
    await window.onNode(a, 'kill');
    const noticed = await window.until('the leader notices that the connection is closed', async () => {
      const { events } = await window.query('events', {
        fromNs,
        toNs: await window.now(),
        limit: 2_000,
        filter: { kinds: ['link', 'process-exited'] },
      });
      const died = events.find(({ event }) => event.kind === 'process-exited' && event.node === a);
      const down = events.find(
        ({ event }) =>
          died &&
          event.kind === 'link' &&
          event.state === 'down' &&
          event.source === leader &&
          event.peer === a &&
          event.reason.startsWith('inbound') &&
          event.atNs >= died.event.atNs,
      );
      return died && down && (down.event.atNs - died.event.atNs) / 1e6;
    });
    expect(noticed).toBeGreaterThan(1_500);
    await window.heal();
  });
});
