/** A twin compares two routes to one answer on a generated run. */
import { inspect, isDeepStrictEqual } from 'node:util';
import type { GeneratedRun } from './generate-run.ts';

export interface Twin {
  readonly name: string;
  /** Set if the twin is for the runs with many Raft groups, which the other twins do not get. */
  readonly isForGroups?: true;
  /** True if the twin can compare anything on this run. By default it applies to every run. */
  appliesTo?(run: GeneratedRun): boolean;
  /** Makes the comparisons. It must not change the run's trace. An error counts as a difference. */
  compare(run: GeneratedRun, comparisons: Comparisons): void | Promise<void>;
}

/** Counts comparisons and collects those that differ. */
export class Comparisons {
  count = 0;
  readonly differences: string[] = [];

  /** Compares two values deeply. A difference names the first place at which they differ. */
  equal(what: string, one: unknown, other: unknown): void {
    this.count++;
    if (!isDeepStrictEqual(one, other)) this.differences.push(`${what}${describeDifference(one, other)}`);
  }

  /** Records a difference unless the condition holds. */
  assert(what: string, condition: boolean, detail?: unknown): void {
    this.count++;
    if (!condition) this.differences.push(detail === undefined ? what : `${what}: ${format(detail)}`);
  }
}

function describeDifference(one: unknown, other: unknown): string {
  if (isRecord(one) && isRecord(other)) {
    const key = Object.keys({ ...one, ...other }).find((name) => !isDeepStrictEqual(one[name], other[name]));
    if (key !== undefined)
      return `${Array.isArray(one) ? `[${key}]` : `.${key}`}${describeDifference(one[key], other[key])}`;
  }
  return `: ${format(one)} against ${format(other)}`;
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null;
}

function format(value: unknown): string {
  return inspect(value, { depth: 4, breakLength: Infinity, compact: true }).slice(0, 400);
}
