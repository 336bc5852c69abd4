/** Names what differs in the setup of two runs: their settings, and the faults that only one of them had. */
import { isRecord } from '../../text/records.ts';
import { matchActions, type ActionsSince } from '../../trace/model/actions/match-actions.ts';
import { getOptionsAt } from '../../trace/model/actions/options-at.ts';
import type { RunFault } from '../../trace/model/actions/run-actions.ts';
import { getImportFormat } from '../../trace/model/coverage/imported.ts';
import { getResultsStartNs } from '../../trace/model/given-logs-start.ts';
import { getProtocolName, getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import {
  describeUnrepeated,
  formatFirstItems,
  formatTimedFault,
} from '../../trace/wording/describe-unrepeated.ts';
import { formatList } from '../wording/format.ts';
import type { ComparedRunResults } from './load-compared-run.ts';
import { listChangeableRules } from '../../consensus/changed-rules/catalog.ts';
import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';

type Run = Pick<ComparedRunResults, 'info' | 'actions' | 'forkNs'>;
type Side = Run & { readonly name: 'A' | 'B' };

const SWITCH_VERBS: ReadonlyMap<string, string> = new Map([
  ['false true', 'turns on'],
  ['true false', 'turns off'],
]);

export interface RunDifferences {
  /** What a fork did not repeat of its original. It precedes every result, because it can explain all of them. */
  readonly notRepeated: readonly string[];
  /** The sentences about the settings, and one for each run with faults of its own. */
  readonly differences: readonly string[];
}

export function describeDifferences(a: Run, b: Run): RunDifferences {
  const sides: [Side, Side] = [
    { ...a, name: 'A' },
    { ...b, name: 'B' },
  ];
  // A fork changes its original, whichever side it is on.
  const [base, changed] = isForkOf(a, b) ? [sides[1], sides[0]] : sides;
  const settings = describeChangedSettings(base, changed);
  // Logs show only some faults, and a trace that keeps only windows may have discarded them.
  if (sides.some(({ info }) => info.coverage.faults !== 'full' || info.forgotten.length > 0))
    return { notRepeated: [], differences: settings };
  const [before, after] = [getComparedActions(base), getComparedActions(changed)];
  const { onlyA, onlyB } = matchActions(before, after);
  const isFork = isForkOf(changed, base);
  return {
    notRepeated: isFork ? describeUnrepeated(before, after, getVocabulary(base.info.protocol)) : [],
    differences: [
      ...settings,
      ...describeOwnFaults(base, isFork ? onlyA.faults.filter(({ type }) => type === 'crash') : onlyA.faults),
      ...describeOwnFaults(changed, onlyB),
    ],
  };
}

function isForkOf(fork: Run, original: Run): boolean {
  return fork.forkNs !== undefined && fork.info.forkedFrom?.runId === original.info.runId;
}

/** The faults that build given logs are no part of the run. */
function getComparedActions({ info, actions, forkNs }: Run): ActionsSince {
  return { actions, sinceNs: forkNs ?? getResultsStartNs(info.givenLogs) - 1 };
}

function describeOwnFaults({ name }: Side, faults: readonly RunFault[]): string[] {
  return faults.length === 0 ? [] : [`Only ${name} had ${formatFirstItems(faults.map(formatTimedFault))}.`];
}

function describeChangedSettings(base: Side, changed: Side): string[] {
  if ([base, changed].some(({ info }) => getImportFormat(info.options) !== undefined)) return [];
  const [before, after] = [listSettings(base), listSettings(changed)];
  // An option that only one trace records is unknown in the other.
  const changes = [...before].flatMap(([name, from]) => {
    const to = after.get(name) ?? from;
    if (to === from) return [];
    const verb = SWITCH_VERBS.get(`${from} ${to}`);
    return verb ? { verb, what: name } : { verb: 'changes', what: `${name} from ${from} to ${to}` };
  });
  return [...Map.groupBy(changes, ({ verb }) => verb)].map(
    ([verb, alike]) => `${changed.name} ${verb} ${formatList(alike.map(({ what }) => what))}.`,
  );
}

/** Returns each setting as text, as it was at the fork point or else at the start. */
function listSettings(run: Run): Map<string, string> {
  const { info, actions, forkNs } = run;
  // A simulated fork applies its options one nanosecond after the fork point.
  const options = forkNs === undefined ? info.options : getOptionsAt(info, actions.commands, forkNs + 1);
  const { electionTimeoutMs, heartbeatMs } = options as {
    electionTimeoutMs?: unknown;
    heartbeatMs?: unknown;
  };
  return flatten({
    'the protocol': getProtocolName(info.protocol),
    ...listClusterSize(info, forkNs !== undefined),
    bug: 'none',
    // The timers explain most differences, so they precede the other options.
    ...(electionTimeoutMs !== undefined && { electionTimeoutMs }),
    ...(heartbeatMs !== undefined && { heartbeatMs }),
    ...options,
    rules: {
      ...Object.fromEntries(listChangeableRules(info.protocol).map((name) => [name, 'the standard rule'])),
      ...readChangedRules(options),
    },
    ...listLoad(run),
  });
}

/** A fork on real processes lacks the nodes that had been removed, which is no change. */
function listClusterSize({ nodes, groups }: TraceInfo, isFork: boolean): object {
  return {
    ...(!isFork && { 'the number of nodes': nodes.length }),
    ranges: groups?.count ?? 1,
    ...(groups && { 'the range shown': groups.selected }),
  };
}

function listLoad({ actions, forkNs = -1 }: Run): object {
  const workloads = actions.commands.filter(({ command }) => command['kind'] === 'workload');
  const { command = {} } = workloads.findLast(({ atNs }) => atNs <= forkNs) ?? workloads[0] ?? {};
  const { clients = 0, perSecond } = command;
  return {
    'the number of clients': clients,
    ...(clients !== 0 && { 'the operations per second': perSecond ?? 'unlimited' }),
  };
}

/** Returns each option by a name such as `quorums.accept`. A range is one value, such as `150–300`. */
function flatten(options: object, prefix = ''): Map<string, string> {
  return new Map(
    Object.entries(options).flatMap(([name, value]: [string, unknown]): [string, string][] => {
      if (!isRecord(value)) return [[`${prefix}${name}`, String(value ?? 'none')]];
      if ('min' in value && 'max' in value)
        return [[`${prefix}${name}`, `${String(value['min'])}–${String(value['max'])}`]];
      return [...flatten(value, `${prefix}${name}.`)];
    }),
  );
}
