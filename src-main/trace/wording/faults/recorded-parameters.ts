/** Formats the parameters of a recorded fault for labels. */
import type { FaultRow } from '../../model/queries/rows.ts';

/** Reads the parameters of a recorded fault. They are untrusted, so values of the wrong type are omitted. */
export class RecordedParameters<Name extends string = string> {
  readonly #of: Record<string, unknown>;
  constructor(parameters: object) {
    this.#of = parameters as Record<string, unknown>;
  }
  text(name: Name): string {
    const value = this.#of[name];
    return typeof value === 'string' ? value : '';
  }
  names(name: Name): string[] {
    const value = this.#of[name];
    return Array.isArray(value) ? value.filter((one) => typeof one === 'string') : [];
  }
  with(name: Name, unit: string): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${value.toLocaleString('en')}${unit}` : '';
  }
  ms(name: Name): string {
    return this.with(name, ' ms');
  }
  percent(name: Name): string {
    const value = this.#of[name];
    return typeof value === 'number' ? `${Number((value * 100).toPrecision(3))}%` : '';
  }
  nth(): string {
    const value = this.#of['nth'];
    return typeof value === 'number' && value > 1 ? `#${value}` : '';
  }
  distribution(name: Name): string {
    const value = this.#of[name];
    return typeof value === 'object' && value !== null
      ? formatDistribution(new RecordedParameters(value))
      : '';
  }
}

/** Formats a delay distribution: `200 ± 40 ms`. */
function formatDistribution(of: RecordedParameters): string {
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

/** True for the usual delay between two regions, whose size is a phrase such as `virginia to tokyo`. */
export function isWanDelay({ type, parameters }: Pick<FaultRow, 'type' | 'parameters'>): boolean {
  return type === 'delay' && (parameters as { delay?: { kind?: unknown } | null }).delay?.kind === 'wan';
}

export function together(...parts: string[]): string {
  return parts.filter((part) => part !== '').join(' ');
}

export function prefixed(word: string, text: string): string {
  return text === '' ? '' : `${word} ${text}`;
}
