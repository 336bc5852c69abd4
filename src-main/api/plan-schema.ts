/**
 * Validates the question of `quorum-lab plan`, for both the command and the window. Problems that depend on a
 * scrape, such as a missing round-trip time, are found when the plan is computed.
 */
import { z } from 'zod';
import {
  PLAN_LIMITS,
  PLAN_SYSTEM_NAMES,
  PLAN_SYSTEMS,
  type PlanRequest,
} from '../experiments/model/plan-request.ts';

// Disable zod's JIT before any schema is created. Otherwise zod tests whether `eval` is available, which
// violates the window's content security policy.
z.config({ jitless: true });

const zoneName = z.string().regex(/^[A-Za-z][A-Za-z0-9_-]{0,31}$/, {
  error: ({ input }) =>
    `the zone name ${JSON.stringify(String(input).slice(0, 40))} must start with a letter from a to z, and have at most 32 such letters, digits, hyphens and underscores`,
});

function createPositiveSchema(what: string, max: number, unit: string): z.ZodNumber {
  const message = `${what} must be greater than 0 and at most ${max}${unit}`;
  return z.number(message).gt(0, message).max(max, message);
}

const MEMBERS = `the number of nodes in a zone must be an integer from 0 to ${PLAN_LIMITS.members}`;
const ROUND_TRIP = `a round-trip time must be from 0 to ${PLAN_LIMITS.roundTripMs} ms`;
const TIMER = "etcd's timers must be whole milliseconds from 1 to 600000";
const MULTIPLIER = `the multiplier must be an integer from 1 to ${PLAN_LIMITS.multiplier}`;
const timerMs = z.int(TIMER).min(1, TIMER).max(600_000, TIMER);
const fsyncMs = createPositiveSchema('the fsync time', PLAN_LIMITS.diskMs, ' ms');

const fields = z.strictObject({
  system: z.enum(PLAN_SYSTEMS, `the system must be one of ${PLAN_SYSTEMS.join(', ')}`),
  zones: z
    .array(
      z.strictObject({
        name: zoneName,
        members: z.int(MEMBERS).min(0, MEMBERS).max(PLAN_LIMITS.members, MEMBERS),
      }),
    )
    .max(PLAN_LIMITS.zones, `a plan can have at most ${PLAN_LIMITS.zones} zones`),
  roundTrips: z
    .array(
      z.strictObject({
        between: z.tuple([zoneName, zoneName]).readonly(),
        ms: z.number(ROUND_TRIP).min(0, ROUND_TRIP).max(PLAN_LIMITS.roundTripMs, ROUND_TRIP),
      }),
    )
    .max(PLAN_LIMITS.zones ** 2),
  clientsIn: zoneName.optional(),
  fsync: z
    .union([
      z.strictObject({ ms: fsyncMs }),
      z.strictObject({
        ms: fsyncMs.optional(),
        scrape: z
          .string()
          .max(PLAN_LIMITS.scrapeChars, `a scrape can have at most ${PLAN_LIMITS.scrapeChars / 2 ** 20} MiB`),
      }),
    ])
    .optional(),
  fsyncsPerSecond: createPositiveSchema('the fsyncs per second', PLAN_LIMITS.fsyncsPerSecond, '').optional(),
  timers: z
    .array(
      z.union(
        [
          z.strictObject({ heartbeatMs: timerMs, electionMs: timerMs }),
          z.strictObject({
            multiplier: z.int(MULTIPLIER).min(1, MULTIPLIER).max(PLAN_LIMITS.multiplier, MULTIPLIER),
          }),
        ],
        `${TIMER}, and ${MULTIPLIER}`,
      ),
    )
    .max(PLAN_LIMITS.timers, `a plan can add at most ${PLAN_LIMITS.timers} timer settings`)
    .optional(),
  stallMs: createPositiveSchema('the stall', PLAN_LIMITS.diskMs, ' ms').optional(),
});

/** Reports the fields that contradict each other. */
function checkConsistency(request: PlanRequest, context: z.RefinementCtx): void {
  const report = (field: keyof PlanRequest, message: string): void =>
    context.addIssue({ code: 'custom', path: [field], message });
  const names = request.zones.map(({ name }) => name);
  const unknownZone = (name: string): string => `unknown zone "${name}"; the zones are ${names.join(', ')}`;

  const repeated = names.find((name, at) => names.indexOf(name) !== at);
  if (repeated !== undefined) report('zones', `the zone "${repeated}" is listed twice`);
  const members = request.zones.reduce((sum, zone) => sum + zone.members, 0);
  if (members < 1 || members > PLAN_LIMITS.members)
    report('zones', `a cluster must have 1 to ${PLAN_LIMITS.members} nodes, but the zones have ${members}`);

  const timesByPair = new Map<string, number>();
  for (const { between, ms } of request.roundTrips) {
    const unknown = between.find((name) => !names.includes(name));
    if (unknown !== undefined) report('roundTrips', unknownZone(unknown));
    const pair = between.toSorted().join(' and ');
    if ((timesByPair.get(pair) ?? ms) !== ms)
      report('roundTrips', `there are two different round-trip times between ${pair}`);
    timesByPair.set(pair, ms);
  }
  if (request.clientsIn !== undefined && !names.includes(request.clientsIn))
    report('clientsIn', `${unknownZone(request.clientsIn)}. For clients elsewhere, add a zone with 0 nodes`);

  const isEtcd = request.system === 'etcd';
  if (request.timers?.some((timers) => 'multiplier' in timers === isEtcd) === true)
    report(
      'timers',
      isEtcd
        ? 'etcd takes a heartbeat interval and an election timeout, such as 100ms/1000ms'
        : `${PLAN_SYSTEM_NAMES[request.system]} scales all its timers with one multiplier; give a number from 1 to ${PLAN_LIMITS.multiplier}`,
    );
}

/** The first element of an issue's path names the field of the request. */
export const planRequestSchema: z.ZodType<PlanRequest, PlanRequest> = fields.superRefine(checkConsistency);
