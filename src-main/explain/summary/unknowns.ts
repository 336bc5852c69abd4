/** Lists what a trace cannot tell about its run, and why. */
import type { RunVerdict } from '../../checks/model/run-verdict.ts';
import { readImportSummary } from '../../formats/model/import-summary.ts';
import {
  describeMissingCoverage,
  hasServerClocks,
  OUTDATED_ELECTIONS_NOTE,
} from '../../trace/model/coverage/coverage.ts';
import { getNamedSystem } from '../../trace/model/coverage/run-system.ts';
import { isInferredFault } from '../../trace/model/faults/inferred.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { FaultRow } from '../../trace/model/queries/rows.ts';
import { formatList, pluralize } from '../wording/format.ts';
import { describeUnobservedState } from '../wording/systems.ts';
import { getRuleName } from '../wording/verdicts.ts';

import { isInferredStall } from './fault-sentences.ts';

const NOTES_MAX = 20;

export function listUnknowns(
  info: TraceInfo,
  faults: readonly FaultRow[],
  verdict: RunVerdict | null,
): string[] {
  const { status, statusReason, gaps, forgotten, coverage } = info;
  const system = getNamedSystem(info);
  const unknown = (verdict?.rules ?? [])
    .filter((rule) => rule.verdict === 'unknown')
    .map(({ id }) => getRuleName(id));
  return [
    status === 'truncated' &&
      `The trace file is truncated${statusReason === null ? '' : `: ${statusReason}`}.`,
    status === 'recording' && 'The run is still being recorded.',
    info.hasOutdatedElections === true && OUTDATED_ELECTIONS_NOTE,
    gaps > 0 &&
      `The run has ${pluralize(gaps, 'gap')}. Verdicts and counts that depend on the missing events are uncertain.`,
    forgotten.length > 0 &&
      'Only some time ranges were kept in detail. Elections, faults and totals cover the whole run, but individual messages and operations do not.',
    faults.some((fault) => isInferredFault(fault) && fault.type === 'crash') &&
      'A crash is inferred from a log that stops with no shutdown message. It is dated from when another node lost its connection, so it may have happened earlier. The logs do not show why the process ended: a kill, a lack of memory and a power loss all look the same.',
    faults.some(isInferredStall) &&
      'A stall is inferred from a leader that logged nothing while it was replaced. It is dated from when another node noticed it, so it began earlier. The logs do not show why the node stalled.',
    ...(hasServerClocks(coverage) ? describeServerLogs(info) : []),
    system !== undefined && describeUnobservedState(system, coverage),
    ...describeMissingCoverage(coverage),
    ...readImportNotes(info).slice(0, NOTES_MAX),
    unknown.length > 0 && `These rules could not be decided from this run: ${unknown.join(', ')}.`,
  ].filter((sentence) => sentence !== false);
}

function describeServerLogs({ options, coverage }: TraceInfo): string[] {
  const files = readImportSummary(options)?.files ?? [];
  const local = files.filter(({ isLocalTime }) => isLocalTime).map(({ file }) => file);
  const sentences = [
    'The run ends with the last log line. The logs do not show what happened after it.',
    'Some trouble leaves no line in a log, such as a stalled follower or, in most systems, a sync of under a second.',
  ];
  if (coverage.times === 'none') return sentences;
  sentences.push(
    'Times come from the nodes’ own clocks. If a line gives only whole seconds, its milliseconds are estimated from the lines around it, so times and durations can be off by up to a second.',
  );
  if (local.length > 0 && local.length === files.length)
    sentences.push('The logs state no time zone, so the times marked UTC are the nodes’ local time.');
  else if (local.length > 0 && local.length <= NOTES_MAX)
    sentences.push(
      `${formatList(local)} ${local.length === 1 ? 'states' : 'state'} no time zone. Such times are read as UTC, and then aligned with the other logs.`,
    );
  return sentences;
}

/** Returns the notes in which an import said what was missing or corrected. A trace's options are untrusted. */
function readImportNotes({ options }: TraceInfo): string[] {
  const remarks = (options as { imported?: { remarks?: unknown } | null }).imported?.remarks;
  return Array.isArray(remarks) ? remarks.filter((remark) => typeof remark === 'string') : [];
}

/** True if an import made the bookmark from one of its notes, and the user has not edited it. */
export function isImportNote({ title, note }: { title: string; note: string }, info: TraceInfo): boolean {
  return readImportNotes(info).some((text) => text === `${title} ${note}`.trim() || text === note);
}
