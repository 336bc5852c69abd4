/**
 * Prepares to repeat a recorded run with a different system, protocol, profile, options or seed. Everything else
 * stays the same.
 */
import type { RerunPlan, RerunRequest } from '../../api/contract.ts';
import {
  isProtocolId,
  getProtocol,
  type ProtocolId,
  type ProtocolOptions,
} from '../../consensus/protocols.ts';
import { QUIESCENCE_BUGS } from '../../node/groups/planted-bugs.ts';
import type { UserProgram } from '../../node/node-messages.ts';
import { listPlantedBugs } from '../../node/planted-bugs.ts';
import {
  assertPlatformSupportsScenario,
  resolveClusterSetup,
  describeIgnoredOptions,
} from '../../scenarios/cluster-setup.ts';
import { readReplaySource, type ReplaySource } from '../../scenarios/forking/fork-by-replay.ts';
import { createRunHeader, readRecordedOptions } from '../../scenarios/header.ts';
import { findStepUnsupportedByProtocol } from '../../scenarios/language/unsupported-features.ts';
import {
  applyOptionOverrides,
  convertOptionsToProtocol,
  findOptionsProblem,
  splitOptionsByProtocolSupport,
} from '../../scenarios/options.ts';
import { planScenarioRun } from '../../scenarios/planning/plan-scenario-run.ts';
import { LocatedFileError } from '../../scenarios/problems/describe-file-problem.ts';
import { readProfile } from '../../scenarios/profile.ts';
import { readStoredScenario, type Scenario } from '../../scenarios/scenario.ts';
import {
  adaptProgramToStage,
  adaptToSystem,
  listOverruledSettings,
  readSystem,
} from '../../scenarios/system-setup.ts';
import { replacePlantedBug } from '../../scenarios/with-bug.ts';
import type { System } from '../../systems/system.ts';
import { SYSTEMS } from '../../systems/systems.ts';
import { getNamedSystem, isUserProgram } from '../../trace/model/coverage/run-system.ts';
import { describeOtherVersion, type StoredSchedule } from '../../simulation/schedule/read.ts';
import { SCHEDULE_VERSION, type ScheduleAction, type Schedule } from '../../simulation/schedule/schedule.ts';
import { PROTOCOL_IDS, getProtocolName } from '../../trace/model/protocols/protocols.ts';
import type { TraceInfo } from '../../trace/model/queries/queries.ts';
import type { RunHeader } from '../../trace/trace-messages.ts';
import { createScenarioFromRecording } from './recorded-scenario.ts';
import { describeSetup, findSystemToRun, type RunPlan } from '../runs/run-plans.ts';
import { getAbilities } from '../../trace/model/coverage/abilities.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';
import { RULES_NEED_ONE_GROUP } from '../../scenarios/language/groups.ts';

/** A rerun that is ready to start, together with the preview that the user sees before starting it. */
export interface PreparedRerun extends RerunPlan {
  readonly run:
    | { readonly kind: 'processes'; readonly plan: RunPlan }
    | {
        readonly kind: 'simulation';
        readonly header: RunHeader;
        readonly schedule?: Schedule;
        readonly forMs?: number;
        readonly group?: number;
      };
}

/** The settings that replace those of the original run. */
interface RerunSettings {
  readonly protocol: ProtocolId;
  readonly profile: string;
  readonly seed: number;
}

/**
 * Prepares a rerun. Rejects with a user-facing message if, for example, the new protocol does not support one
 * of the run's commands.
 */
export async function prepareRerun(
  ask: TraceQueryFunction,
  asked: RerunRequest,
  title?: string,
  program?: UserProgram,
): Promise<PreparedRerun> {
  const recorded = await ask('info', {});
  const info = title === undefined ? recorded : { ...recorded, title };
  const from = info.protocol;
  if (!isProtocolId(from)) throw new Error(`This lab cannot run ${getProtocolName(from)}.`);
  if (info.forkedFrom !== null)
    throw new Error(
      `This run is a fork of “${info.forkedFrom.title}” and cannot be run again by itself. Run the original again instead.`,
    );
  const replay = readReplaySource(info);
  const { seed } = replay?.kind === 'schedule' ? replay.schedule : info;
  const system = readSystem(asked.system ?? info.system?.id);
  if (replay !== undefined && system.abilities.simulation !== undefined)
    throw new Error(
      `“${info.title}” is a simulated run, and ${system.name} cannot be simulated: ${system.abilities.simulation}.`,
    );
  const isSameSystem = system.id === info.system?.id;
  const other: RerunSettings = {
    protocol: asked.protocol ?? (system.adaptOptions === undefined ? from : 'raft'),
    profile: asked.profile ?? (isSameSystem ? undefined : system.profile) ?? info.profile,
    seed: asked.seed ?? seed,
  };
  if (replay?.kind !== 'schedule')
    return ofScenario(ask, info, replay, from, { ...other, changes: asked.options }, system, program);
  if (asked.options !== undefined)
    throw new Error(`“${info.title}” is a random schedule. It has its own options, which cannot be changed.`);
  return ofSchedule(info, replay, other);
}

async function ofScenario(
  ask: TraceQueryFunction,
  info: TraceInfo,
  replay: Extract<ReplaySource, { kind: 'scenario' }> | undefined,
  from: ProtocolId,
  { changes, ...other }: RerunSettings & { readonly changes: RerunRequest['options'] },
  system: System,
  chosen: UserProgram | undefined,
): Promise<PreparedRerun> {
  const { protocol, profile, seed } = other;
  const isByHand = info.scenario === null;
  const text = info.scenario ?? (await createScenarioFromRecording(ask, info.title, { protocol, system }));
  const target = chosen?.name ?? nameTarget(system, protocol);
  const scenario = isByHand ? doneByHand(info, text, target) : readStoredScenario(info.title, text);
  const program = adaptProgramToStage(chosen, scenario);
  const { bug, options: given } = optionsIn(info);
  const available = [...listPlantedBugs(protocol), ...(info.groups ? QUIESCENCE_BUGS : [])];
  const planted = available.find((known) => known === bug);
  if (bug !== undefined && planted === undefined)
    throw new Error(`“${info.title}” cannot be run with ${getProtocolName(protocol)}: ${lacksBug(bug)}.`);
  if (bug !== undefined && system.abilities['planted-bugs'] !== undefined)
    throw new Error(
      `“${info.title}” cannot be run with ${target}: its planted bug needs the lab's own nodes.`,
    );
  const beginning = resolveClusterSetup(scenario, { system: system.id, protocol, profile });
  const converted = takenOver(given, from, protocol, profile);
  const kept = profile === info.profile ? converted : keepChangedRules(beginning, converted);
  const wanted = applyOptionOverrides(kept.options, changes);
  if (info.groups && readChangedRules(wanted) !== undefined)
    throw new Error(`“${info.title}” cannot be run again: ${RULES_NEED_ONE_GROUP}.`);
  const options = adaptToSystem(system, protocol, wanted, scenario.cluster.nodes);
  const overruled = listOverruledSettings(wanted, options);
  if (replay === undefined) assertPlatformSupportsScenario(scenario, undefined, system);
  const flaw = findOptionsProblem(protocol, options, info.nodes.length);
  if (flaw !== undefined) throw new Error(`This run cannot be repeated with ${target}: ${flaw.text}.`);
  const run = planScenarioRun(replacePlantedBug(scenario, planted ?? 'none'), {
    title: againTitle(info, target),
    text,
    seed,
    setup: { protocol, profile, options },
    system: await findSystemToRun(system, program),
    program,
  });
  const { header } = run;
  const setup = { ...beginning, leftOut: [...kept.leftOut, ...overruled] };
  const notes = [
    ...(isByHand ? ['The commands that were entered by hand are repeated at the same times.'] : []),
    ...(isByHand && system.abilities.campaign !== undefined && system.abilities.transfer !== undefined
      ? [
          `The lab cannot choose the leader of ${target}. Steps that kill, stop or pause a node, or isolate the leader, select it by role. Other steps keep their node names.`,
        ]
      : []),
    ...(replay !== undefined && replay.version !== SCHEDULE_VERSION
      ? [
          'Another version of Quorum Lab simulated the original run, so the new run can differ even with the same settings.',
        ]
      : []),
    ...describeSetup(setup, profile === system.profile ? info.profile : profile),
  ];
  const plan = { ...other, nodes: header.nodes.length, notes };
  if (replay !== undefined) {
    const { forMs } = replay;
    return {
      ...plan,
      simulated: true,
      run: {
        kind: 'simulation',
        header,
        ...(forMs === undefined ? {} : { forMs }),
        // The two runs are compared, so they must show the same range.
        ...(info.groups && { group: info.groups.selected }),
      },
    };
  }
  return { ...plan, simulated: false, run: { kind: 'processes', plan: run } };
}

/**
 * Parses a scenario that was generated from the commands that a user gave interactively. Errors omit the line
 * and column, because there is no file to edit.
 */
function doneByHand({ title }: TraceInfo, text: string, target: string): Scenario {
  try {
    return readStoredScenario(title, text);
  } catch (error) {
    const why = error instanceof LocatedFileError ? error.reason : (error as Error).message;
    throw new Error(`“${title}” cannot be run with ${target}: ${why}`, { cause: error });
  }
}

interface KeptOptions {
  readonly options: ProtocolOptions;
  readonly leftOut: readonly string[];
}

/**
 * Converts a run's options for use with another protocol. Options that both protocols share keep the run's
 * values. Options that only the new protocol has are taken from the named profile.
 */
function takenOver(given: ProtocolOptions, from: ProtocolId, to: ProtocolId, profile: string): KeptOptions {
  if (from === to) return { options: given, leftOut: [] };
  const { leftOut } = convertOptionsToProtocol(given, from, to);
  const { resolve } = getProtocol(to).options;
  return {
    options: resolve({
      ...readProfile(profile, to).options,
      ...splitOptionsByProtocolSupport(given, to).known,
    }),
    leftOut,
  };
}

/** Another profile replaces the options of a run, but not its changed rules. */
function keepChangedRules(ofProfile: KeptOptions, ofRun: KeptOptions): KeptOptions {
  const rules = readChangedRules(ofRun.options);
  return {
    options: { ...ofProfile.options, ...(rules && { rules }) },
    leftOut: [...new Set([...ofProfile.leftOut, ...ofRun.leftOut.filter((name) => name === 'rules')])],
  };
}

function optionsIn({ options, protocol }: TraceInfo): { bug?: string; options: ProtocolOptions } {
  const { bug, options: given } = readRecordedOptions(options);
  const resolved = getProtocol(protocol).options.resolve(given);
  return bug === undefined ? { options: resolved } : { bug, options: resolved };
}

/**
 * Prepares the rerun of a simulated run that followed a randomly generated fault schedule. The schedule
 * includes its own protocol options.
 */
function ofSchedule(
  info: TraceInfo,
  { schedule, storedVersion }: StoredSchedule,
  { protocol, profile, seed }: RerunSettings,
): PreparedRerun {
  if (profile !== info.profile)
    throw new Error(`“${info.title}” is a random schedule. It has its own options and cannot use a profile.`);
  const name = getProtocolName(protocol);
  const flaw = flawOfSchedule(schedule, protocol);
  if (flaw !== undefined) throw new Error(`“${info.title}” cannot be run with ${name}: ${flaw}.`);
  const { options, leftOut } = convertOptionsToProtocol(schedule.options, schedule.protocol, protocol);
  const { voters } = schedule;
  const header: RunHeader = {
    ...createRunHeader({
      title: againTitle(info, name),
      protocol,
      profile,
      options,
      seed,
      nodes: voters.length,
    }),
    nodes: [...voters],
  };
  const ignoredOptions = describeIgnoredOptions({ protocol, leftOut });
  return {
    protocol,
    profile,
    seed,
    nodes: voters.length,
    simulated: true,
    notes: [ignoredOptions && `${ignoredOptions}.`, describeOtherVersion(storedVersion)].filter(
      (note) => note !== undefined,
    ),
    run: { kind: 'simulation', header, schedule: { ...schedule, protocol, options, seed } },
  };
}

function lacksBug(bug: string): string {
  return `its planted bug, ${bug}, breaks a rule that this protocol does not have`;
}

/** Describes the first part of a schedule that the protocol does not support. */
function flawOfSchedule({ bug, actions }: Schedule, protocol: ProtocolId): string | undefined {
  if (bug !== null && !listPlantedBugs(protocol).some((known) => known === bug)) return lacksBug(bug);
  for (const action of actions) {
    const flaw = flawOfAction(action, protocol);
    if (flaw !== undefined) return flaw;
  }
  return undefined;
}

function flawOfAction(action: ScheduleAction, protocol: ProtocolId): string | undefined {
  const missing = getAbilities({ protocol });
  if (action.kind === 'join') return missing['change-membership'];
  if (action.kind === 'operator') return missing[action.command.kind];
  const step =
    action.kind === 'fault' ? { fault: action.fault } : action.kind === 'options' ? action : undefined;
  return step === undefined
    ? undefined
    : findStepUnsupportedByProtocol(protocol, { steps: [step as Scenario['steps'][number]], expect: [] })
        ?.message;
}

/** Returns the name of what a run is repeated with: a real system, or a protocol of the lab's own nodes. */
function nameTarget(system: System, protocol: ProtocolId): string {
  return system.adaptOptions === undefined ? getProtocolName(protocol) : system.name;
}

function againTitle(info: TraceInfo, target: string): string {
  const names = [...PROTOCOL_IDS.map(getProtocolName), ...SYSTEMS.map(({ name }) => name)];
  const suffixes = [', again', ...names.map((name) => `, with ${name}`)];
  const suffix = suffixes.find((one) => info.title.endsWith(one)) ?? '';
  const first = info.title.slice(0, Math.min(100, info.title.length - suffix.length));
  const system = getNamedSystem(info);
  const from = (isUserProgram(system) ? system?.version : system?.name) ?? getProtocolName(info.protocol);
  if (from === target) return `${first}, again`;
  // Drop the old protocol or system from a default title such as "3 Paxos nodes".
  return `${first.replace(`${from} node`, 'node')}, with ${target}`;
}
