/** Validates the settings form, and converts it to the options of a request. */
import { isLeaderlessProtocol, OWN_SYSTEM_ID, PROTOCOL_IDS } from '../../../src-main/api/index.ts';
import type {
  ClusterOptions,
  ProtocolId,
  SystemSummary,
  TimerProfileSummary,
} from '../../../src-main/api/index.ts';

export const TIMEOUT_LIMITS_MS = { min: 10, max: 600_000 } as const;
export const NODE_LIMITS = { min: 1, max: 9 } as const;

/** The options as the form shows them. `min` and `max` are the bounds of the election timeout. */
interface OptionValues {
  min: number;
  max: number;
  heartbeat: number;
  preVote: boolean;
  checkQuorum: boolean;
}
export type OptionField = keyof OptionValues;

/** The cluster that a form starts from. A missing option has the value of the profile. */
interface OriginalCluster {
  /** Absent if the form cannot change the size. */
  readonly nodes?: number;
  readonly system?: string | undefined;
  readonly protocol: string;
  readonly profile: string;
  readonly options: { readonly [Name in keyof ClusterOptions]?: ClusterOptions[Name] | null };
}

export interface SettingsDraft {
  readonly original: OriginalCluster;
  nodes: number;
  system: string;
  /** Ignored if the system implements only one protocol. */
  protocol: ProtocolId;
  profile: string;
  /** The options that the user has edited since choosing the profile. */
  edits: Partial<OptionValues>;
}

interface ResolvedSettings {
  readonly system: SystemSummary | undefined;
  readonly profile: TimerProfileSummary | undefined;
  readonly protocol: ProtocolId;
  readonly values: OptionValues;
  readonly settable: readonly OptionField[];
  /** The part of a request that sets the changed options. Empty if none has changed. */
  readonly changed: { readonly options?: ClusterOptions };
  /** All options that the form shows. */
  readonly shown: ClusterOptions;
  readonly problem: { readonly field: 'nodes' | 'system' | 'timers'; readonly text: string } | null;
}

export function createSettingsDraft(original: OriginalCluster): SettingsDraft {
  return {
    original,
    nodes: original.nodes ?? NODE_LIMITS.min,
    system: original.system ?? OWN_SYSTEM_ID,
    protocol: PROTOCOL_IDS.find((id) => id === original.protocol) ?? 'raft',
    profile: original.profile,
    edits: {},
  };
}

export function resolveSettings(
  draft: SettingsDraft,
  choices: { readonly systems: readonly SystemSummary[]; readonly profiles: readonly TimerProfileSummary[] },
): ResolvedSettings {
  const system = choices.systems.find(({ id }) => id === draft.system);
  const profile = choices.profiles.find(({ name }) => name === draft.profile);
  const protocol = system?.protocol ?? draft.protocol;
  const settable = listSettableFields(protocol, system);
  const before = readValues(draft.profile === draft.original.profile ? draft.original.options : {}, profile);
  const edits = Object.entries(draft.edits).filter(([field]) => settable.includes(field as OptionField));
  const values: OptionValues = { ...before, ...Object.fromEntries(edits) };
  if (!settable.includes('max') && values.min !== before.min)
    values.max = (values.min * before.max) / before.min;
  const options = toOptions(
    values,
    settable.filter((field) => values[field] !== before[field]),
  );
  const hasNewTimers = 'electionTimeoutMs' in options || 'heartbeatMs' in options;
  return {
    system,
    profile,
    protocol,
    values,
    settable,
    changed: Object.keys(options).length === 0 ? {} : { options },
    shown: toOptions(values, settable),
    problem:
      validateSize(draft.nodes) ??
      validateSystem(system) ??
      (hasNewTimers ? validateTimers(values, protocol) : null),
  };
}

/** A value that neither the cluster nor the profile has defaults to that of the Raft paper. */
function readValues(own: OriginalCluster['options'], profile: ClusterOptions = {}): OptionValues {
  const { min = 150, max = 300 } = own.electionTimeoutMs ?? profile.electionTimeoutMs ?? {};
  return {
    min,
    max,
    heartbeat: own.heartbeatMs ?? profile.heartbeatMs ?? 50,
    preVote: own.preVote ?? profile.preVote ?? false,
    checkQuorum: own.checkQuorum ?? profile.checkQuorum ?? false,
  };
}

function listSettableFields(protocol: ProtocolId, system: SystemSummary | undefined): OptionField[] {
  const isLed = !isLeaderlessProtocol(protocol);
  const takes = (option: keyof ClusterOptions): boolean =>
    system?.settableOptions?.includes(option) !== false;
  const isSettable: Record<OptionField, boolean> = {
    min: isLed && takes('electionTimeoutMs'),
    // A real system derives the maximum from the minimum.
    max: isLed && system?.settableOptions === undefined,
    heartbeat: takes('heartbeatMs'),
    preVote: protocol === 'raft' && takes('preVote'),
    checkQuorum: isLed && takes('checkQuorum'),
  };
  return (Object.keys(isSettable) as OptionField[]).filter((field) => isSettable[field]);
}

function toOptions(
  { min, max, heartbeat, preVote, checkQuorum }: OptionValues,
  fields: readonly OptionField[],
): ClusterOptions {
  return {
    ...((fields.includes('min') || fields.includes('max')) && { electionTimeoutMs: { min, max } }),
    ...(fields.includes('heartbeat') && { heartbeatMs: heartbeat }),
    ...(fields.includes('preVote') && { preVote }),
    ...(fields.includes('checkQuorum') && { checkQuorum }),
  };
}

function validateSize(nodes: number): ResolvedSettings['problem'] {
  const { min, max } = NODE_LIMITS;
  if (Number.isInteger(nodes) && nodes >= min && nodes <= max) return null;
  return { field: 'nodes', text: `The number of nodes must be between ${min} and ${max}.` };
}

function validateSystem(system: SystemSummary | undefined): ResolvedSettings['problem'] {
  if (system?.missing === undefined) return null;
  return {
    field: 'system',
    text: `${system.name} is not available. Add it as described above, or choose another system.`,
  };
}

function validateTimers(
  { min, max, heartbeat }: OptionValues,
  protocol: ProtocolId,
): ResolvedSettings['problem'] {
  const isTimeout = (ms: number): boolean => ms >= TIMEOUT_LIMITS_MS.min && ms <= TIMEOUT_LIMITS_MS.max;
  if (!isTimeout(min) || !isTimeout(max) || max < min)
    return {
      field: 'timers',
      text: `The election timeout must be between ${TIMEOUT_LIMITS_MS.min} and ${TIMEOUT_LIMITS_MS.max} ms, with the lower bound first.`,
    };
  if (heartbeat >= 1 && heartbeat < min) return null;
  // Without a leader, the form does not show the election timeout.
  const text = isLeaderlessProtocol(protocol)
    ? `The heartbeat interval must be between 1 and ${min - 1} ms.`
    : 'The heartbeat interval must be at least 1 ms and shorter than the election timeout.';
  return { field: 'timers', text };
}
