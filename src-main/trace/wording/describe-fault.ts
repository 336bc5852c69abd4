/** Describes faults for users. */
import { pluralizePlain } from '../../text/words.ts';
import type { DelayDistribution, Fault } from '../model/faults/fault.ts';
import { isLinkFault } from '../model/faults/fault.ts';

/** Describes a fault as a lower-case phrase without a full stop: `loss of 10% on n1>n2`. */
export function describeFault(fault: Fault): string {
  if (!isLinkFault(fault)) return phrase`${describeNodeFault(fault)} on ${fault.node}`;
  const { links } = fault;
  const shown = links.length > 4 ? describeLinkCount(links) : links.map(field).join(', ');
  const only =
    'messages' in fault && fault.messages !== undefined
      ? ` (${fault.messages.map(field).join(' and ')} only)`
      : '';
  return phrase`${describeLinkFault(fault)}${only} on ${shown}`;
}

/** Counts links as the picture draws them: one for each pair of nodes. */
export function describeLinkCount(directions: readonly string[]): string {
  const pairs = new Set(directions.map((link) => link.split('>').sort().join())).size;
  const oneWay = 2 * pairs - new Set(directions).size;
  const links = pluralizePlain(pairs, 'link');
  if (oneWay === 0) return links;
  return oneWay === pairs ? `${links} in one direction` : `${links}, ${oneWay} of them in one direction`;
}

/**
 * Describes a fault read from a trace. Returns undefined if the fault is unknown or malformed, as it may be
 * in external or newer traces. It does not validate with the fault schema, because importing that would more
 * than double the reader's load time.
 */
export function describeRecordedFault(fault: unknown): string | undefined {
  try {
    return describeFault(fault as Fault);
  } catch {
    // A field is missing or has the wrong type.
    return undefined;
  }
}

/** Describes a delay distribution: `20 ms ± 5 ms`. */
function describeDelayDistribution(distribution: DelayDistribution): string {
  switch (distribution.kind) {
    case 'fixed':
      return phrase`${distribution.ms} ms`;
    case 'uniform':
      return phrase`${distribution.minMs} to ${distribution.maxMs} ms`;
    case 'normal':
      return phrase`${distribution.meanMs} ms ± ${distribution.deviationMs} ms`;
    case 'exponential':
      return phrase`${distribution.meanMs} ms on average (exponential)`;
    case 'pareto':
      return phrase`at least ${distribution.minMs} ms (Pareto, shape ${distribution.shape})`;
    case 'histogram':
      return phrase`up to ${distribution.buckets.findLast(({ count }) => count > 0)?.upToMs} ms (histogram)`;
    case 'wan':
      return phrase`the WAN latency from ${distribution.from} to ${distribution.to}`;
  }
}

function describeLinkFault(fault: Extract<Fault, { links: unknown }>): string {
  switch (fault.type) {
    case 'partition':
      return fault.shape === undefined ? 'partition' : phrase`partition (${fault.shape})`;
    case 'delay':
      return phrase`delay of ${describeDelayDistribution(fault.delay)}`;
    case 'loss':
      return phrase`loss of ${percent(fault.share)}`;
    case 'duplicate':
      return phrase`duplication of ${percent(fault.share)}`;
    case 'reorder':
      return phrase`reordering of ${percent(fault.share)} by ${fault.byMs} ms`;
    case 'rate':
      return phrase`rate limit of ${fault.bytesPerSecond} bytes per second`;
    case 'clog':
      return 'clog';
    case 'replay':
      return phrase`replay of ${percent(fault.share)} after ${fault.afterMs} ms`;
    case 'hold':
      return 'hold';
    case 'corrupt':
      return phrase`corruption of ${percent(fault.share)} of frames`;
    case 'reset':
      return phrase`connection reset every ${fault.everyMs} ms`;
    case 'half-open':
      return 'half-open connection';
    case 'slice':
      return phrase`slices of ${fault.bytes} bytes, ${fault.gapMs} ms apart,`;
    case 'slow-close':
      return phrase`connection close delayed by ${fault.ms} ms`;
  }
}

function describeNodeFault(fault: Exclude<Fault, { links: unknown }>): string {
  switch (fault.type) {
    case 'kill':
      return fault.point === undefined ? 'kill' : phrase`kill at ${fault.point}${times(fault.nth)}`;
    case 'cpu-stall':
      return phrase`CPU stall of ${fault.busyMs} ms every ${fault.everyMs} ms`;
    case 'clock-step':
      return phrase`clock step of ${fault.byMs} ms`;
    case 'clock-drift':
      return phrase`clock running at ${fault.rate}× real time`;
    case 'clock-strobe':
      return phrase`clock strobe of ${fault.byMs} ms every ${fault.everyMs} ms`;
    case 'slow-disk':
      return phrase`disk writes slowed by ${describeDelayDistribution(fault.write)}`;
    case 'slow-restore':
      return phrase`snapshot restores slowed by ${fault.byMs} ms`;
    case 'failing-sync':
      return phrase`failing fsync${times(fault.nth)}`;
    case 'full-disk':
      return phrase`disk with ${fault.bytesLeft} bytes left`;
    default:
      return fault.type.replaceAll('-', ' ');
  }
}

function times(nth: number | undefined): string {
  return nth === undefined || nth === 1 ? '' : phrase` (occurrence ${nth})`;
}

function percent(share: number): string {
  return phrase`${Number((share * 100).toPrecision(3))}%`;
}

/** A template tag that validates its values with {@link field}. */
function phrase(parts: TemplateStringsArray, ...values: readonly unknown[]): string {
  return String.raw({ raw: parts }, ...values.map(field));
}

/**
 * Converts a field of a fault to a string.
 *
 * @throws TypeError unless the value is a string or a finite number.
 */
function field(value: unknown): string {
  if (typeof value === 'string' || Number.isFinite(value)) return String(value);
  throw new TypeError('A field of the fault is missing or has the wrong type.');
}
