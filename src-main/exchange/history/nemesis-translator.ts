/** Translates the faults of a trace to operations of Jepsen's nemesis. */
import type { TraceEvent } from '../../trace/model/events.ts';
import { toKeywordOrString, writeEdn } from '../../formats/history/edn.ts';
import type { Edn } from '../../formats/history/edn.ts';

type FaultEvent = Extract<TraceEvent, { kind: 'fault-started' | 'fault-ended' }>;
type Started = Extract<FaultEvent, { kind: 'fault-started' }>;

interface NemesisAction {
  readonly f: string;
  /** The affected nodes, or links such as `n1>n2`. */
  readonly value: Edn;
  /**
   * Extra fields that Jepsen has no equivalent for: the fault's id, which pairs its start and end, and its
   * parameters.
   */
  readonly more: readonly (readonly [string, Edn])[];
}

export class NemesisTranslator {
  readonly #active = new Map<string, Started>();

  /** Translates a fault event. Returns undefined for the end of a fault that never started. */
  of(event: FaultEvent): NemesisAction | undefined {
    const { fault } = event;
    const started = event.kind === 'fault-started' ? event : this.#active.get(fault);
    if (started === undefined) return undefined;
    const isEnd = event.kind === 'fault-ended';
    if (isEnd) this.#active.delete(fault);
    else this.#active.set(fault, event);
    const { type, targets, parameters } = started;
    const parameterFields =
      isEnd || Object.keys(parameters).length === 0 ? [] : [['parameters', ednOf(parameters)] as const];
    return {
      f: isEnd ? endOf(type) : beginningOf(type),
      value: targets.length === 0 ? null : [...targets],
      more: [['fault', fault], ...parameterFields],
    };
  }
}

/**
 * Matches fault types that are already verbs and need no `start-` prefix: `kill`, `pause`, and variants such
 * as `kill-kv`.
 */
const VERB = /^(kill|pause)(?=-|$)/;

function beginningOf(type: string): string {
  return VERB.test(type) ? type : `start-${type}`;
}

function endOf(type: string): string {
  return VERB.test(type)
    ? type.replace(VERB, (verb) => (verb === 'kill' ? 'start' : 'resume'))
    : `stop-${type}`;
}

function ednOf(value: unknown): Edn {
  if (value === null || typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean')
    return value;
  if (Array.isArray(value)) return value.map(ednOf);
  return new Map(
    Object.entries(value as object).map(([name, item]) => [writeEdn(toKeywordOrString(name)), ednOf(item)]),
  );
}
