/** Builds the summaries of saved runs for the list of runs. */
import type { RunId, RunSummary } from './contract.ts';
import type { TraceInfo } from '../trace/model/queries/queries.ts';
import { getNamedSystem } from '../trace/model/coverage/run-system.ts';
import { pickChangedRules } from '../trace/model/run-rules.ts';

export function summarizeRun(info: TraceInfo): RunSummary {
  const system = getNamedSystem(info);
  const { groups } = info;
  return {
    runId: info.runId,
    title: info.title,
    status: info.status,
    startedAt: info.startedAt,
    durationNs: info.durationNs,
    nodes: info.nodes.length,
    protocol: info.protocol,
    ...(system && { system }),
    ...pickChangedRules(info),
    profile: info.profile,
    events: info.events,
    messages: info.messages,
    elections: info.elections,
    fileBytes: info.fileBytes,
    error: info.statusReason,
    findings: info.findings,
    ...(groups && {
      groups: {
        count: groups.count,
        nodes: groups.nodes,
        selected: groups.selected,
        violated: groups.violated.length,
      },
    }),
    ...(info.forkedFrom === null ? {} : { forkedFrom: info.forkedFrom }),
  };
}

/** Returns a placeholder summary for a trace that cannot be opened. */
export function createUnreadableRunSummary(runId: RunId, error: string): RunSummary {
  return {
    runId,
    title: runId,
    status: 'refused',
    startedAt: '',
    durationNs: 0,
    nodes: 0,
    protocol: '',
    profile: '',
    events: 0,
    messages: 0,
    elections: 0,
    fileBytes: 0,
    error,
  };
}
