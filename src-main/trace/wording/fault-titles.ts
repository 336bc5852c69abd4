/** The short titles of recorded faults, for labels and tables. Sentences use `fault-nouns.ts`. */
import { getFaultName, isInferredFault } from '../model/faults/inferred.ts';
import type { FaultRow } from '../model/queries/rows.ts';
import { formatFaultTargets } from './fault-targets.ts';

export type FaultSummary = Pick<FaultRow, 'type' | 'targets' | 'parameters'>;

/**
 * Returns a fault's title, including its targets: `kill n1`, `delay 200 ± 40 ms on n1 → n2`,
 * `partition n1 | n2 n3`.
 */
export function formatFaultTitle(fault: FaultSummary): string {
  const what = describeFaultEffect(fault);
  // For a partition, the description already lists the groups of nodes, which is clearer than listing the
  // blocked links.
  if (fault.type === 'partition' && what !== 'partition') return what;
  const targets = formatFaultTargets(fault.targets);
  const hasDetails = what !== getFaultName(fault);
  return together(
    what,
    hasDetails ? prefixed('on', targets) : targets,
    isInferredFault(fault) ? '(inferred)' : '',
  );
}

/** Describes a fault without its targets: `loss 20% of RequestVote`. */
export function describeFaultEffect({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): string {
  const of = new Parameters(parameters);
  const words = together(getFaultName({ type, parameters }), measure(type, of));
  const messages = of.names('messages');
  return messages.length === 0 ? words : `${words} of ${formatMessageTypes(messages)}`;
}

/** Returns the size of a fault, such as `20%` or `200 ms`. Empty if it has none. */
export function formatFaultSize({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): string {
  return measure(type, new Parameters(parameters));
}

/** True for the usual delay between two regions, whose size is a phrase such as `virginia to tokyo`. */
export function isWanDelay({ type, parameters }: Pick<FaultSummary, 'type' | 'parameters'>): boolean {
  return type === 'delay' && (parameters as { delay?: { kind?: unknown } | null }).delay?.kind === 'wan';
}

/** Returns `messages` or, for a fault that is limited to some types, a phrase such as `RequestVote messages`. */
export function formatAffectedMessages({ parameters }: Pick<FaultSummary, 'parameters'>): string {
  return together(formatMessageTypes(new Parameters(parameters).names('messages')), 'messages');
}

function measure(type: string, of: Parameters): string {
  switch (type) {
    case 'partition':
      // A partition of single links is described by its targets.
      return of.text('shape') === 'links' ? '' : of.text('shape').replace(/^groups /, '');
    case 'delay':
      return of.distribution('delay');
    case 'slow-disk':
      return of.distribution('write');
    case 'loss':
    case 'duplicate':
    case 'corrupt':
      return of.percent('share');
    case 'reorder':
      return together(of.percent('share'), prefixed('by', of.ms('byMs')));
    case 'replay':
      return together(of.percent('share'), prefixed('after', of.ms('afterMs')));
    case 'rate':
      return of.with('bytesPerSecond', ' bytes/s');
    case 'reset':
      return prefixed('every', of.ms('everyMs'));
    case 'slice':
      return together(of.with('bytes', ' bytes'), prefixed('gaps', of.ms('gapMs')));
    case 'slow-close':
      return of.ms('ms');
    case 'kill':
      return together(prefixed('at', of.text('point')), of.nth());
    case 'cpu-stall':
    case 'clock-strobe':
      return together(of.ms('busyMs'), of.ms('byMs'), prefixed('every', of.ms('everyMs')));
    case 'clock-step':
    case 'slow-restore':
      return of.ms('byMs');
    case 'clock-drift':
      return of.with('rate', ' ×');
    case 'full-disk':
      return of.with('bytesLeft', ' bytes left');
    case 'power-loss':
    case 'failing-sync':
      return of.nth();
    case 'bit-rot':
      return of.text('file');
    default:
      return '';
  }
}

function together(...parts: string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

function prefixed(word: string, text: string): string {
  return text === '' ? '' : `${word} ${text}`;
}

/** Reads the parameters of a recorded fault. They are untrusted, so values of the wrong type are omitted. */
class Parameters {
  readonly #of: Record<string, unknown>;
  constructor(parameters: object) {
    this.#of = parameters as Record<string, unknown>;
  }
  text(name: string): string {
    const value = this.#of[name];
    return typeof value === 'string' ? value : '';
  }
  names(name: string): string[] {
    const value = this.#of[name];
    return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
  }
  with(name: string, unit: string): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${value.toLocaleString('en')}${unit}` : '';
  }
  ms(name: string): string {
    return this.with(name, ' ms');
  }
  percent(name: string): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${Number((value * 100).toPrecision(3))}%` : '';
  }
  nth(): string {
    const value = this.#of['nth'];
    return typeof value === 'number' && value > 1 ? `#${value}` : '';
  }
  distribution(name: string): string {
    const value = this.#of[name];
    return typeof value === 'object' && value !== null ? formatDistribution(new Parameters(value)) : '';
  }
}

/** Formats a delay distribution: `200 ± 40 ms`. */
function formatDistribution(of: Parameters): string {
  switch (of.text('kind')) {
    case 'fixed':
      return of.ms('ms');
    case 'uniform':
      return `${of.with('minMs', '')} to ${of.ms('maxMs')}`;
    case 'normal':
      return `${of.with('meanMs', '')} ± ${of.ms('deviationMs')}`;
    case 'exponential':
      return `${of.ms('meanMs')} on average`;
    case 'pareto':
      return `at least ${of.ms('minMs')}, shape ${of.with('shape', '')}`;
    case 'histogram':
      return 'from a histogram';
    case 'wan':
      return `${of.text('from')} to ${of.text('to')}`;
    default:
      return '';
  }
}

const TYPES_SHOWN = 2;

function formatMessageTypes(types: readonly string[]): string {
  const shown = types.slice(0, TYPES_SHOWN).join(', ');
  return types.length > TYPES_SHOWN ? `${shown} and ${types.length - TYPES_SHOWN} more` : shown;
}
