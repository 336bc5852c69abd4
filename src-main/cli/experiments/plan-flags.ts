/** Parses the flags of `quorum-lab plan` into a request. */
import { existsSync, statSync } from 'node:fs';
import { planRequestSchema } from '../../api/plan-schema.ts';
import {
  PLAN_LIMITS,
  PLAN_SYSTEMS,
  type PlanRequest,
  type PlanTimers,
  type PlanZone,
  type ZoneRoundTrip,
} from '../../experiments/model/plan-request.ts';
import { parseTimers } from '../../experiments/plan/parse-timers.ts';
import { PlanError } from '../../experiments/plan/plan-error.ts';
import { readFsyncHistogram } from '../../experiments/plan/scrape.ts';
import { parseDuration } from '../../text/parse-duration.ts';
import { readText, type SizeLimit } from '../../scenarios/text-file.ts';
import { parseChoiceFlag, rejectCommaInNumber, UsageError } from '../output.ts';

export interface PlanFlags {
  system: string;
  zones: string[];
  rtt?: string[];
  clientsIn?: string;
  fsync?: string[];
  fsyncsPerSecond?: string;
  timers?: string[];
  stall?: string;
  trials: string;
  out?: string;
  force?: boolean;
  details?: boolean;
  json?: boolean;
}

/** The flag that sets each field of a request. */
export const FLAG_NAMES: Readonly<Record<keyof PlanRequest, string>> = {
  system: '--system',
  zones: '--zones',
  roundTrips: '--rtt',
  clientsIn: '--clients-in',
  fsync: '--fsync',
  fsyncsPerSecond: '--fsyncs-per-second',
  timers: '--timers',
  stallMs: '--stall',
};

/** Throws {@link UsageError} if a flag is invalid, and FileError if the scrape cannot be read. */
export function readPlanRequest(flags: PlanFlags): PlanRequest {
  rejectCommaInNumber('--fsyncs-per-second', flags.fsyncsPerSecond ?? '');
  const zones = splitList(flags.zones).map(parseZone);
  const parsed = planRequestSchema.safeParse({
    system: parseChoiceFlag('--system', PLAN_SYSTEMS, flags.system.toLowerCase()),
    zones,
    roundTrips: parseRoundTrips(splitList(flags.rtt), zones),
    clientsIn: flags.clientsIn,
    fsync: flags.fsync === undefined ? undefined : readFsync(flags.fsync),
    fsyncsPerSecond: flags.fsyncsPerSecond === undefined ? undefined : Number(flags.fsyncsPerSecond),
    timers: splitList(flags.timers).map(parseTimersFlag),
    stallMs: flags.stall === undefined ? undefined : parseDurationFlag('--stall', flags.stall),
  } satisfies PlanRequest);
  if (parsed.success) return parsed.data;
  const [issue] = parsed.error.issues;
  throw new UsageError(`${FLAG_NAMES[issue?.path[0] as keyof PlanRequest]}: ${issue?.message}.`);
}

function splitList(values: readonly string[] = []): string[] {
  return values.flatMap((value) => value.split(',')).map((item) => item.trim());
}

function parseDurationFlag(flag: string, text: string): number {
  rejectCommaInNumber(flag, text);
  const ms = parseDuration(text);
  if (ms === undefined)
    throw new UsageError(`${flag}: "${text}" is not a duration. Include a unit, as in 40ms or 2s.`);
  // Removes the rounding error of a fraction of a second.
  return Number(ms.toPrecision(12));
}

function parseZone(text: string): PlanZone {
  const [, name, members] = /^([^=]+)=\s*(\d+)$/.exec(text) ?? [];
  if (name === undefined)
    throw new UsageError(
      `--zones: "${text}" is not a zone and its number of nodes. Write, for example, a=2,b=1.`,
    );
  return { name: name.trim(), members: Number(members) };
}

/** A time without a pair applies to all pairs of different zones that are not listed, or within the only zone. */
function parseRoundTrips(items: readonly string[], zones: readonly PlanZone[]): ZoneRoundTrip[] {
  const names = zones.map(({ name }) => name);
  const listed = items.filter((item) => item.includes('=')).map((item) => parsePair(item, names));
  const [rest, second] = items
    .filter((item) => !item.includes('='))
    .map((item) => parseDurationFlag('--rtt', item));
  if (rest === undefined) return listed;
  if (second !== undefined)
    throw new UsageError('--rtt: only one time can be without a pair of zones, such as a-b=40ms.');
  const unlisted = names
    .flatMap((one, at) => names.slice(names.length === 1 ? 0 : at + 1).map((other) => [one, other] as const))
    .filter((pair) => !listed.some(({ between }) => between.toSorted().join() === pair.toSorted().join()));
  return [...listed, ...unlisted.map((between) => ({ between, ms: rest }))];
}

/** Zone names can contain hyphens, so the pair is matched against the known names. */
function parsePair(item: string, names: readonly string[]): ZoneRoundTrip {
  const at = item.indexOf('=');
  const pair = item.slice(0, at).trim();
  const [between, ambiguous] = names
    .flatMap((one) => names.map((other) => [one, other] as const))
    .filter((zones) => zones.join('-') === pair);
  if (between === undefined)
    throw new UsageError(
      `--rtt: "${pair}" is not two zones joined by a hyphen. The zones are ${names.join(', ')}.`,
    );
  if (ambiguous !== undefined && new Set(names).size === names.length)
    throw new UsageError(`--rtt: "${pair}" can mean more than one pair of zones. Rename a zone.`);
  return { between, ms: parseDurationFlag('--rtt', item.slice(at + 1)) };
}

function parseTimersFlag(text: string): PlanTimers {
  const timers = parseTimers(text);
  if (typeof timers === 'string') throw new UsageError(`--timers: ${timers}.`);
  return timers;
}

/** Joins the scrapes, and keeps the longest of the durations. */
function readFsync(values: readonly string[]): NonNullable<PlanRequest['fsync']> {
  const files = values.filter((value) => parseDuration(value) === undefined);
  const times = values.filter((value) => !files.includes(value));
  const ms = Math.max(...times.map((time) => parseDurationFlag('--fsync', time)));
  if (files.length === 0) return { ms };
  return { scrape: files.map(readScrape).join('\n'), ...(times.length > 0 && { ms }) };
}

export const SCRAPE_LIMIT: SizeLimit = {
  bytesMax: PLAN_LIMITS.scrapeChars,
  message: `a scrape can have at most ${PLAN_LIMITS.scrapeChars / 2 ** 20} MiB. Keep only the lines that contain "wal_fsync" or "round_trip"`,
};

/** Checks each file by itself, so that an error names its file and line, and no file is silently ignored. */
function readScrape(value: string): string {
  rejectCommaInNumber('--fsync', value);
  if (!existsSync(value))
    throw new UsageError(
      /^https?:/.test(value)
        ? '--fsync: this command never contacts a server. Save the scrape in a file, and give its path.'
        : `--fsync: "${value}" is neither a duration such as 2ms nor an existing file.`,
    );
  if (statSync(value).size > SCRAPE_LIMIT.bytesMax)
    throw new UsageError(`${value}: ${SCRAPE_LIMIT.message}.`);
  const text = readText(value, PLAN_LIMITS.scrapeChars);
  try {
    readFsyncHistogram(text);
  } catch (error) {
    throw error instanceof PlanError ? new UsageError(`${value}: ${error.message}`, { cause: error }) : error;
  }
  return text;
}
