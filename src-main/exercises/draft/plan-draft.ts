/** Plans an exercise that repeats the actions of a run, whichever node the student's cluster elects. */
import type { NodeId } from '../../consensus/replica.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import type { Nanoseconds, TraceEvent } from '../../trace/model/events.ts';
import type { ClusterState } from '../../trace/model/state/state.ts';
import { OBJECTIVES_MAX } from '../exercise-fields.ts';
import {
  DraftError,
  getObjectiveId,
  type Draft,
  type DraftEffect,
  type DraftNode,
  type DraftObjective,
} from './draft.ts';
import { findEffects } from './find-effects.ts';
import { listRunActions, type RunAction } from './list-run-actions.ts';
import { readQuorums } from '../../trace/model/quorums.ts';

export interface DraftSource extends Pick<Draft, 'title' | 'cluster' | 'timeoutMs' | 'notes'> {
  readonly protocol: string;
  readonly durationNs: Nanoseconds;
  /** The events from which a scenario is generated. */
  readonly events: readonly TraceEvent[];
  readonly stateAt: (atNs: Nanoseconds) => Promise<ClusterState>;
}

/** A student takes minutes, so a low rate keeps the trace small. */
const WORKLOAD = { clients: 4, perSecond: 5 };
const PAST_TENSE: Readonly<Partial<Record<RunAction['kind'], string>>> = {
  kill: 'killed',
  pause: 'paused',
  partition: 'cut off',
};

/** Throws {@link DraftError} if the run has no action that a student could repeat. */
export async function planDraft(source: DraftSource): Promise<Draft> {
  const { title, cluster, timeoutMs } = source;
  const run = readActions(source);
  const { actions, notes, workloads } = run;
  if (actions.length === 0)
    throw new DraftError(
      [
        `there is no action for a student to repeat. ${cluster.logs ? 'Time out' : 'Kill, pause or isolate'} a node first.`,
        ...notes.slice(0, 3),
      ].join(' '),
    );
  const known = new Map<NodeId, DraftNode>();
  const objectives: DraftObjective[] = [];
  const faults = actions.filter(({ kind }) => kind !== 'call');
  // Client operations give way to the other actions if there are too many.
  const kept = (actions.length > OBJECTIVES_MAX && faults.length > 0 ? faults : actions).slice(
    0,
    OBJECTIVES_MAX,
  );
  for (const [at, action] of kept.entries()) {
    const { kind, origin, offer, isReplacement } = action;
    const number = at + 1;
    const sides = cluster.logs
      ? action.sides.map((side) => side.map((id) => ({ name: id, words: id })))
      : nameNodes(action, number, known);
    const effects = await observeEffects(
      run,
      action,
      sides[0]?.[0]?.name ?? getObjectiveId({ kind, number }),
    );
    const addedId = kind === 'add' || kind === 'promote' ? action.sides[0]?.[0] : undefined;
    objectives.push({ kind, number, origin, offer, sides, effects, addedId, isReplacement });
  }
  const excess = actions
    .filter((action) => !kept.includes(action))
    .map(
      ({ origin }) => `Left out, because an exercise has at most ${OBJECTIVES_MAX} objectives: ${origin}.`,
    );
  const workload = workloads.some(({ clients }) => clients > 0) ? WORKLOAD : undefined;
  return { title, cluster, timeoutMs, workload, objectives, notes: [...source.notes, ...notes, ...excess] };
}

/** Returns the effects of the run's last action. `name` is the alias of its node, or the name of its button. */
export async function findLastEffects(source: DraftSource, name: string): Promise<DraftEffect[]> {
  const run = readActions(source);
  const action = run.actions.at(-1);
  return action === undefined ? [] : observeEffects(run, action, name);
}

function readActions(source: DraftSource) {
  const { events } = source;
  const commands = events.flatMap((event) =>
    event.kind === 'operator' ? [{ ...(event.command as RecordedCommand), atNs: event.atNs }] : [],
  );
  const endNs = commands.findLast(({ kind }) => kind === 'end')?.atNs ?? source.durationNs;
  const { actions, notes } = listRunActions(
    events.filter(({ atNs }) => atNs <= endNs),
    source.protocol,
    readQuorums(source.cluster.options ?? {}),
    source.cluster.logs !== undefined,
  );
  return {
    ...source,
    actions,
    notes,
    endNs,
    workloads: commands.filter((command) => command.kind === 'workload'),
  };
}

async function observeEffects(
  { actions, endNs, workloads, events, timeoutMs, stateAt, cluster }: ReturnType<typeof readActions>,
  action: RunAction,
  name: string,
): Promise<DraftEffect[]> {
  const fromNs = action.atNs;
  // A client operation does not end the effect of the fault before it.
  const later = actions.slice(actions.indexOf(action) + 1);
  const nextNs = later.find((next) => next.kind !== 'call')?.atNs ?? endNs;
  const toNs = nextNs - 1;
  const middleNs = Math.floor((fromNs + toNs) / 2);
  const { clients = 0, readRatio = 0 } = workloads.findLast(({ atNs }) => atNs <= middleNs) ?? {};
  return findEffects(action, name, {
    start: await stateAt(fromNs),
    middle: await stateAt(middleNs),
    end: await stateAt(toNs),
    // In virtual time, a step that waits for an election has the timestamp of that election.
    elected: events.findLast(
      (one) => one.kind === 'role' && one.to === 'leader' && one.atNs > fromNs && one.atNs <= nextNs,
    )?.source,
    isLong: nextNs - fromNs >= timeoutMs * 1e6,
    hasGivenLogs: cluster.logs !== undefined,
    hasWriters: clients > 0 && readRatio < 1,
  });
}

/** Names the nodes of the action of objective `step`, and notes in `known` how later objectives refer to them. */
function nameNodes(
  { kind, sides, before }: RunAction,
  step: number,
  known: Map<NodeId, DraftNode>,
): DraftNode[][] {
  const { leader, impaired, voters } = before;
  const hasLeader = leader !== undefined && !impaired.includes(leader);
  const chosen = sides.flat().filter((node) => node !== leader && !impaired.includes(node));
  const name = (node: NodeId): DraftNode => {
    if (kind === 'add')
      known.set(node, { name: `$added${step}`, words: `the node that you added in step ${step}` });
    if (!voters.includes(node)) return known.get(node) ?? { name: node, words: node };
    const earlier = impaired.includes(node) ? known.get(node) : undefined;
    if (earlier !== undefined) return earlier;
    const noun = node === leader ? 'leader' : hasLeader ? 'follower' : 'node';
    const letter = chosen.length > 1 ? 'abcdefghi'.charAt(chosen.indexOf(node)) : '';
    const alias = `$${noun}${step}${letter}`;
    const who = noun === 'leader' ? 'the old leader' : `${letter === '' ? 'the' : 'a'} ${noun}`;
    known.set(node, { name: alias, words: `${who} that you ${PAST_TENSE[kind] ?? 'chose'} in step ${step}` });
    return { name: alias, role: noun === 'leader' ? noun : `healthy-${noun}` };
  };
  return sides.map((side) => side.toSorted((a, b) => Number(b === leader) - Number(a === leader)).map(name));
}
