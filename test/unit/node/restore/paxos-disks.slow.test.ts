import { describe, expect, it } from 'vitest';
import type { StorageRow } from '../../../../src-main/consensus/replica.ts';
import { createInheritedEntryEvents } from '../../../../src-main/node/restore/inherited.ts';
import type { ReconstructedNode } from '../../../../src-main/node/restore/reconstructed-node.ts';
import { PaxosClusterDiskReconstructor } from '../../../../src-main/node/restore/paxos-disks.ts';
import type { RestoredNode } from '../../../../src-main/node/restore/restore-messages.ts';
import { toJournalListener } from '../../../../src-main/simulation/engine/journal.ts';
import { Simulation } from '../../../../src-main/simulation/engine/simulation.ts';
import {
  createInitialClusterState,
  reduceClusterState,
} from '../../../../src-main/trace/model/state/reducer.ts';
import { listMixedSchedules, listStorms } from '../../simulation/sample-schedules.ts';

const MOMENTS = 20;

interface Moment {
  readonly disks: PaxosClusterDiskReconstructor;
  /**
   * The running nodes, each with the disk reconstructed from the trace and the actual rows on its simulated
   * disk.
   */
  readonly nodes: readonly { readonly restored: ReconstructedNode; readonly real: readonly StorageRow[] }[];
}

type Kind = 'paxos' | 'basic-paxos';

function disksOf(protocol: Kind, written = new Map<string, RestoredNode>()): PaxosClusterDiskReconstructor {
  return new PaxosClusterDiskReconstructor(written, protocol === 'basic-paxos');
}

/** Yields the state at evenly spaced times in random simulated runs with faults. */
function* moments(protocol: Kind): Generator<Moment> {
  for (const schedule of [...listMixedSchedules(40, { protocol }), ...listStorms(20, { protocol })]) {
    const disks = disksOf(protocol);
    const state = createInitialClusterState([]);
    const faultsEndNs = schedule.stable?.atNs ?? schedule.untilNs;
    const recorded = toJournalListener((event) => {
      disks.feed(event);
      reduceClusterState(state, event);
    });
    const simulation = new Simulation(schedule, recorded, (_node, error) => {
      throw error instanceof Error ? error : new Error(String(error));
    });
    simulation.start();
    for (let moment = 1; moment <= MOMENTS; moment++) {
      while (simulation.timeline.next((faultsEndNs * moment) / MOMENTS));
      const nodes = state.nodes.flatMap((node) =>
        node.status === 'running' && node.configuration !== null
          ? [
              {
                restored: disks.of(node, node.configuration.configuration),
                real: simulation.nodes.get(node.id)?.contents.rows ?? [],
              },
            ]
          : [],
      );
      yield { disks, nodes };
    }
  }
}

function inOrder(rows: readonly StorageRow[]): StorageRow[] {
  return [...rows].sort((left, right) => left.space.localeCompare(right.space) || left.key - right.key);
}

function hasHole({ facts }: ReconstructedNode): boolean {
  const runs = facts.acceptor?.runs ?? [];
  return runs.some(({ first }, at) => at > 0 && first > (runs[at - 1]?.last ?? 0) + 1);
}

describe.each(['paxos', 'basic-paxos'] as const)('%s disks reconstructed from a trace', (protocol) => {
  it('match the disks of the simulated nodes row by row', () => {
    const seen = { compacted: 0, unchosen: 0, ...(protocol === 'paxos' ? { holes: 0 } : { promises: 0 }) };
    for (const { nodes } of moments(protocol)) {
      for (const { restored, real } of nodes) {
        expect(inOrder(restored.rows())).toEqual(inOrder(real));
        seen.compacted += Number(restored.facts.compacted > 0);
        if ('holes' in seen) seen.holes += Number(hasHole(restored));
        else seen.promises += restored.facts.acceptor?.promises?.length ?? 0;
        seen.unchosen += Number(restored.open.length > 0);
      }
    }
    for (const count of Object.values(seen)) expect(count).toBeGreaterThan(0);
  });

  it('are recorded by a forked run so that it can be forked again', () => {
    for (const { disks, nodes } of moments(protocol)) {
      const all = nodes.map(({ restored }) => restored);
      const committed = Math.max(0, ...all.map(({ log }) => log.length));
      const events = createInheritedEntryEvents(all, disks.committedTo({ index: committed }));
      const again = disksOf(protocol, new Map(all.map(({ facts }) => [facts.id, facts])));
      for (const [at, payload] of events.entries())
        again.feed({ ...payload, source: 'lab', incarnation: 1, seq: at + 1, atNs: 0, step: 0 });
      for (const { facts, rows } of all) expect(again.asWritten(facts).rows()).toEqual(rows());
    }
  });
});
