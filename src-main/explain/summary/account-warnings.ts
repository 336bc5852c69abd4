/** Sorts the warnings of server logs into evidence of incidents, harmless messages, and all others. */
import type { Incident } from '../../formats/model/incidents.ts';
import type { WarningAccount, WarningGroup } from '../../formats/model/warning-account.ts';
import { toUtcTimestamp } from '../../text/utc-time.ts';
import { hasServerClocks } from '../../trace/model/coverage/coverage.ts';
import { readLoggedWarnings, WARNING_BINS, sumCounts } from '../../trace/model/logged-warnings.ts';
import type { LoggedMessage, LogLevel, WarningSpan } from '../../trace/model/logged-warnings.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import type { TimeInterval } from '../../trace/model/time-intervals.ts';
import { loadEach } from '../../trace/model/queries/batch-queries.ts';
import { isRejection } from '../causes/rejection-causes.ts';
import { loadRunEvents } from '../causes/run-events.ts';
import { WINDOW_NS } from '../causes/time-windows.ts';
import { CONSEQUENCES } from './add-troubles.ts';
import { ELECTION, explainWarning } from '../causes/explain-warning.ts';
import { isPlanned } from './opening/headline.ts';
import type { RunIncidents } from './load-incidents.ts';
import { STARTUP_WARNINGS } from './load-troubles.ts';
import { WHOLE_RUN } from './log-coverage.ts';

type Verdict = 'evidence' | 'harmless' | 'other';

/** The time around an incident, and the kinds of warning that its claims and causes cite. */
interface Scope extends TimeInterval {
  readonly cited: ReadonlySet<string>;
  readonly isExplained: boolean;
  readonly isPlanned: boolean;
  /** False for rejected connections, which explain no other warning. */
  readonly hasConsequences: boolean;
}

const TRANSIENT_REASON = 'Logged only while nodes started, stopped or transferred leadership';
const LEVEL_SCORES: Readonly<Record<LogLevel, number>> = { fatal: 100, error: 20, warning: 10, info: 0 };
const ONSET_SCORES = { incident: 12, middle: 9, start: 0 } as const;
/** Every outage causes some messages, so they say little about its cause. Neither do those of other programs. */
const USUAL_SCORE = -8;
/** The share of a log at each end that counts as its start or its end. */
const EDGE_SHARE = 0.1;

export async function accountForWarnings(
  ask: TraceQueryFunction,
  loaded: RunIncidents,
): Promise<WarningAccount> {
  const [stop] = hasServerClocks(loaded.run.info.coverage)
    ? (await ask('events', { ...WHOLE_RUN, limit: 1, filter: { kinds: ['run-stopped'] } })).events
    : [];
  const logged = stop?.event.kind === 'run-stopped' ? readLoggedWarnings(stop.event.warnings) : undefined;
  const scopes = logged?.messages.length
    ? await loadEach(loaded.incidents, (incident) => loadScope(ask, incident, loaded))
    : [];
  const recorded = logged?.messages.length ? (await loadRunEvents(ask, loaded.run)).warnings : [];
  const bursts = Map.groupBy(recorded, ({ about }) => about);
  const judged = (logged?.messages ?? [])
    .flatMap((message) => {
      const parts = Map.groupBy(message.spans, (span) => judgeSpan(message, span, scopes, loaded));
      if (parts.size === 0) parts.set(message.harmless === undefined ? 'other' : 'harmless', []);
      return [...parts].map(([verdict, spans]) => {
        const reason = verdict === 'harmless' && { reason: message.harmless ?? TRANSIENT_REASON };
        const explanation = verdict === 'other' && explainWarning(message, spans, bursts, loaded.run.info);
        const group = { ...toGroup(message, spans, loaded), ...reason, ...(explanation && { explanation }) };
        return { verdict, group, score: scoreGroup(group, message) };
      });
    })
    .sort((a, b) => b.score - a.score || b.group.count - a.group.count);
  const list = (wanted: Verdict, isInfo = false): WarningGroup[] =>
    judged.flatMap(({ verdict, group }) =>
      verdict === wanted && (group.level === 'info') === isInfo ? [group] : [],
    );
  const [evidence, harmless, other] = [list('evidence'), list('harmless'), list('other')];
  return {
    otherWarnings: other,
    harmlessWarnings: harmless,
    evidenceWarnings: evidence,
    infoFailures: list('other', true),
    lineCounts: logged
      ? {
          read: logged.lines,
          evidence: sumCounts(evidence),
          harmless: sumCounts(harmless),
          other: sumCounts(other),
        }
      : null,
    unreadLines: logged?.lost ?? [],
  };
}

async function loadScope(ask: TraceQueryFunction, incident: Incident, { run }: RunIncidents): Promise<Scope> {
  const { atNs, toNs, claims, causes, faults } = incident;
  const cited = new Set<string>();
  const observations = causes.flatMap(({ evidence }) => evidence.map(({ events }) => events));
  const ids = [...claims.map(({ evidence }) => evidence), ...observations].flatMap((events) =>
    events.slice(0, 2),
  );
  for (const id of new Set(ids)) {
    const event = (await ask('event', { id }))?.event;
    if (event?.kind === 'complaint') cited.add(event.about);
  }
  if (cited.has('failed-start')) cited.add('fatal');
  if (cited.has('own-cluster') || cited.has('unlisted-server')) cited.add('membership');
  if (cited.has('loopback-peer')) cited.add('peer-refused');
  if (cited.has('quota')) cited.add('quota-cleared');
  const ends = [...faults, ...claims].map((part) => ('toNs' in part ? (part.toNs ?? Infinity) : 0));
  return {
    fromNs: atNs - WINDOW_NS.consequences,
    toNs: Math.max(toNs ?? Infinity, ...ends) + WINDOW_NS.consequences,
    cited,
    isExplained: causes[0]?.kind !== 'unknown',
    isPlanned: isPlanned(incident, run.info),
    hasConsequences: !isRejection(incident),
  };
}

function judgeSpan(
  message: LoggedMessage,
  span: WarningSpan,
  scopes: readonly Scope[],
  loaded: RunIncidents,
): Verdict {
  const { harmless, meanings } = message;
  if (harmless !== undefined) return 'harmless';
  const covering = scopes.filter(({ fromNs, toNs }) => fromNs <= span.fromNs && span.toNs <= toNs);
  if (covering.some(({ cited }) => meanings.some((meaning) => cited.has(meaning)))) return 'evidence';
  const around = covering.filter(({ hasConsequences }) => hasConsequences);
  if (isPartOfStart(message, span, loaded)) return 'harmless';
  if (!isUsual(message, CONSEQUENCES) || around.length === 0) return 'other';
  // Without timestamps, a line may have been written long after the incident.
  if (loaded.run.info.coverage.times === 'none') return 'other';
  if (around.every((scope) => scope.isPlanned)) return message.isTransient ? 'harmless' : 'evidence';
  return around.every(({ isExplained }) => isExplained) ? 'evidence' : 'other';
}

/** The warnings of a start are harmless only if the start succeeded. */
function isPartOfStart(
  message: LoggedMessage,
  span: WarningSpan,
  { startupEndNs, run }: RunIncidents,
): boolean {
  if (startupEndNs <= 0 || run.elections.length === 0) return false;
  if (span.toNs <= startupEndNs) return isUsual(message, STARTUP_WARNINGS);
  if (run.info.coverage.times === 'none') return false;
  // A member may join after the first election. If it fails to, it repeats the message until its log ends.
  const endNs = Math.min(
    startupEndNs + WINDOW_NS.startup,
    run.logs?.find(({ node }) => node === span.node)?.toNs ?? 0,
  );
  const isRepeated = ({ node, fromNs, toNs }: WarningSpan): boolean =>
    node === span.node && toNs >= endNs && fromNs < endNs + WINDOW_NS.probe;
  return message.isTransient === true && span.toNs < endNs && !message.spans.some(isRepeated);
}

/** True if the message says nothing beyond the course of an election and the given kinds of warning. */
function isUsual({ meanings, isTransient }: LoggedMessage, kinds: ReadonlySet<string>): boolean {
  // A failed link whose error the lab could not classify may have any cause.
  const rest = meanings.filter((meaning) => meaning !== 'link');
  if (rest.length < meanings.length && rest.every((meaning) => ELECTION.has(meaning)))
    return isTransient === true;
  return (
    isTransient === true ||
    (rest.length > 0 && rest.every((meaning) => ELECTION.has(meaning) || kinds.has(meaning)))
  );
}

function toGroup(
  { message, example, level, count, samples, spans: [sampled] }: LoggedMessage,
  spans: readonly WarningSpan[],
  { run: { info, logs }, incidents }: RunIncidents,
): WarningGroup {
  const members = [...new Set(spans.map(({ node }) => node))].sort();
  const isOwnExample = example !== undefined && spans[0] === sampled;
  const group = {
    message,
    ...(isOwnExample && { example }),
    level,
    count: spans.length === 0 ? count : sumCounts(spans),
    members,
    samples,
  };
  if (spans.length === 0 || info.coverage.times === 'none')
    return {
      ...group,
      firstNs: null,
      lastNs: null,
      first: null,
      last: null,
      onset: null,
      continues: false,
      histogram: [],
    };
  const { fromNs: firstNs, node } = spans.reduce((first, span) =>
    span.fromNs < first.fromNs ? span : first,
  );
  const lastNs = spans.reduce((last, { toNs }) => Math.max(last, toNs), 0);
  const histogram = Array.from({ length: WARNING_BINS }, () => 0);
  for (const span of spans) {
    const bin = Math.min(
      Math.floor(((span.fromNs + span.toNs) / 2 / (info.durationNs + 1)) * WARNING_BINS),
      WARNING_BINS - 1,
    );
    histogram[bin] = (histogram[bin] ?? 0) + span.count;
  }
  const log = logs?.find((candidate) => candidate.node === node) ?? { fromNs: 0, toNs: info.durationNs };
  // A message that repeats once a minute may have been going on when the log began, even if it appears a minute later.
  const periodNs = group.count > 2 ? (lastNs - firstNs) / (group.count - 1) : 0;
  const isLate =
    firstNs - log.fromNs >
    Math.max(periodNs, Math.min((log.toNs - log.fromNs) * EDGE_SHARE, WINDOW_NS.troubleGap));
  const isNear = incidents.some(
    ({ atNs }) => Math.abs(firstNs - atNs) <= (isLate ? WINDOW_NS.consequences : WINDOW_NS.sameFailure),
  );
  return {
    ...group,
    firstNs,
    lastNs,
    first: toUtcTimestamp(info.startedAt, firstNs) ?? null,
    last: toUtcTimestamp(info.startedAt, lastNs) ?? null,
    onset: isNear ? 'incident' : isLate ? 'middle' : 'start',
    continues:
      periodNs > 0 &&
      lastNs - firstNs >= WINDOW_NS.settles &&
      info.durationNs - lastNs <= Math.max(periodNs, (lastNs - firstNs) / WARNING_BINS),
    histogram,
  };
}

function scoreGroup({ level, onset, members }: WarningGroup, message: LoggedMessage): number {
  const saysLittle = members.length === 0 || isUsual(message, CONSEQUENCES);
  return LEVEL_SCORES[level] + ONSET_SCORES[onset ?? 'start'] + (saysLittle ? USUAL_SCORE : 0);
}
