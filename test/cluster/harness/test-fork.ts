/** Test helpers that fork a real cluster from a point in another run. */
import path from 'node:path';
import { Cluster } from '../../../src-main/cluster/cluster.ts';
import { TraceReaderProcess } from '../../../src-main/trace-tasks/reader-process.ts';
import { ChildProcessReaper } from '../../../src-main/processes/reaper.ts';
import { findLeader, AwaitableClusterState } from '../../../src-main/control/live-state.ts';
import type { RestoredClusterState } from '../../../src-main/node/restore/restore-messages.ts';
import { prepareFork } from '../../../src-main/scenarios/forking/fork-by-restore.ts';
import type { ForkPoint } from '../../../src-main/scenarios/forking/fork-point.ts';
import { readForkPoint } from '../../../src-main/scenarios/forking/read-fork-traces.ts';
import type { NodeState } from '../../../src-main/trace/model/state/state.ts';

export const reaper = new ChildProcessReaper();

export async function withReader<T>(
  file: string,
  ask: (reader: TraceReaderProcess) => Promise<T>,
): Promise<T> {
  const reader = await TraceReaderProcess.open(file, reaper);
  try {
    return await ask(reader);
  } finally {
    await reader.close();
  }
}

export const forkPointAt = (file: string, atNs: number): Promise<ForkPoint> =>
  readForkPoint(file, atNs, reaper);

interface Forked {
  cluster: Cluster;
  live: AwaitableClusterState;
  traceFile: string;
  nodes: string;
  restoration: RestoredClusterState;
  node(id: string, is: (state: NodeState) => boolean): Promise<NodeState>;
  leader(): Promise<string>;
}

/**
 * Starts a fork of a run.
 * @param own The folder for the new run.
 */
export async function fork(moment: ForkPoint, own: string): Promise<Forked> {
  const prepared = await prepareFork(moment, {}, () => own, reaper);
  const live = new AwaitableClusterState();
  const file = path.join(own, 'run.qlab');
  const cluster = await Cluster.start(
    { ...prepared, folder: own, traceFile: file, operationTimeoutMs: 2_000 },
    { snapshot: (snapshot) => live.take(snapshot) },
  );
  cluster.watch(30);
  const until = async <T>(what: string, look: Parameters<typeof live.until<T>>[0]): Promise<T> => {
    const found = await live.until(look, 30_000);
    if (found === undefined) throw new Error(`Timed out waiting for ${what}`);
    return found;
  };
  return {
    cluster,
    live,
    traceFile: file,
    nodes: path.join(own, 'nodes'),
    restoration: prepared.fork.restoration,
    node: (id, is) =>
      until(`the expected state of ${id}`, ({ state }) =>
        state.nodes.find((node) => node.id === id && is(node)),
      ),
    leader: () => until('a leader', findLeader),
  };
}
