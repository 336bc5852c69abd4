/** Checks one claim of a diagnosis against the history of the run. */
import type { ClaimOf, IncidentClaim } from '../../../src-main/formats/model/diagnosis.ts';
import type { ServerWarningKind } from '../../../src-main/trace/model/events.ts';
import type { Diagnosis } from './diagnose.ts';
import { findMember, overlaps, type History, type Interval } from './history.ts';
import type { Line } from './log-lines.ts';
import { AFTERMATH_MS, type Trouble } from './true-causes.ts';
import type { Action, ActionType } from './truth.ts';

export interface Context {
  readonly history: History;
  readonly troubles: readonly Trouble[];
  readonly diagnosis: Diagnosis;
  /** The lines that the lab was given. */
  readonly lines: readonly Line[];
}

interface During {
  readonly fromNs: number;
  readonly toNs: number | null;
  readonly beganEarlier?: true;
  readonly beganLater?: true;
  readonly endedEarlier?: true;
}

/** Returns why the claim is false, or undefined if it is true. `member` is the one that the claim names. */
type Check<Claim> = (claim: Claim, member: string | undefined, context: Context) => string | undefined;

/** The tolerance for the time of an event. Some lines have only whole seconds. */
export const SLACK_MS = 1_100;
/** A write disproves an outage only if it was sent and acknowledged at least this far inside. */
export const WRITE_MARGIN_MS = 100;
const NAMES_LEADER =
  /became leader at term|elected leader|changed leader from|entering leader state|New leader elected/;
/** A lease proves nothing if its holder is the candidate. */
const HAS_LEADER = /since we have a leader|vote: (\w+)\] ignored \w+ from (?!\1)|failed to heartbeat to/;
const CANDIDACY = /became (pre-)?candidate|entering candidate state/;

const CRASHES: readonly ActionType[] = ['kill', 'limit-memory', 'full-disk', 'damage-log'];
/** The actions that each of the lab's words for an outage is true of. The Raft loop of a server waits for its syncs. */
const OUTAGES: Readonly<Record<string, readonly ActionType[]>> = {
  ...Object.fromEntries(['crash', 'crashed', 'kill', 'killed'].map((word) => [word, CRASHES])),
  ...Object.fromEntries(['stop', 'stopped'].map((word) => [word, ['stop', 'remove', 'seal']])),
  ...Object.fromEntries(['pause', 'stalled'].map((word) => [word, ['pause', 'slow-disk']])),
  paused: ['pause'],
  'went-down': [...CRASHES, 'stop', 'remove'],
  'failed-start': ['damage-log', 'occupy-port', 'remove'],
  removal: ['remove'],
  seal: ['seal'],
};

/** What a line must contain to be a warning of each kind that the cases can cause. */
const WARNINGS: Readonly<Partial<Record<ServerWarningKind, RegExp>>> = {
  'slow-disk': /slow fdatasync|sync duration/,
  'slow-apply': /took too long/,
  'slow-heartbeat': /heartbeat on time/,
  'slow-read': /read ?index/i,
  'full-buffer': /buffer is full/,
  quota: /NOSPACE|quota|space exceeded|no space/,
  'no-space': /no space left/,
  'out-of-memory': /out of memory|cannot allocate/,
  fatal: /fatal|panic| C \| /,
  'peer-timeout': /timeout|deadline|timed out/,
  'peer-refused': /connection refused/,
  'peer-silent': /failed to contact|no acks received/,
  'higher-term': /higher term|newer term/,
  'cluster-mismatch': /cluster ID mismatch/,
  'unlisted-address': /newRaft/,
  'damaged-data': /crc mismatch|checksum error|out of range/,
  certificate: /tls|x509/i,
  membership: /no known peers|configuration|unable to get address/,
  'no-leader': /no (cluster )?leader|active cluster node not found/i,
};

export function toEpochMs({ diagnosis }: Context, ns: number | null): number {
  return ns === null ? diagnosis.toMs : diagnosis.fromMs + ns / 1e6;
}

function toInterval(context: Context, claim: During): Interval {
  return { fromMs: toEpochMs(context, claim.fromNs), toMs: toEpochMs(context, claim.toNs) };
}

function isWithin(ms: number, fromMs: number, toMs: number): boolean {
  return fromMs - SLACK_MS <= ms && ms <= toMs + SLACK_MS;
}

/** Returns the true loss of a leader at this time, or beyond it if the lab gives the time as a bound. */
export function findLoss(
  {
    node,
    atNs,
    happenedEarlier,
    happenedLater,
  }: Pick<ClaimOf<'leader-lost'>, 'node' | 'atNs' | 'happenedEarlier' | 'happenedLater'>,
  context: Context,
): Trouble | undefined {
  const member = findMember(context.history, node);

  return context.troubles.findLast(
    ({ lost, fromMs, toMs }) =>
      lost !== undefined &&
      lost.member === member &&
      isWithin(toEpochMs(context, atNs), happenedLater ? 0 : fromMs, happenedEarlier ? Infinity : toMs),
  );
}

/** Checks that one action of these types covers the claimed interval. */
function checkCovered(
  claim: During,
  member: string | undefined,
  context: Context,
  types: readonly ActionType[] = [],
): string | undefined {
  const claimed = toInterval(context, claim);
  const actions = context.history.actions.filter(
    (action) => types.includes(action.type) && (member ?? action.member) === action.member,
  );
  const action = actions.findLast(({ fromMs, toMs }) =>
    isWithin(claimed.fromMs, claim.beganLater ? 0 : fromMs, claim.beganEarlier ? Infinity : toMs),
  );
  if (action === undefined)
    return actions.some((one) => overlaps(one, claimed)) ? 'it began later' : 'that did not happen then';
  // A start that fails does not end the outage.
  const failedStart = context.history.actions.find(
    ({ type, fromMs }) =>
      OUTAGES['failed-start']!.includes(type) && isWithin(fromMs, action.toMs, action.toMs),
  );
  // A server needs time to start, and its peers need time to notice.
  const lateMs = claim.endedEarlier ? 0 : claimed.toMs - (failedStart ?? action).toMs;
  return lateMs > AFTERMATH_MS ? `it ended ${Math.round(lateMs)} ms earlier` : undefined;
}

function countLines(claim: During, member: string | undefined, pattern: RegExp, context: Context): number {
  const claimed = { ...toInterval(context, claim), ...(claim.beganLater && { toMs: Infinity }) };
  return context.history.lines.filter(
    (line) => line.member === member && overlaps(line, claimed, SLACK_MS) && pattern.test(line.text),
  ).length;
}

/** Returns the actions that could have had an effect in the interval. */
export function findActions({ actions }: History, time: Interval): Action[] {
  return actions.filter(({ fromMs, toMs }) =>
    overlaps({ fromMs: fromMs - SLACK_MS, toMs: toMs + AFTERMATH_MS }, time),
  );
}

export function isStarting({ truth }: History, ms: number): boolean {
  return ms < (truth.writes[0]?.[1] ?? Infinity);
}

const CHECKS: { readonly [Type in IncidentClaim['type']]: Check<ClaimOf<Type>> } = {
  'leader-lost'(claim, member, context) {
    const { lost, causes } = findLoss(claim, context) ?? {};
    if (lost === undefined || causes === undefined) return 'that leader was not lost then';
    const suffered = (types: readonly ActionType[] = []): boolean =>
      causes.some(({ action }) => action.member === member && types.includes(action.type));
    const successor = context.history.leaderships.find(({ term }) => term > lost.term)?.member;
    const isTrue: Record<typeof claim.how, boolean> = {
      'went-down': suffered(OUTAGES[claim.outage ?? 'went-down']),
      transferred:
        lost.didTransfer &&
        (claim.successor === undefined || findMember(context.history, claim.successor) === successor),
      'lost-quorum':
        lost.end === 'lost-quorum' ||
        suffered(['cut-off']) ||
        new Set(causes.map(({ action }) => action.member)).size > 1,
      'stepped-down': lost.end !== 'exited' && lost.end !== 'none',
      deposed: lost.end === 'higher-term',
      replaced: successor !== undefined,
      unknown: true,
    };
    const how = lost.didTransfer ? 'transfer' : lost.end;
    return isTrue[claim.how] ? undefined : `its leadership ended otherwise (${how})`;
  },
  'leader-elected'({ atNs, term, certainty }, member, context) {
    const atMs = toEpochMs(context, atNs);
    const isTrue = context.history.leaderships.some(
      (one) =>
        one.member === member &&
        (term ?? one.term) === one.term &&
        isWithin(atMs, one.elected.fromMs, certainty === 'logged' ? one.elected.toMs : Infinity),
    );
    return isTrue ? undefined : 'there was no such election';
  },
  'last-leader'({ atNs }, member, context) {
    const { leaderships } = context.history;
    const atMs = toEpochMs(context, atNs);
    const led = leaderships.findLast(
      (one) => one.member === member && isWithin(atMs, one.elected.fromMs, Infinity),
    );
    if (led === undefined) return 'it had not been elected by then';
    const isOutdated = leaderships.some(
      (one) => one.term > led.term && one.member !== member && context.lines.includes(one.elected),
    );
    return isOutdated ? 'the logs show a later leader' : undefined;
  },
  leaderless(claim, _, context) {
    const { fromMs, toMs } = toInterval(context, claim);
    const { length } = context.history.truth.writes.filter(
      ([sentMs, ackedMs]) => sentMs > fromMs + WRITE_MARGIN_MS && ackedMs < toMs - WRITE_MARGIN_MS,
    );
    return length === 0 ? undefined : `${length} writes were committed in that time`;
  },
  'no-leader-seen'(claim, _, context) {
    const { history, troubles, lines } = context;
    const time = toInterval(context, claim);
    const isInside = ({ fromMs, toMs }: Line): boolean =>
      fromMs > time.fromMs + SLACK_MS && toMs < time.toMs - SLACK_MS;
    if (lines.some((line) => isInside(line) && NAMES_LEADER.test(line.text)))
      return 'the logs name a leader in that time';
    const led = lines.filter((line) => isInside(line) && HAS_LEADER.test(line.text));
    if (new Set(led.map(({ member }) => member)).size * 2 > history.truth.members.length)
      return 'a majority logs that it has a leader in that time';
    const hadTrouble =
      isStarting(history, time.fromMs) ||
      findActions(history, time).length > 0 ||
      troubles.some((trouble) => overlaps(trouble, time, SLACK_MS));
    return hadTrouble ? undefined : 'the cluster was healthy then';
  },
  'node-down'(claim, member, context) {
    const problem = checkCovered(
      claim,
      member,
      context,
      claim.how === 'seal' && showsOnlySeal(member, context) ? ['seal', 'stop'] : OUTAGES[claim.how],
    );
    if (problem !== undefined || claim.beganEarlier || claim.how === 'stalled' || claim.how === 'seal')
      return problem;
    const fromMs = toEpochMs(context, claim.fromNs);
    const isOnTime = context.history.truth.lifetimes.some(
      ({ member: one, exitedMs }) =>
        one === member && exitedMs !== null && isWithin(fromMs, claim.beganLater ? 0 : exitedMs, exitedMs),
    );
    return isOnTime ? undefined : 'its process did not exit at that time';
  },
  // This claim names its member only in its title.
  'fault-active'(claim, _, context) {
    const member = claim.title.split(/[ ,:]+/).flatMap((word) => findMember(context.history, word) ?? [])[0];
    const types = claim.faultType === 'crash' ? OUTAGES['went-down'] : OUTAGES[claim.faultType];
    return member === undefined
      ? 'it names no member'
      : checkCovered({ ...claim, endedEarlier: true }, member, context, types);
  },
  // The alarm stops the whole cluster, so it may name any member.
  'space-alarm': (claim, _, context) => checkCovered(claim, undefined, context, ['fill-quota']),
  'slow-syncs': (claim, member, context) => checkCovered(claim, member, context, ['slow-disk']),
  'crash-loop'(claim, member, context) {
    const { length } = findActions(context.history, toInterval(context, claim)).filter(
      (action) => action.member === member && CRASHES.includes(action.type),
    );
    return length >= Math.max(2, claim.times) ? undefined : `it crashed ${length} times then`;
  },
  'cannot-catch-up': () => 'no case makes a node need a snapshot',
  'failed-elections'(claim, member, context) {
    const claimed = toInterval(context, claim);
    const won = context.history.leaderships.filter(
      (one) => one.member === member && overlaps(one.elected, claimed, 50),
    );
    const failed = countLines(claim, member, CANDIDACY, context) - won.length;
    return failed >= claim.times ? undefined : `it lost ${failed} elections then`;
  },
  'lost-contact'(claim, member, context) {
    const count = countLines(claim, member, /lost leader|heartbeat timeout reached/, context);
    if (count < claim.times) return `it logged ${count} such lines then`;
    if (claim.leader === null) return undefined;
    const leader = findMember(context.history, claim.leader);
    const { toMs } = toInterval(context, claim);
    const hadLed = context.history.leaderships.some(
      (one) => one.member === leader && one.elected.fromMs <= toMs,
    );
    return hadLed && leader !== member ? undefined : 'that was not its leader';
  },
  warnings(claim, member, context) {
    const pattern = WARNINGS[claim.about];
    if (pattern === undefined) return 'no case causes such a warning';
    const count = countLines(claim, member, pattern, context);
    if (count < claim.times) return `it logged ${count} such lines then`;
    const { history } = context;
    const peer = claim.peer === undefined ? undefined : findMember(history, claim.peer);
    if (claim.peer === undefined) return undefined;
    if (peer === undefined || peer === member) return 'there is no such peer';
    const time = toInterval(context, claim);
    // A connection that a fault has broken can time out long afterwards.
    const isAffected = history.actions.some(
      (action) => [member, peer].includes(action.member) && action.fromMs <= time.toMs + SLACK_MS,
    );
    const isAboutLink = claim.about.startsWith('peer-') || claim.about === 'cluster-mismatch';
    return !isAboutLink || isAffected || isStarting(history, time.fromMs)
      ? undefined
      : 'that link was healthy';
  },
};

/** Returns why a claim is false, or undefined if it is true. */
export function checkClaim(claim: IncidentClaim, context: Context): string | undefined {
  if (!Object.hasOwn(CHECKS, claim.type)) return 'the judge does not know this type of claim';
  if (claim.evidence.length === 0) return 'it has no evidence';
  const node = 'node' in claim ? claim.node : null;
  const member = node === null ? undefined : findMember(context.history, node);
  if (node !== null && member === undefined) return 'there is no such member';
  return (CHECKS[claim.type] as Check<IncidentClaim>)(claim, member, context);
}

/** Vault also seals itself when it shuts down. True if a member's lines show a seal, and no sign of a shutdown or a start. */
export function showsOnlySeal(member: string | undefined, { lines }: Context): boolean {
  const has = (pattern: RegExp): boolean =>
    lines.some((line) => line.member === member && pattern.test(line.text));
  return has(/marked as sealed|vault is sealed/) && !has(/shutdown triggered|proxy environment/);
}
