/** Makes the model of an incident in server logs. */
import { planRequestSchema } from '../../api/plan-schema.ts';
import { parseTimers } from '../../experiments/plan/parse-timers.ts';
import { checkTimers, getHeartbeatMs, getTimeoutMs } from '../../experiments/plan/timers.ts';
import { NoModelError, type IncidentModel } from '../../experiments/what-if/incident-model.ts';
import { toPlanSystem, usesMultiplier } from '../../experiments/what-if/system-settings.ts';
import type { Timers } from '../../explain/reproduction/cluster-settings.ts';
import { modelIncident } from '../../explain/reproduction/reproduce-incident.ts';
import { formatCause } from '../../explain/summary-layout/cause-list.ts';
import type { RunIncidents } from '../../explain/summary/load-incidents.ts';
import {
  isEtcdManaged,
  readEtcdDistribution,
  readLoggingSystems,
} from '../../formats/model/import-summary.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { formatMilliseconds } from '../../text/time-format.ts';
import type { TraceQueryFunction } from '../../trace/model/queries/query-function.ts';
import { listProfileSummaries } from '../content/bundled-resources.ts';
import { loadObservedDelays } from './observed-delays.ts';

/** The user's timers are invalid, or the input states others. */
export class InvalidTimersError extends NoModelError {}

/** A gap in a log shows that a member was down, even if it does not show why. These causes leave more doubt. */
const AMBIGUOUS_CAUSES = ['network', 'overloaded', 'slow-disk', 'disruptive-member'];

export async function modelLogs(
  ask: TraceQueryFunction,
  loaded: RunIncidents,
  incident: Incident | undefined,
  { timers, isBrief }: { readonly timers: string | undefined; readonly isBrief: boolean },
): Promise<IncidentModel> {
  if (incident === undefined) throw new NoModelError('The logs show no incident.');
  const { run, incidents, count } = loaded;
  const profiles = listProfileSummaries();
  const found = await modelIncident(ask, run, incident, profiles, {
    usesNames: true,
    isBrief,
    readTimers: (profile) => (timers === undefined ? undefined : readTimers(timers, profile)),
  });
  if ('reason' in found) throw new NoModelError(found.reason);
  const { text, model, assumptions, nodes, inputs, settings } = found.scenario;
  const { evidence, profile } = found;
  const { certainty, value: timeoutMs } = inputs.electionTimeoutMs;
  if (timers !== undefined && readTimers(timers, profile).timeoutMs !== timeoutMs)
    throw new InvalidTimersError(
      `The logs state an election timeout of ${formatMilliseconds(timeoutMs)}, so leave out your timers.`,
    );
  const needsTimers = evidence.timersLogged !== 'before' && (certainty !== 'known' || timers !== undefined);
  const { options } = run.info;
  const [cause] = incident.causes;
  const included = [incident, ...incidents.filter(found.includes)];
  const outages = included.flatMap(({ outage }) => outage?.ms ?? []);
  const later = included
    .slice(1)
    .map(
      ({ number, row }) => ` The same fault caused incident ${number}, at ${row.when}, which is included.`,
    );
  return {
    source: 'logs',
    incident: incident.number,
    ...(count > included.length && { incidentCount: count }),
    scenarios: [
      { text, assumptions: [...model, ...assumptions.filter((one) => !evidence.caveats.includes(one))] },
    ],
    famous: null,
    system: found.system,
    names: Object.fromEntries(nodes.flatMap(({ node, server }) => (server === null ? [] : [[node, server]]))),
    description: describeIncident(incident) + later.slice(0, 3).join(''),
    cause: cause?.kind ?? null,
    // Logs show only the time without a leader, from when a member noticed it.
    observed: outages.length === 0 ? null : { ms: outages.reduce((a, b) => a + b), isLowerBound: true },
    skippedMs: found.skippedMs,
    isEndless: false,
    isSlowdown: incident.kind === 'slow-syncs' && outages.length === 0,
    violatedRules: [],
    delays: await loadObservedDelays(ask, loaded, settings.heartbeatMs),
    logged: {
      inputs,
      ...evidence,
      isCauseInferred: cause?.certainty === 'likely' && AMBIGUOUS_CAUSES.includes(cause.kind),
      timers: needsTimers
        ? { form: usesMultiplier(profile) ? 'multiplier' : 'durations', given: timers ?? null }
        : undefined,
      // Some lines do not show whether k3s or RKE2 wrote them, and both take the same list.
      distribution: readEtcdDistribution(options) ?? (isEtcdManaged(options) ? 'rke2' : undefined),
      lacksPreVote: readLoggingSystems(options).some((one) => /^etcd (?:2|3\.[0-3])\./.test(one)),
    },
  };
}

function readTimers(text: string, profile: string): Timers {
  const timers = parseTimers(text.trim());
  if (typeof timers === 'string') throw new InvalidTimersError(`${timers}.`);
  const request = {
    system: toPlanSystem(profile) ?? 'etcd',
    zones: [{ name: 'a', members: 1 }],
    roundTrips: [],
    timers: [timers],
  };
  const [issue] = planRequestSchema.safeParse(request).error?.issues ?? [];
  if (issue) throw new InvalidTimersError(`"${text}" is invalid: ${issue.message}.`);
  const [refusal] = checkTimers(timers, { roundTripMs: 0, fsyncMs: 0, electionSyncs: 1 }).problems;
  if (refusal !== undefined) throw new InvalidTimersError(`"${text}" is invalid: ${refusal}`);
  return { timeoutMs: getTimeoutMs(timers), heartbeatMs: getHeartbeatMs(timers) };
}

export function describeIncident({ row, why, slowdownRank }: Incident): string {
  const what = slowdownRank === null ? row.what : `${row.what} ${row.writes}`;
  return why.isRepetition ? what : `${formatCause(why)}. ${what}`;
}
