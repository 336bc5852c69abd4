/** A node catches up over a link on which one snapshot takes several snapshot intervals. */
import { describe, expect, it } from 'vitest';
import type { ProtocolId } from '../../../src-main/consensus/protocols.ts';
import { resolveClusterSetup } from '../../../src-main/scenarios/cluster-setup.ts';
import { parseScenario } from '../../../src-main/scenarios/scenario.ts';
import { VirtualTimeScenarioRun } from '../../../src-main/scenarios/virtual-run.ts';
import type { TraceEvent } from '../../../src-main/trace/model/events.ts';

type SnapshotEvent = Extract<TraceEvent, { kind: 'snapshot' }>;

/** Returns the snapshot events since n3 restarted behind the slow link, and whether it caught up. */
async function catchUp(
  protocol: ProtocolId,
  keepEntries: number,
): Promise<{ events: SnapshotEvent[]; failure: string | null }> {
  const scenario = parseScenario(
    'slow-snapshot.yaml',
    `format: quorum-lab/scenario
version: 1
title: A slow snapshot
cluster:
  nodes: 3
  protocol: ${protocol}
  profile: raft-paper
  options: { snapshotEveryEntries: 4, snapshotKeepEntries: 2, snapshotChunkBytes: 1000 }
workload: { clients: 1, perSecond: 20, keys: 1000, valueBytes: 200 }
steps:
  - kill: n3
  - wait: { operations: 100 }
  - options: { snapshotKeepEntries: ${keepEntries} }
  - rate: { on: to n3, bytesPerSecond: 25000 }
  - restart: n3
  - wait: snapshot installed on n3
    within: 4s
  - wait: n3 is caught up
    within: 4s
  - end: run`,
  );
  const events: SnapshotEvent[] = [];
  const { options } = resolveClusterSetup(scenario);
  const run = new VirtualTimeScenarioRun(
    { scenario, options, protocol, nodes: ['n1', 'n2', 'n3'], seed: 1 },
    (event) => {
      if (event.kind === 'node-started') events.length = 0;
      if (event.kind === 'snapshot') events.push(event);
    },
  );
  return { events, failure: (await run.perform()).performed.failure };
}

describe.each(['raft', 'paxos', 'basic-paxos'] as const)('a snapshot transfer in %s', (protocol) => {
  it('finishes although the sender saves newer snapshots', async () => {
    const { events, failure } = await catchUp(protocol, 1_000);
    expect(failure).toBeNull();
    const at = events.findIndex(({ stage }) => stage === 'installed');
    const { index, peer } = events[at] as SnapshotEvent;
    const newer = events
      .slice(0, at)
      .filter((one) => one.stage === 'saved' && one.source === peer && one.index > index);
    // A disk keeps its latest two snapshots anyway.
    expect(newer.length).toBeGreaterThan(2);
  });

  it('starts again if the log no longer continues from its snapshot', async () => {
    const { events } = await catchUp(protocol, 2);
    expect(events.filter(({ stage }) => stage === 'sending').length).toBeGreaterThan(2);
    expect(events.filter(({ stage }) => stage === 'installed')).toEqual([]);
  });
});
