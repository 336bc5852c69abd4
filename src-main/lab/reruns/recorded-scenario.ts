/** Converts the commands of a recorded run to a scenario. */
import { isProtocolId, type ProtocolId, type ProtocolOptions } from '../../consensus/protocols.ts';
import { GIVEN_LOGS_OPTIONS } from '../../scenarios/language/given-logs-field.ts';
import { splitOptionsByProtocolSupport, omitDefaultOptions } from '../../scenarios/options.ts';
import { listProfileNames, readProfile } from '../../scenarios/profile.ts';
import {
  REQUIRED_EVENT_KINDS,
  generateScenarioFromRun,
  type RecordedRunInput,
} from '../../scenarios/generate-scenario.ts';
import { readSystem } from '../../scenarios/system-setup.ts';
import type { System } from '../../systems/system.ts';
import type { TraceEvent } from '../../trace/model/events.ts';
import { getStartOptions } from '../../trace/model/actions/options-at.ts';
import { loadEventsOfKinds } from '../../trace/model/queries/load-events.ts';
import { getHistoryBoundary } from '../../trace/model/given-logs-start.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { formatDuration } from '../../text/time-format.ts';
import { findScenarioObstacle, getScenarioOfRanges } from '../../trace/wording/scenario-obstacle.ts';
import { shortenIdleTimes } from './shorten-idle-times.ts';

interface OtherImplementation {
  readonly protocol: ProtocolId;
  readonly system: System;
}

/**
 * Returns the text of a scenario that repeats a run with its exact times. Rejects if the run's profile is unknown.
 *
 * @param instead The protocol and system to use instead of the run's own.
 */
export async function createScenarioFromRecording(
  ask: TraceQueryFunction,
  title?: string,
  instead?: OtherImplementation,
): Promise<string> {
  return generateScenarioFromRun(await readRecordedRun(ask, title, instead));
}

/** Like {@link createScenarioFromRecording}, but shortens long idle times, and says so in a comment. */
export async function createShortScenario(ask: TraceQueryFunction, title?: string): Promise<string> {
  const info = await ask('info', {});
  const original = getScenarioOfRanges(info);
  if (original !== null) return original;
  const { durationNs, findings } = info;
  const run = await readRecordedRun(ask, title);
  // Whether a bug shows can depend on any delay.
  if (findings > 0 || run.bug !== undefined) return generateScenarioFromRun(run);
  // Whether a node needs a snapshot depends on the number of writes before it.
  const snapshots = await loadEventsOfKinds(ask, ['snapshot']);
  const installed = snapshots.findLast((event) => event.kind === 'snapshot' && event.stage === 'installed');
  const short = shortenIdleTimes({ events: run.events, durationNs }, run.timeoutMs, installed?.atNs ?? 0);
  if (short.durationNs === durationNs) return generateScenarioFromRun(run);
  const text = generateScenarioFromRun({
    ...run,
    events: short.events,
    info: { ...run.info, durationNs: short.durationNs },
  });
  return `# Long idle times were shortened, by ${formatDuration(durationNs - short.durationNs)} in total.\n${text}`;
}

/**
 * Reads what a scenario needs from a trace. `timeoutMs` is the run's longest election timeout or, if given logs have
 * stopped the timers, that of its profile.
 */
export async function readRecordedRun(
  ask: TraceQueryFunction,
  title?: string,
  instead?: OtherImplementation,
): Promise<RecordedRunInput & { readonly timeoutMs: number }> {
  const info = await ask('info', {});
  const obstacle = findScenarioObstacle(info, listProfileNames());
  if (obstacle !== undefined) throw new Error(`Cannot create a scenario from this run, because ${obstacle}`);
  const by = instead?.protocol;
  const system = instead?.system ?? readSystem(info.system?.id);
  const { bug } = info.options as { readonly bug?: string };
  const profile = readProfile(info.profile, by ?? (isProtocolId(info.protocol) ? info.protocol : undefined));
  const recorded = getStartOptions(info);
  const known = by === undefined ? recorded : splitOptionsByProtocolSupport(recorded, by).known;
  const options = Object.fromEntries(
    Object.entries(known).filter(([name]) => system.settableOptions?.includes(name) !== false),
  );
  const { electionTimeoutMs = profile.options.electionTimeoutMs } = info.options as Partial<ProtocolOptions>;
  const events = await loadScenarioEvents(ask);
  const { givenLogs } = info;
  return {
    timeoutMs: givenLogs ? profile.options.electionTimeoutMs.max : electionTimeoutMs.max,
    ...(bug === undefined ? {} : { bug }),
    info: title === undefined ? info : { ...info, title },
    options: omitDefaultOptions(options, { ...profile.options, ...(givenLogs && GIVEN_LOGS_OPTIONS) }),
    ...(profile.protocol === readProfile(info.profile).protocol ? {} : { protocol: profile.protocol }),
    ...(system.adaptOptions === undefined ? {} : { system }),
    events: givenLogs ? omitHistory(events) : events,
  };
}

/** A scenario builds given logs by itself. The command that ends their history stays, because steps count from it. */
function omitHistory(events: readonly TraceEvent[]): TraceEvent[] {
  const builtAt = events.findIndex((event) => getHistoryBoundary(event) === 'end');
  return events.filter(({ kind }, at) => kind === 'run-started' || (builtAt >= 0 && at >= builtAt));
}

/** Builds a scenario file name from a title, using lower-case letters, digits and hyphens. */
export function toScenarioFileName(title: string | undefined): string {
  const name = (title ?? 'run')
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .replace(/^-|-$/g, '')
    .slice(0, 60);
  return `${name || 'run'}.yaml`;
}

/** Loads the events from which a scenario is generated. */
export function loadScenarioEvents(ask: TraceQueryFunction): Promise<TraceEvent[]> {
  return loadEventsOfKinds(ask, REQUIRED_EVENT_KINDS);
}
