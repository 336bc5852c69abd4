/** What the planted bug `stale-read` shows. */
import { expect } from 'vitest';
import { findLeader } from '../../src-main/control/live-state.ts';
import { linksBetween } from '../../src-main/trace/model/faults/links.ts';
import type { TestCluster } from './a-cluster.ts';

const WAIT_MS_MAX = 60_000;
const NODES = ['n1', 'n2', 'n3'];

/** The old leader is cut off, another one takes a write, and whoever asks the old one is told what was true before. */
export async function readStale(running: TestCluster): Promise<void> {
  const { cluster } = running;
  await running.write('colour', 'red');
  const old = await cutOffLeader(running);
  await running.write('colour', 'blue');
  const read = { call: 'get', key: 'colour', read: 'read-index' } as const;
  // A client that hears nothing for half a second asks another node, and on a busy machine that happens.
  const answer = () =>
    cluster.call(read, cluster.recordOperator({ kind: 'get', key: 'colour' }, 'test'), old);
  await expect.poll(answer, { timeout: WAIT_MS_MAX }).toMatchObject({ outcome: 'ok', value: 'red' });
}

/**
 * Resolves with a leader that is cut off and knows of no other, once the others have one. On a busy machine somebody may have been elected
 * just before the links were cut: whoever is cut off is then no leader any more, and another one is taken.
 */
async function cutOffLeader({ cluster, live, leader }: TestCluster): Promise<string> {
  for (;;) {
    const old = await leader();
    const others = NODES.filter((node) => node !== old);
    const links = [...linksBetween([old], others), ...linksBetween(others, [old])];
    const fault = { type: 'partition', links } as const;
    await cluster.inject(fault, cluster.recordOperator({ kind: 'inject', fault }, 'test'));
    const next = await live.until((seen) => {
      const found = findLeader(seen);
      return found === old ? undefined : found;
    }, WAIT_MS_MAX);
    expect(others).toContain(next);
    if (live.node(old)?.role === 'leader') return old;
    await cluster.heal(cluster.recordOperator({ kind: 'heal' }, 'test'));
  }
}
