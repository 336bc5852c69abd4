/** Applies the usual changes, or the user's own, to the scenario of an incident. */
import { NODES_MAX } from '../../cluster/cluster.ts';
import type { ProtocolId } from '../../consensus/protocols.ts';
import { resolveClusterSetup } from '../../scenarios/cluster-setup.ts';
import { deepMerge } from '../../scenarios/deep-merge.ts';
import { flattenSteps, type ScenarioStep } from '../../scenarios/language/step.ts';
import type { OptionOverrides } from '../../scenarios/options-schema.ts';
import { splitOptionsByProtocolSupport } from '../../scenarios/options.ts';
import { formatInteger } from '../../text/amounts.ts';
import { pluralize } from '../../text/words.ts';
import { getProtocolName, isLeaderlessProtocol } from '../../trace/model/protocols/protocols.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import { getHeartbeatMs, getTimeoutMs } from '../plan/timers.ts';
import { VENDOR_LIMITS } from '../plan/vendor-limits.ts';
import { chooseTimers } from './change-advice.ts';
import { InvalidChangeError, isKnown, type IncidentModel } from './incident-model.ts';
import type { StepFault } from './record-step-faults.ts';
import { resizeCluster, type ResizedCluster } from './resize-cluster.ts';
import {
  mapSteps,
  omitActions,
  validateDraft,
  type DraftStep,
  type ScenarioDraft,
} from './scenario-draft.ts';
import { MULTIPLIERS, usesMultiplier } from './system-settings.ts';
import type { Label, Variant } from './variant.ts';
import { readChangedRules } from '../../consensus/changed-rules/changed-rules.ts';

export interface ClusterChange {
  readonly nodes?: number | undefined;
  readonly protocol?: ProtocolId | undefined;
  readonly profile?: string | undefined;
  readonly options?: OptionOverrides | undefined;
}

export interface Variants {
  readonly baseline: Variant;
  /** From the cheapest change to the most expensive. */
  readonly changes: readonly Variant[];
  /** The changes that the system does not offer. */
  readonly skipped: WhatIfResult['skipped'];
  /** The changes that it offers, but that the lab cannot apply to this incident. */
  readonly untried: WhatIfResult['skipped'];
}

/** A string in place of the change is the reason why it cannot be tried. */
type UsualChange = Label & { readonly change: ClusterChange | string };

const SIZE_WORDS = ['Three', 'Four', 'Five', 'Six', 'Seven', 'Eight', 'Nine'];

/** @throws InvalidChangeError if the user's change cannot be applied. */
export function listVariants(
  draft: ScenarioDraft,
  model: IncidentModel,
  own: ClusterChange | undefined,
  faults: readonly StepFault[],
): Variants {
  const baseline = createBaseline(draft, model);
  if (own !== undefined) {
    const label = {
      name: 'custom',
      title: 'Your change',
      subject: 'Your change',
      detail: describeChange(own),
    };
    return { baseline, changes: [applyChange(baseline, label, own, faults)], skipped: [], untried: [] };
  }
  const changes: Variant[] = [];
  const skipped: WhatIfResult['skipped'][number][] = [];
  const untried: typeof skipped = [];
  for (const { change, ...label } of listUsualChanges(baseline, model)) {
    try {
      if (typeof change === 'string') skipped.push({ name: label.name, title: label.title, reason: change });
      else changes.push(applyChange(baseline, label, change, faults));
    } catch (error) {
      if (!(error instanceof InvalidChangeError)) throw error;
      untried.push({ name: label.name, title: label.title, reason: error.message });
    }
  }
  return { baseline, changes, skipped, untried };
}

export function createBaseline(draft: ScenarioDraft, model: IncidentModel): Variant {
  const label = { name: 'baseline', title: 'As it was', subject: '', detail: '' };
  const variant = createVariant(label, { draft, names: model.names, notes: [] });
  const { nodes, electionTimeoutMs } = variant.settings;
  const when = listOptionsSetBySteps(draft).includes('electionTimeoutMs') ? ' until the run changed it' : '';
  const mark = (input: 'size' | 'electionTimeoutMs'): string => (isKnown(model, input) ? '' : ' assumed');
  return {
    ...variant,
    detail: `${pluralize(nodes, 'node')}${mark('size')}, timeout ${formatMs(electionTimeoutMs.min)}${mark('electionTimeoutMs')}${when}`,
  };
}

function listOptionsSetBySteps(draft: ScenarioDraft): string[] {
  return flattenSteps(validateDraft(draft).steps).flatMap((step) => Object.keys(step.options ?? {}));
}

export function createVariant(label: Label, cluster: ResizedCluster): Variant {
  const { protocol, profile, options } = resolveClusterSetup(validateDraft(cluster.draft));
  const { electionTimeoutMs, heartbeatMs } = options;
  const settings = {
    nodes: cluster.draft.cluster.nodes,
    protocol,
    profile,
    electionTimeoutMs,
    heartbeatMs,
    preVote: 'preVote' in options ? options.preVote : null,
    checkQuorum: 'checkQuorum' in options ? options.checkQuorum : null,
  };
  return { ...label, ...cluster, settings, options };
}

function listUsualChanges(baseline: Variant, model: IncidentModel): UsualChange[] {
  const { settings } = baseline;
  const turnOn = (name: string, title: string, option: 'preVote' | 'checkQuorum'): UsualChange => ({
    name,
    title,
    subject: title,
    detail: 'on',
    change:
      settings[option] === false
        ? { options: { [option]: true } }
        : settings[option]
          ? `${option === 'preVote' && !isKnown(model, option) ? 'The model assumes that it' : 'It'} was already on.`
          : `${getProtocolName(settings.protocol)} does not have it.`,
  });
  // An even size tolerates no more failures than the odd size below it.
  const added = settings.nodes % 2 === 0 ? 1 : 2;
  const nodes = settings.nodes + added;
  const title = `${SIZE_WORDS[nodes - 3] ?? 'More'} nodes`;
  return [
    turnOn('pre-vote', 'PreVote', 'preVote'),
    turnOn('check-quorum', 'CheckQuorum', 'checkQuorum'),
    scaleTimeout('Longer', 2, baseline, model),
    scaleTimeout('Shorter', 0.5, baseline, model),
    {
      name: 'more-members',
      title,
      subject: title,
      detail: added === 1 ? 'one more' : 'two more',
      change: nodes > NODES_MAX ? `The lab runs at most ${NODES_MAX} nodes.` : { nodes },
    },
  ];
}

/** Tries the planner's timers if they go in the same direction, and are no longer than the scaled timeout. */
function scaleTimeout(word: string, factor: number, baseline: Variant, model: IncidentModel): UsualChange {
  const { electionTimeoutMs: before, heartbeatMs, protocol } = baseline.settings;
  const { min: lowest, max: highest, timeoutMs } = MULTIPLIERS;
  const isMultiple = usesMultiplier(model.system) && before.min % timeoutMs === 0;
  const scaled = isMultiple
    ? timeoutMs * Math.min(Math.max(Math.floor((before.min * factor) / timeoutMs), lowest), highest)
    : Math.round(before.min * factor);
  const chosen = chooseTimers(baseline, model);
  const isChosen =
    chosen && getTimeoutMs(chosen) <= scaled && (factor < 1 || getTimeoutMs(chosen) > before.min);
  const min = isChosen ? getTimeoutMs(chosen) : scaled;
  const scale = (ms: number): number => Math.max(Math.floor((ms * min) / before.min), 1);
  // etcd counts its timeout in whole heartbeats, and needs several of them.
  const isTooSlow =
    factor < 1 && (min < VENDOR_LIMITS.etcdTimeoutHeartbeats.value * heartbeatMs || min % heartbeatMs !== 0);
  const interval = isChosen ? getHeartbeatMs(chosen) : (isMultiple || isTooSlow) && scale(heartbeatMs);
  const heartbeat = interval !== false && interval !== heartbeatMs && { heartbeatMs: interval };
  const obstacle = isLeaderlessProtocol(protocol)
    ? `${getProtocolName(protocol)} has no elections.`
    : min === before.min && `The system offers no timeout ${word.toLowerCase()} than ${formatMs(min)}.`;
  return {
    name: `${word.toLowerCase()}-timeout`,
    title: `${word} timeout`,
    subject: `A ${word.toLowerCase()} election timeout`,
    // A value that follows from a guess could point the wrong way.
    detail: isKnown(model, 'electionTimeoutMs')
      ? `${formatMs(min)}${heartbeat ? `, heartbeat ${formatMs(heartbeat.heartbeatMs)}` : ''}`
      : `${Math.round((100 * min) / before.min)}% of the current one`,
    change: obstacle || { options: { electionTimeoutMs: { min, max: scale(before.max) }, ...heartbeat } },
  };
}

function applyChange(
  baseline: Variant,
  label: Label,
  change: ClusterChange,
  faults: readonly StepFault[],
): Variant {
  const { settings } = baseline;
  const { nodes = settings.nodes, profile = settings.profile, options = {} } = change;
  const protocol = change.protocol ?? (settings.protocol as ProtocolId);
  const overridden = listOptionsSetBySteps(baseline.draft).find(
    (option) => option in options || profile !== settings.profile,
  );
  if (overridden !== undefined)
    throw new InvalidChangeError(`The run itself sets ${overridden}, which would undo this change.`);
  const { draft, notes, ...resized } = resizeCluster(baseline.draft, baseline.names, nodes, faults);
  const rules = readChangedRules(baseline.options);
  const kept = change.profile === undefined ? (draft.cluster.options ?? {}) : { ...(rules && { rules }) };
  const { known } = splitOptionsByProtocolSupport(kept, protocol);
  if (rules && !('rules' in known))
    throw new InvalidChangeError(
      `The run has a changed rule that ${getProtocolName(protocol)} does not have.`,
    );
  const merged = deepMerge(known, options) as OptionOverrides;
  const steps = protocol === settings.protocol ? draft.steps : adaptSteps(draft.steps, protocol);
  return createVariant(label, {
    draft: { ...draft, cluster: { ...draft.cluster, profile, protocol, options: merged }, steps },
    ...resized,
    notes: [
      ...notes,
      ...(change.profile === undefined ? [] : ['The profile replaces all timers and options.']),
    ],
  });
}

/** Rewrites the steps that choose the leader for a protocol that has no transfers, or no leader. */
function adaptSteps(steps: readonly DraftStep[], protocol: ProtocolId): readonly DraftStep[] {
  if (protocol === 'raft') return steps;
  if (isLeaderlessProtocol(protocol)) return omitActions(steps, 'This protocol has no leader', needsLeader);
  return mapSteps(steps, ({ transfer, ...rest }) =>
    transfer === undefined ? rest : { ...rest, campaign: transfer, refused: 'allowed' },
  );
}

function needsLeader({ transfer, campaign, wait = {} }: ScenarioStep): boolean {
  return (
    (transfer ?? campaign) !== undefined ||
    ('kind' in wait ? wait.kind === 'any-leader' : wait.leader === 'any')
  );
}

function describeChange({ nodes, protocol, profile, options = {} }: ClusterChange): string {
  const { electionTimeoutMs: timeout, heartbeatMs, preVote, checkQuorum, ...others } = options;
  return [
    nodes !== undefined && pluralize(nodes, 'node'),
    protocol !== undefined && getProtocolName(protocol),
    profile !== undefined && `profile ${profile}`,
    timeout &&
      `timeout${timeout.min ? ` from ${formatMs(timeout.min)}` : ''}${timeout.max ? ` to ${formatMs(timeout.max)}` : ''}`,
    heartbeatMs !== undefined && `heartbeat ${formatMs(heartbeatMs)}`,
    preVote !== undefined && `PreVote ${preVote ? 'on' : 'off'}`,
    checkQuorum !== undefined && `CheckQuorum ${checkQuorum ? 'on' : 'off'}`,
    ...Object.entries(others).map(([name, value]) => `${name}=${JSON.stringify(value).replaceAll('"', '')}`),
  ]
    .filter(Boolean)
    .join(', ');
}

function formatMs(ms: number): string {
  return `${formatInteger(ms)} ms`;
}
