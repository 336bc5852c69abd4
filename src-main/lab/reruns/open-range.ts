/** Opens another range of a run with many Raft groups, as a run of its own. */
import { isDeepStrictEqual } from 'node:util';
import type { RunId } from '../../api/contract.ts';
import { parseProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import type { ChildProcessReaper } from '../../processes/reaper.ts';
import { readReplaySource, selectGroupInChildProcess } from '../../scenarios/forking/fork-by-replay.ts';
import type { ScenarioResult } from '../../scenarios/evaluate-scenario.ts';
import { createRunHeader } from '../../scenarios/header.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { withRunFolder } from '../runs/run-folder.ts';
import type { RunManager } from '../runs/runs.ts';
import { saveScenarioVerdict } from '../runs/scenario-verdict.ts';

/**
 * Returns the run that holds a range. Unless that run is already saved, the original is simulated again.
 * Rejects with a user-facing message, and then leaves no files behind.
 */
export async function openRange(
  runs: RunManager,
  reaper: ChildProcessReaper,
  { runId, group }: { readonly runId: RunId; readonly group: number },
  task: { readonly signal: AbortSignal; readonly onProgress: (share: number) => void },
): Promise<RunId> {
  const info = await runs.query(runId, 'info', {});
  if (group >= (info.groups?.count ?? 0)) throw new Error(`“${info.title}” has no range ${group}.`);
  const saved = await findSavedRange(runs, info, group);
  if (saved !== undefined) return saved;
  const replay = readReplaySource(info);
  if (replay?.kind !== 'scenario')
    throw new Error('The trace does not contain its scenario, so the run cannot be simulated again.');
  runs.live.assertMayStart('simulation');
  const header: RunHeader = {
    ...createRunHeader({
      title: `${info.title.replace(/, range \d+$/, '').slice(0, 100)}, range ${group}`,
      protocol: parseProtocolId(info.protocol),
      profile: info.profile,
      options: info.options as ProtocolOptions,
      nodes: replay.scenario.cluster.nodes,
      seed: info.seed,
    }),
    scenario: info.scenario,
    // The ranges of one run share its start time, by which `findSavedRange` finds them.
    startedAt: info.startedAt,
  };
  const request = {
    traceFile: runs.saved.fileOf(runId),
    group,
    header,
    ...(replay.forMs === undefined ? {} : { forMs: replay.forMs }),
  };
  const result = await withRunFolder<ScenarioResult>(
    (id) => runs.saved.folderOf(id),
    (place) => selectGroupInChildProcess({ ...request, file: place(header) }, reaper, task),
  );
  saveScenarioVerdict(runs.saved.folderOf(header.runId), result);
  runs.changed();
  return header.runId;
}

async function findSavedRange(runs: RunManager, info: TraceInfo, group: number): Promise<RunId | undefined> {
  const wanted = { ...(await runs.query(info.runId, 'groups', {})), selected: group };
  for (const { runId, startedAt, groups } of (await runs.list()).runs) {
    if (startedAt !== info.startedAt || groups?.selected !== group) continue;
    // A redacted copy has the same start time, but other keys.
    if (isDeepStrictEqual(await runs.query(runId, 'groups', {}).catch(() => null), wanted)) return runId;
  }
  return undefined;
}
