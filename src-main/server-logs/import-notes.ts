/**
 * Builds the notes for a run imported from logs: which logs are missing or incomplete, and how far the clocks
 * were off.
 */
import { formatUtcTime } from '../text/utc-time.ts';
import type { NodeId } from '../consensus/replica.ts';
import { toCommonClock, type ClockOffset, type ServerClock } from './clocks/clocks.ts';
import { findSkippedHour } from './clocks/daylight-saving.ts';
import type { LogGap } from './inference/log-gaps.ts';
import type { ClockStep } from './reading/server-log.ts';
import type { ClusterMembers } from './servers/cluster-members.ts';
import { UNNAMED, type MemberRegistry } from './servers/member-registry.ts';
import type { ServerWithLogs } from './servers/servers.ts';

export interface ImportNote {
  readonly text: string;
  /** The time range that the note refers to, on the common clock. Absent if it refers to the whole run. */
  readonly fromUs?: number;
  readonly toUs?: number;
}

interface ImportNotesInput extends ClusterMembers {
  readonly members: MemberRegistry;
  readonly servers: readonly ServerWithLogs[];
  readonly clocks: readonly ServerClock[];
  readonly holes: readonly LogGap[];
  readonly areTermsCounted: boolean;
  readonly contradictions: readonly ImportNote[];
}

const COUNTED_TERMS: ImportNote = {
  text: 'These nodes do not log their terms, so the lab counts them: the first leader has term 1, the next term 2, and so on. The real terms are unknown.',
};

const TITLE_LENGTH_MAX = 120;
const SECOND_US = 1_000_000;
const MINUTE_US = 60 * SECOND_US;
/** The smallest clock offset worth reporting. Clocks synchronised by NTP differ by less. */
const NOTABLE_US = SECOND_US / 4;
const SURE_US = 2 * SECOND_US;
/** The limit on notes about the steps of one clock. */
const STEPS_MAX = 5;
/** A longer silence is not suspected of hiding the start of daylight saving time. */
const SKIPPING_SILENCE_MAX_US = 180 * MINUTE_US;

/** @param hasUnreadLogs True if a log file had no line that the lab recognises as one of this cluster. */
export function buildImportNotes(cluster: ImportNotesInput, hasUnreadLogs = false): ImportNote[] {
  const { members, clusterSize, clocks, areTermsCounted, contradictions } = cluster;
  const nodes = cluster.nodes.map(members.displayNameOf);
  const servers = cluster.servers.map((server) => ({ ...server, node: members.displayNameOf(server.node) }));
  const holes = cluster.holes.map((hole) => ({ ...hole, node: members.displayNameOf(hole.node) }));
  const logging = new Set(servers.map(({ node }) => node));
  const missing = nodes.filter((node) => !logging.has(node));
  return [
    ...contradictions,
    ...(areTermsCounted ? [COUNTED_TERMS] : []),
    ...missing.map((node) => ({
      text:
        clusterSize === 'unknown'
          ? `No log could be matched with ${node}, which may be another name of a listed node. To match them, name each file after its node’s id.`
          : hasUnreadLogs
            ? `No lines of ${node} were recognised. Its state was inferred from the other logs.`
            : `No log was provided for ${node}. Its state was inferred from the other logs.`,
    })),
    ...servers.filter(({ isNamedByFile }) => isNamedByFile).map(remarkOnName),
    // No log level makes CockroachDB log elections. The choice of the group has a note on that.
    ...servers
      .filter(({ logs }) =>
        logs.every(({ shared, system }) => shared.length === 0 && system !== 'CockroachDB'),
      )
      .map(remarkOnLevel),
    ...servers.flatMap((server, at) => remarksOnSteps(server, clocks[at] ?? { settings: [] })),
    ...servers.flatMap(({ node, logs }, at) => {
      const isZoned = logs.every((log) => log.isZoned);
      return remarksOnClock(node, clocks[at]?.settings ?? [], isZoned, servers.length);
    }),
    ...holes.map(remarkOnHole),
    ...remarksOnEnds(servers, clocks, holes),
  ];
}

/** Splits a note into the title and the note of its bookmark. */
export function splitImportNote(text: string): { title: string; note: string } {
  const [title = text, ...rest] = text.split(/(?<=\.) /);
  return title.length > TITLE_LENGTH_MAX
    ? { title: `${title.slice(0, TITLE_LENGTH_MAX - 1)}…`, note: text }
    : { title, note: rest.join(' ') };
}

function remarkOnName({ node }: ServerWithLogs): ImportNote {
  return {
    text: `The log of ${node} does not identify the node that wrote it${node === UNNAMED ? '' : ', so the node is named after its file'}.`,
  };
}

function remarkOnLevel({ node }: ServerWithLogs): ImportNote {
  return {
    text: `The log of ${node} contains no election messages. Servers log them at level INFO or a more detailed one.`,
  };
}

function remarksOnSteps({ node, logs }: ServerWithLogs, clock: ServerClock): ImportNote[] {
  const steps = new Map(logs.flatMap(({ clockSteps = [] }) => clockSteps.map((step) => [step.atUs, step])));
  const back = [...steps.values()].slice(0, STEPS_MAX).map((step) => {
    const atUs = toCommonClock(clock, step.atUs);
    return { text: describeStep(node, step, atUs), fromUs: atUs, toUs: atUs };
  });
  // A clock that is set forward looks like a silence, so the times are left as they are.
  const forward = logs
    .flatMap(({ isZoned, silences }) => (isZoned ? [] : silences))
    .filter(({ fromUs, toUs }) => toUs - fromUs <= SKIPPING_SILENCE_MAX_US && findSkippedHour(fromUs, toUs))
    .slice(0, 1)
    .map((silence) => {
      const [fromUs, toUs] = [toCommonClock(clock, silence.fromUs), toCommonClock(clock, silence.toUs)];
      const text = `The clock of ${node} may have been set forward by 1 h for daylight saving time. Its log has no time zone, and no lines between ${formatUtcTime(fromUs)} and ${formatUtcTime(toUs)}. A duration that includes that time may be 1 h too long.`;
      return { text, fromUs, toUs };
    });
  return [...back, ...forward];
}

function describeStep(node: NodeId, { kind, backUs }: ClockStep, atUs: number): string {
  const step = `${span(backUs)} at ${formatUtcTime(atUs)}`;
  if (kind === 'adjustment')
    return `The clock of ${node} was set back by at least ${step}. The times of its lines were adjusted to keep their order, so durations around that time are uncertain.`;
  const verb = kind === 'daylight saving' ? 'was' : 'was probably';
  return `The clock of ${node} ${verb} set back by ${step}, when daylight saving time ended. Its later lines are shown ${span(backUs)} after their timestamps.`;
}

function remarksOnClock(
  node: NodeId,
  settings: readonly ClockOffset[],
  isZoned: boolean,
  servers: number,
): ImportNote[] {
  const [first] = settings;
  const last = settings.at(-1);
  if (first === undefined || last === undefined || servers < 2) return [];
  const remarks: ImportNote[] = [];
  const isMoved = Math.abs(first.aheadUs - last.aheadUs) >= NOTABLE_US;
  if (isMoved)
    remarks.push({
      text: `The clock of ${node} was changed or drifted during the run. It was ${formatOffset(first.aheadUs)} at first and ${formatOffset(last.aheadUs)} at the end.`,
      fromUs: last.fromUs,
      toUs: last.fromUs,
    });
  else if (Math.abs(last.aheadUs) >= NOTABLE_US) {
    const zone = isZoned ? '' : ', including any time zone difference, because its log has no time zone';
    remarks.push({
      text: `The clock of ${node} was ${formatOffset(last.aheadUs)}${formatUncertainty(last)}${zone}.`,
    });
  }
  if (last.uncertaintyUs === Infinity && remarks.length === 0)
    remarks.push({
      text: `The clock of ${node} could not be verified against other logs, so its timestamps are trusted.`,
    });
  else if (last.uncertaintyUs > SURE_US && Math.abs(last.aheadUs) < NOTABLE_US)
    remarks.push({
      text: `The clock of ${node} is assumed to be correct, but may have been off by up to ${span(last.uncertaintyUs)}.`,
    });
  return remarks;
}

function formatOffset(aheadUs: number): string {
  if (Math.abs(aheadUs) < NOTABLE_US) return 'correct';
  return `${span(Math.abs(aheadUs))} ${aheadUs > 0 ? 'ahead' : 'behind'}`;
}

function formatUncertainty({ uncertaintyUs }: ClockOffset): string {
  return uncertaintyUs === Infinity ? '' : ` (± ${span(Math.max(uncertaintyUs, 1_000))})`;
}

function remarkOnHole({ node, fromUs, toUs }: LogGap): ImportNote {
  if (fromUs === -Infinity)
    return {
      text: `The log of ${node} starts at ${formatUtcTime(toUs)}, but the node was active earlier. An older log file may be missing.`,
      toUs,
    };
  if (toUs === Infinity)
    return {
      text: `The log of ${node} ends at ${formatUtcTime(fromUs)}, but the node was active later. A newer log file may be missing.`,
      fromUs,
    };
  return {
    text: `The log of ${node} is missing lines between ${formatUtcTime(fromUs)} and ${formatUtcTime(toUs)}. Other nodes responded to it during that time.`,
    fromUs,
    toUs,
  };
}

/** Reports logs that cover much less time than the others, even if nothing proves that lines are missing. */
function remarksOnEnds(
  servers: readonly ServerWithLogs[],
  clocks: readonly ServerClock[],
  holes: readonly LogGap[],
): ImportNote[] {
  const ranges = servers.map(({ node, logs }, at) => {
    const clock = clocks[at] ?? { settings: [] };
    const longestUs = Math.max(
      0,
      ...logs.flatMap(({ silences }) => silences.map(({ fromUs, toUs }) => toUs - fromUs)),
    );
    return {
      node,
      fromUs: toCommonClock(clock, logs[0]?.firstUs ?? 0),
      toUs: toCommonClock(clock, logs.at(-1)?.lastUs ?? 0),
      usualUs: Math.max(MINUTE_US, longestUs),
    };
  });
  const firstUs = Math.min(...ranges.map(({ fromUs }) => fromUs));
  const lastUs = Math.max(...ranges.map(({ toUs }) => toUs));
  return ranges.flatMap(({ node, fromUs, toUs, usualUs }) => {
    const nodeGaps = holes.filter((hole) => hole.node === node);
    const remarks: ImportNote[] = [];
    if (fromUs - firstUs > usualUs && !nodeGaps.some((hole) => hole.fromUs === -Infinity))
      remarks.push({
        text: `The log of ${node} starts ${span(fromUs - firstUs)} later than the earliest log.`,
        toUs: fromUs,
      });
    if (lastUs - toUs > usualUs && !nodeGaps.some((hole) => hole.toUs === Infinity))
      remarks.push({
        text: `The log of ${node} ends ${span(lastUs - toUs)} earlier than the latest log.`,
        fromUs: toUs,
      });
    return remarks;
  });
}

/** Formats a duration, such as `5 h 30 min`, `3.0 s` or `4 ms`. */
function span(us: number): string {
  if (us < SECOND_US) return `${Math.ceil(us / 1_000)} ms`;
  if (us < MINUTE_US) return `${(us / SECOND_US).toFixed(1)} s`;
  const minutes = Math.round(us / MINUTE_US);
  const hours = Math.floor(minutes / 60);
  const rest = minutes % 60;
  return [...(hours > 0 ? [`${hours} h`] : []), ...(rest > 0 ? [`${rest} min`] : [])].join(' ');
}
