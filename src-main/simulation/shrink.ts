/**
 * Minimizes a schedule that violates a rule. It applies delta debugging (Zeller and Hildebrandt, 2002) to the
 * actions and client calls, and shortens the run. The result must still violate the same rule.
 */
import type { OperationId } from '../consensus/replica.ts';
import type { SimulationViolation } from './engine/finding.ts';
import { runSchedule } from './run.ts';
import type { ScheduleAction, ClientPlan, LinkQuality, PlannedCall, Schedule } from './schedule/schedule.ts';

interface ShrinkResult {
  readonly schedule: Schedule;
  readonly finding: SimulationViolation;
  /** The number of schedules that were run while shrinking. */
  readonly runs: number;
}

/** A part of a schedule that can be removed. */
type Item = { readonly action: ScheduleAction } | { readonly operation: OperationId };

const RUNS_MAX = 600;

export function shrinkSchedule(
  schedule: Schedule,
  finding: SimulationViolation,
  runsMax = RUNS_MAX,
): ShrinkResult {
  const search = new Search(schedule, finding, runsMax);
  for (;;) {
    const before = search.size;
    search.shorten();
    search.leaveOut();
    search.simplify();
    if (search.size === before || search.isOverBudget) break;
  }
  search.shorten();
  return { schedule: search.schedule, finding: search.finding, runs: search.runs };
}

class Search {
  schedule: Schedule;
  finding: SimulationViolation;
  runs = 0;
  readonly #runsMax: number;

  constructor(schedule: Schedule, finding: SimulationViolation, runsMax: number) {
    this.#runsMax = runsMax;
    this.schedule = schedule;
    this.finding = finding;
  }

  get size(): number {
    return itemsOf(this.schedule).length;
  }

  get isOverBudget(): boolean {
    return this.runs >= this.#runsMax;
  }

  /** Removes everything after the violation, which cannot have caused it. */
  shorten(): void {
    const { atNs, rule } = this.finding;
    const { stable, actions } = this.schedule;
    const isUnreached = stable !== null && atNs < stable.atNs;
    if (rule === 'liveness' && !isUnreached) return;
    this.#try({
      ...this.schedule,
      actions: actions.filter((action) => action.atNs <= atNs),
      stable: isUnreached ? null : stable,
      untilNs: atNs,
    });
  }

  /**
   * Runs the delta debugging algorithm (ddmin), which removes the largest chunks of the schedule that it can
   * while the violation still occurs.
   */
  leaveOut(): void {
    let items = itemsOf(this.schedule);
    let parts = 2;
    while (items.length > 0 && !this.isOverBudget) {
      const kept = this.#withoutOnePart(items, Math.min(parts, items.length));
      if (kept !== undefined) {
        items = kept;
        parts = Math.max(2, parts - 1);
      } else if (parts >= items.length) return;
      else parts = Math.min(items.length, parts * 2);
    }
  }

  /**
   * Turns off background message loss, duplication and long delays on all links, if the violation still
   * occurs without them.
   */
  simplify(): void {
    const { environment } = this.schedule;
    const calm = (links: LinkQuality): LinkQuality => ({
      ...links,
      loss: 0,
      duplicate: 0,
      straggle: 0,
      ...(links.echoes !== undefined && { echoes: 0 }),
    });
    const links = calm(environment.links);
    const clientLinks = calm(environment.clientLinks);
    if (JSON.stringify([links, clientLinks]) === JSON.stringify([environment.links, environment.clientLinks]))
      return;
    this.#try({ ...this.schedule, environment: { ...environment, links, clientLinks } });
  }

  #withoutOnePart(items: readonly Item[], parts: number): Item[] | undefined {
    const size = Math.ceil(items.length / parts);
    for (let from = 0; from < items.length; from += size) {
      const kept = items.filter((_, at) => at < from || at >= from + size);
      if (this.isOverBudget) return undefined;
      if (this.#try(withItems(this.schedule, kept))) return kept;
    }
    return undefined;
  }

  #try(candidate: Schedule): boolean {
    this.runs++;
    const { finding } = runSchedule(candidate);
    if (finding?.rule !== this.finding.rule) return false;
    this.schedule = candidate;
    this.finding = finding;
    return true;
  }
}

function itemsOf({ actions, clients }: Schedule): Item[] {
  const calls = clients.flatMap(({ id, calls: planned }) =>
    planned.map(({ number }): Item => ({ operation: `${id}/${number}` })),
  );
  return [...calls, ...actions.map((action): Item => ({ action }))];
}

function withItems(schedule: Schedule, items: readonly Item[]): Schedule {
  const actions = items.flatMap((item) => ('action' in item ? [item.action] : []));
  const kept = new Set(items.flatMap((item) => ('operation' in item ? [item.operation] : [])));
  const clients = schedule.clients
    .map((client) => ({ ...client, calls: withCalls(client, kept) }))
    .filter(({ calls }) => calls.length > 0);
  return { ...schedule, actions, clients };
}

/**
 * Returns only those calls of a client that are in `kept`. The pause before a removed call is added to the
 * next remaining call, so that the remaining calls keep their timing.
 */
function withCalls({ id, calls }: ClientPlan, kept: ReadonlySet<OperationId>): PlannedCall[] {
  const left: PlannedCall[] = [];
  let pausedNs = 0;
  for (const call of calls) {
    if (kept.has(`${id}/${call.number}`)) {
      left.push(pausedNs === 0 ? call : { ...call, afterNs: call.afterNs + pausedNs });
      pausedNs = 0;
    } else pausedNs += call.afterNs;
  }
  return left;
}
