/** Finds the trouble that needs no lost leader and no fault: runs of warnings, and of failed elections. */
import type { NodeId } from '../../consensus/replica.ts';
import type { ClaimOf } from '../../formats/model/diagnosis.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import type { EventId, ServerWarningKind } from '../../trace/model/events.ts';
import { getVocabulary } from '../../trace/model/protocols/protocols.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { ServerWarning } from '../../trace/model/server-warnings.ts';
import { getSnapshotReceiver } from '../causes/log-evidence.ts';
import { MEMBER_FAILURES } from '../causes/member-failures.ts';
import { REJECTION_KINDS } from '../causes/rejection-causes.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import type { RunRows } from './find-incidents.ts';
import { loadInPages, loadRunEvents, type LoadedEvent } from '../causes/run-events.ts';

export type Trouble = ClaimOf<
  'space-alarm' | 'slow-syncs' | 'cannot-catch-up' | 'failed-elections' | 'lost-contact' | 'warnings'
>;

/** What a run of warnings needs to count as trouble. Less than that also occurs while a healthy cluster starts. */
interface Threshold {
  readonly forNs?: number;
  readonly worstNs?: number;
}

const THRESHOLDS: Readonly<Partial<Record<ServerWarningKind, Threshold>>> = {
  'slow-disk': {},
  'no-space': {},
  'disk-error': {},
  'out-of-memory': {},
  fatal: {},
  'liveness-failed': {},
  'cluster-mismatch': {},
  certificate: {},
  'loopback-peer': {},
  'peer-timeout': {},
  'peer-unresolved': { forNs: 10e9 },
  'peer-refused': {},
  'peer-silent': { worstNs: 1e9 },
  'slow-heartbeat': { worstNs: 1e9 },
  'slow-processing': { worstNs: 1e9 },
  membership: { forNs: 10e9 },
  'no-leader': {},
  'not-joined': { forNs: 60e9 },
  ...Object.fromEntries([...MEMBER_FAILURES.keys()].map((about) => [about, {}])),
};

/** The warnings that members log while they wait for each other to start. */
export const STARTUP_WARNINGS: ReadonlySet<ServerWarningKind> = new Set<ServerWarningKind>([
  'peer-refused',
  'peer-unresolved',
  'membership',
  'no-leader',
]);

/** A leader repeats a snapshot transfer that has failed, so one failure is no trouble. */
const FAILED_TRANSFERS_MIN = 2;

const STARTS_MAX = 50;
const RECORDED_ROLES_MAX = 5_000;
const LOGGED_ROLES_MAX = 50_000;
/** Each kind of trouble has its own limit, so that a frequent kind cannot hide another. */
const TROUBLES_MAX = 5_000;
const EVIDENCE_MAX = 8;

/** One burst of warnings, or one candidacy. */
interface Sign {
  readonly id: EventId;
  readonly fromNs: number;
  readonly toNs: number;
  readonly times: number;
  readonly worstNs?: number | undefined;
  readonly error?: string | undefined;
}

/** The servers write a new cluster's configuration in term 1, so their first election is for term 2. */
const FIRST_ELECTED_TERM = 2;

export interface LoadedTroubles {
  /** In time order. */
  readonly troubles: Trouble[];
  /** The rejected connections of each member, by kind. They are not among the troubles, because clients cause them too. */
  readonly rejections: readonly ClaimOf<'warnings'>[];
  /** The time until which the members may still have been starting. */
  readonly startupEndNs: number;
  /** The members whose own logs end while they have no leader, with the time since when. */
  readonly unledSinceNs: ReadonlyMap<NodeId, number>;
  /** True if no line shows the first leader as a candidate, so that it may have led long before it is seen. */
  readonly isFirstElectionUnlogged: boolean;
  /** The time after which there were too many events to search, if any. */
  readonly cutNs: number | undefined;
}

export async function loadTroubles(ask: TraceQueryFunction, run: RunRows): Promise<LoadedTroubles> {
  const { info, elections } = run;
  const isFromLogs = hasServerClocks(info.coverage);
  const { warnings } = await loadRunEvents(ask, run);
  // In a recorded run, the leaderless periods and the faults cover everything after the first election.
  const roles = getVocabulary(info.protocol, info.coverage).isLed
    ? await loadInPages(
        ask,
        isFromLogs ? ['role', 'leader'] : ['role'],
        isFromLogs
          ? { limit: LOGGED_ROLES_MAX }
          : { limit: RECORDED_ROLES_MAX, toNs: elections[0]?.electedNs },
      )
    : [];
  const { contacts, unledSinceNs } = findLostContacts(roles);
  // An excerpt may begin after the start, and still show the cluster's first election, with or without its winner.
  const founding = roles.findLast(
    ({ event }) => event.kind === 'role' && event.to === 'candidate' && event.term === FIRST_ELECTED_TERM,
  );
  const hasYielded = roles.some(
    ({ event }) =>
      event.kind === 'role' &&
      event.from === 'candidate' &&
      event.to === 'follower' &&
      event.term === FIRST_ELECTED_TERM,
  );
  const isFounded = isFromLogs && (elections[0]?.term === FIRST_ELECTED_TERM || hasYielded);
  // A member that loses its leader is past its start.
  const startupEndNs = Math.min(
    // Without timestamps, every line would seem to follow the start at once.
    isFromLogs && info.coverage.times === 'none' ? (elections[0]?.electedNs ?? 0) : Infinity,
    Math.max(
      await findStartupEndNs(ask, run, warnings),
      isFounded && founding ? founding.event.atNs + WINDOW_NS.sameEvent : 0,
    ),
    (contacts[0]?.fromNs ?? Infinity) - WINDOW_NS.sameEvent,
  );
  const troubles = [
    ...findWarningRuns(warnings, startupEndNs),
    ...findLaggingMembers(warnings),
    ...findSpaceAlarms(warnings),
    ...contacts,
    ...findFailedElections(info.givenLogs ? roles.filter(isTimeout) : roles, startupEndNs),
  ];
  const kinds = [
    ...Map.groupBy(troubles, (trouble) =>
      trouble.type === 'warnings' ? trouble.about : trouble.type,
    ).values(),
  ];
  const cutsNs = [
    roles[LOGGED_ROLES_MAX - 1]?.event.atNs,
    ...kinds.map((alike) => alike[TROUBLES_MAX]?.fromNs),
  ].filter((ns) => ns !== undefined);
  const dropped = new Set(kinds.flatMap((alike) => alike.slice(TROUBLES_MAX)));
  return {
    troubles: troubles.filter((trouble) => !dropped.has(trouble)).sort((a, b) => a.fromNs - b.fromNs),
    rejections: findRejections(warnings),
    startupEndNs,
    unledSinceNs,
    isFirstElectionUnlogged: roles.some(
      ({ id, event }) =>
        id === elections[0]?.event &&
        event.kind === 'role' &&
        event.from === 'follower' &&
        event.via === 'derived',
    ),
    cutNs: cutsNs.length > 0 ? Math.min(...cutsNs) : undefined,
  };
}

/** With given logs, elections fail on purpose, both in their history and when the user tries a candidate. */
function isTimeout({ event }: LoadedEvent): boolean {
  return event.kind === 'role' && event.reasonCode === 'election-timeout';
}

/** Returns the time until which the members may still have been starting, which is 0 if they were not. */
async function findStartupEndNs(
  ask: TraceQueryFunction,
  { info, logs, elections }: RunRows,
  warnings: readonly (ServerWarning & Sign)[],
): Promise<number> {
  const [first] = elections;
  if (!hasServerClocks(info.coverage)) return first?.electedNs ?? Infinity;
  const range = { fromNs: 0, toNs: (first?.electedNs ?? WINDOW_NS.startup) + 1, limit: STARTS_MAX };
  const { events } = await ask('events', { ...range, filter: { kinds: ['node-started'] } });
  const assumedNs = logs?.every(({ mayBeStarting }) => mayBeStarting) ? 0 : undefined;
  const startedNs = events.findLast(({ event }) => event.via === 'log')?.event.atNs ?? assumedNs;
  // Logs without INFO lines do not show a start.
  const isTerse =
    logs?.every(({ shows }) => shows === 'warnings') === true && !outlastsStart(warnings, info.durationNs);
  const latestNs =
    startedNs === undefined ? (isTerse ? WINDOW_NS.terseStartup : 0) : startedNs + WINDOW_NS.startup;
  if (first === undefined || latestNs === 0) return latestNs;
  // A leader that only its followers name is dated at the first such line, which may be much later.
  const isLogged = (await ask('event', { id: first.event }))?.event.via === 'log';
  return isLogged || first.electedNs <= latestNs ? first.electedNs + WINDOW_NS.settles : latestNs;
}

/** The warnings of a start cease. These were repeated until the end of the logs, or of the time that a start takes. */
function outlastsStart(warnings: readonly (ServerWarning & Sign)[], durationNs: number): boolean {
  const endNs = Math.min(durationNs, WINDOW_NS.startup) - WINDOW_NS.sameEvent;
  const usual = warnings.filter(
    ({ about, fromNs }) => STARTUP_WARNINGS.has(about) && fromNs < WINDOW_NS.loaded,
  );
  return splitIntoRuns(usual, ({ about, source, peer }) => `${about} ${source} ${peer}`, WINDOW_NS.probe)
    .map(addUp)
    .some(
      ({ fromNs, toNs }) =>
        fromNs < WINDOW_NS.terseStartup && toNs >= endNs && toNs - fromNs >= WINDOW_NS.repeated,
    );
}

function findWarningRuns(warnings: readonly (ServerWarning & Sign)[], startupEndNs: number): Trouble[] {
  const getKey = ({ about, source, peer, fromNs }: ServerWarning & Sign): string =>
    `${about} ${source} ${peer} ${STARTUP_WARNINGS.has(about) && fromNs > startupEndNs}`;
  return splitIntoRuns(warnings, getKey).flatMap((signs): Trouble[] => {
    const [{ about, source, peer }] = signs;
    const threshold = THRESHOLDS[about];
    const sum = addUp(signs);
    const { forNs = 0, worstNs = 0 } = threshold ?? {};
    if (!threshold || sum.toNs - sum.fromNs < forNs || (sum.worstNs ?? 0) < worstNs) return [];
    if (about === 'slow-disk') return [{ type: 'slow-syncs', node: source, ...sum }];
    return [{ type: 'warnings', node: source, about, ...(peer === undefined ? {} : { peer }), ...sum }];
  });
}

function findRejections(warnings: readonly (ServerWarning & Sign)[]): ClaimOf<'warnings'>[] {
  const rejections = warnings.filter(({ about }) => REJECTION_KINDS.includes(about));
  return splitIntoRuns(rejections, ({ about, source }) => `${about} ${source}`, Infinity).map((signs) => ({
    type: 'warnings',
    node: signs[0].source,
    about: signs[0].about,
    ...addUp(signs),
  }));
}

/** Finds the members to which snapshot transfers kept failing. */
function findLaggingMembers(warnings: readonly (ServerWarning & Sign)[]): Trouble[] {
  const failures = warnings.filter(({ about }) => about === 'snapshot-failed');
  return splitIntoRuns(failures, (one) => `${getSnapshotReceiver(one)}`).flatMap((signs): Trouble[] => {
    const sum = addUp(signs);
    // Both ends of a failed transfer report it.
    const received = signs.reduce((count, one) => count + (one.isReceiver ? one.times : 0), 0);
    const times = Math.max(received, sum.times - received);
    const node = getSnapshotReceiver(signs[0]);
    return times < FAILED_TRANSFERS_MIN
      ? []
      : [{ type: 'cannot-catch-up', node, ...sum, times, certainty: 'likely' }];
  });
}

/** An alarm lasts until it is disarmed, even if nothing is logged meanwhile. */
function findSpaceAlarms(warnings: readonly (ServerWarning & Sign)[]): Trouble[] {
  const alarms: { signs: Run<ServerWarning & Sign>; toNs: number | null }[] = [];
  for (const warning of warnings.toSorted((a, b) => a.toNs - b.toNs)) {
    const last = alarms.at(-1);
    const open = last?.toNs === null ? last : undefined;
    if (warning.about === 'quota-cleared' && open) open.toNs = warning.toNs;
    else if (warning.about === 'quota' && open) open.signs.push(warning);
    else if (warning.about === 'quota') alarms.push({ signs: [warning], toNs: null });
  }
  return alarms.map(({ signs, toNs }) => {
    const [node = null, other] = new Set(signs.flatMap(({ peer }) => peer ?? []));
    return { type: 'space-alarm', node: other === undefined ? node : null, ...addUp(signs), toNs };
  });
}

/** Finds the series of elections that a node started and did not win. */
function findFailedElections(roles: readonly LoadedEvent[], startupEndNs: number): Trouble[] {
  const failed: (Sign & { readonly key: string; readonly node: NodeId })[] = [];
  const nodes = new Map<NodeId, { attempt?: (typeof failed)[number] | undefined; wins: number }>();
  for (const { id, event } of roles) {
    if (event.kind !== 'role' || event.via === 'derived') continue;
    const { source: node, atNs, from, to } = event;
    const state = nodes.get(node) ?? { wins: 0 };
    nodes.set(node, state);
    if (to === 'leader') nodes.set(node, { wins: state.wins + 1 });
    // A candidacy after a pre-vote is the same attempt.
    else if (to === 'pre-candidate' || (to === 'candidate' && from !== 'pre-candidate')) {
      if (state.attempt) failed.push(state.attempt);
      state.attempt = {
        id,
        key: `${node} ${state.wins} ${atNs > startupEndNs}`,
        node,
        fromNs: atNs,
        toNs: atNs,
        times: 1,
      };
    }
  }
  for (const { attempt } of nodes.values()) if (attempt) failed.push(attempt);
  return splitIntoRuns(failed, ({ key }) => key).map((signs) => ({
    type: 'failed-elections',
    node: signs[0].node,
    ...addUp(signs),
  }));
}

/** Finds the times at which members logged the loss of their leader, and the members that found no other. */
function findLostContacts(events: readonly LoadedEvent[]): {
  contacts: Trouble[];
  unledSinceNs: Map<NodeId, number>;
} {
  const signs: (Sign & { readonly node: NodeId; readonly leader: NodeId | null })[] = [];
  const followed = new Map<NodeId, NodeId | null>();
  const unledSinceNs = new Map<NodeId, number>();
  // A leader may name itself by an id that no line links to its log.
  const leaders = new Set<NodeId>();
  for (const { id, event } of events) {
    if (event.kind !== 'leader' && event.kind !== 'role') continue;
    const { source: node, atNs } = event;
    const leader = followed.get(node) ?? null;
    if (event.kind === 'leader') followed.set(node, event.leader);
    else if (event.to === 'leader') leaders.add(node);
    else if (event.via === 'log') leaders.delete(node);
    if (event.via !== 'log') continue;
    const isUnled =
      event.kind === 'leader'
        ? event.leader === null
        : event.to === 'candidate' || event.to === 'pre-candidate';
    if (!isUnled) unledSinceNs.delete(node);
    else if (!unledSinceNs.has(node)) unledSinceNs.set(node, atNs);
    if (isUnled && event.kind === 'leader' && leader !== node && !leaders.has(node))
      signs.push({ id, node, leader, fromNs: atNs, toNs: atNs, times: 1 });
  }
  const contacts = splitIntoRuns(signs, ({ node, leader }) => `${node} ${leader}`).map((run): Trouble => ({
    type: 'lost-contact',
    node: run[0].node,
    leader: run[0].leader,
    ...addUp(run),
  }));
  return { contacts, unledSinceNs };
}

type Run<T> = [T, ...T[]];

function splitIntoRuns<T extends Sign>(
  signs: readonly T[],
  getKey: (sign: T) => string,
  gapNs: number = WINDOW_NS.troubleGap,
): Run<T>[] {
  const runs: Run<T>[] = [];
  const latest = new Map<string, { run: Run<T>; toNs: number }>();
  for (const sign of signs.toSorted((a, b) => a.fromNs - b.fromNs)) {
    const last = latest.get(getKey(sign));
    if (last && sign.fromNs - last.toNs <= gapNs) {
      last.run.push(sign);
      last.toNs = Math.max(last.toNs, sign.toNs);
    } else {
      const run: Run<T> = [sign];
      runs.push(run);
      latest.set(getKey(sign), { run, toNs: sign.toNs });
    }
  }
  return runs;
}

type Sum = Omit<ClaimOf<'slow-syncs'>, 'type' | 'node'> & { readonly toNs: number };

function addUp(signs: Run<Sign>): Sum {
  const worstNs = signs.reduce((worst, sign) => Math.max(worst, sign.worstNs ?? 0), 0);
  const error = signs.find((sign) => sign.error !== undefined)?.error;
  return {
    // A duration that is logged in the first line began before the trace.
    fromNs: Math.max(signs[0].fromNs, 0),
    toNs: signs.reduce((last, { toNs }) => Math.max(last, toNs), 0),
    times: signs.reduce((sum, { times }) => sum + times, 0),
    ...(worstNs > 0 && { worstNs }),
    ...(error !== undefined && { error }),
    certainty: 'logged',
    evidence: signs.slice(0, EVIDENCE_MAX).map(({ id }) => id),
  };
}
