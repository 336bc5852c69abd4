/**
 * The linearization search for an object that holds a single value, such as a register or a lock. It is Wing
 * and Gong's algorithm with Lowe's cache, plus pruning rules for such objects:
 *
 * - A read-only operation is placed as soon as it has been invoked and its value is current, because it
 *   cannot affect other operations.
 * - An unconditional write that has been invoked can be hidden just before another one, where no read
 *   observes it. It then needs no position of its own.
 * - An operation is placed earlier than its return requires only if it writes a value that another invoked
 *   operation needs.
 * - A value must not be overwritten if an operation still needs it and no operation can write it again in
 *   time.
 * - Of two equivalent operations, the one that returned first is placed first.
 */
import { VisitedConfigurations } from './visited-configurations.ts';
import { findFirstImpossibleReturn } from './impossible-return.ts';
import { ZobristSetHash } from './fingerprint.ts';
import type { IntegerEncodedOperationValues } from './encoded-values.ts';
import { SearchMoveGenerator, type SearchMove } from './next-moves.ts';
import type { Operation } from './operation.ts';
import { RemainingOperations } from './remaining-operations.ts';
import { STEPS_PER_BUDGET_CHECK, type SearchBudget, type SearchResult } from './search-result.ts';
import { ValueAvailabilityTracker } from './value-supply.ts';

/**
 * The number of search steps allowed per operation in the first attempt. The budget doubles with each
 * attempt. Most histories need only a tenth of it.
 */
const STEPS_PER_OPERATION = 500;
/**
 * After this many steps without progress, a heuristic attempt jumps back by `LEAP_PLACES` positions. The
 * distance grows with each jump that does not help.
 */
const PATIENCE_STEPS = 100_000;
const LEAP_PLACES = 150;
const LEAP_GROWTH = 1.5;

/** A point at which the search had several possible moves, and to which it can backtrack. */
interface ChoicePoint {
  readonly value: number;
  readonly freeUntil: number;
  /** The position in the history of the earliest return among the operations that are not linearized yet. */
  readonly deadline: number;
  readonly moves: readonly SearchMove[];
  tried: number;
  /** The number of moves made before this choice point. */
  readonly made: number;
}

interface AppliedMove {
  readonly move: SearchMove;
  /**
   * The earliest return among the operations that were not yet linearized when the move was made, as a
   * position in the history. 0 for a read-only operation.
   */
  readonly deadline: number;
}

export class SingleValueLinearizationSearch {
  readonly #budget: SearchBudget;
  readonly #values: IntegerEncodedOperationValues;
  readonly #remaining: RemainingOperations;
  readonly #supply: ValueAvailabilityTracker;
  readonly #next: SearchMoveGenerator;
  #tried: VisitedConfigurations;
  readonly #done = new ZobristSetHash();
  readonly #made: AppliedMove[] = [];
  #steps = 0;
  #looksAt = STEPS_PER_BUDGET_CHECK;
  /**
   * The furthest position in the history at which the search got stuck. It is always the return of an
   * operation.
   */
  #stuckAt = 0;
  readonly #stepsMax: number;
  /**
   * True if this attempt jumps back and reorders its moves when it is stuck, instead of searching
   * exhaustively.
   */
  readonly #isHeuristic: boolean;
  #hasLeapt = false;
  #leapPlaces = LEAP_PLACES;
  /**
   * The furthest position in the history that the search has reached. Unless it gets further, it jumps back
   * when the step count reaches `#patientUntil`.
   */
  #reached = 0;
  #patientUntil = PATIENCE_STEPS;

  /**
   * Prepares one search attempt.
   *
   * @param attempt The attempt number, from 0. Each attempt has a larger budget. Even-numbered attempts jump
   *   back several choices when they are stuck. That finds most linearizations quickly, but cannot prove that
   *   none exists.
   */
  constructor(
    values: IntegerEncodedOperationValues,
    operations: readonly Operation[],
    budget: SearchBudget,
    attempt: number,
  ) {
    this.#budget = budget;
    this.#tried = new VisitedConfigurations(budget.cacheBytesMax);
    this.#stepsMax = STEPS_PER_OPERATION * operations.length * 2 ** attempt;
    this.#isHeuristic = attempt % 2 === 0;
    this.#values = values;
    this.#remaining = new RemainingOperations(operations);
    this.#supply = new ValueAvailabilityTracker(values, this.#remaining);
    this.#next = new SearchMoveGenerator(values, this.#remaining);
  }

  /** Runs the search. An unknown verdict without a reason means that another attempt may succeed. */
  run(): SearchResult {
    this.#stuckAt = findFirstImpossibleReturn(this.#values, this.#remaining) ?? this.#supply.firstLack() ?? 0;
    if (this.#stuckAt !== 0) return this.#result('not-linearizable', undefined);
    const turns: ChoicePoint[] = [];
    let turn = this.#begin(this.#values.initial, 0);
    for (;;) {
      if (turn === 'done') return this.#result('linearizable', undefined);
      if (turn !== undefined) turns.push(turn);
      const reason = this.#stopReason();
      if (reason !== undefined || this.#steps > this.#stepsMax) return this.#result('unknown', reason);
      if (this.#isHeuristic && this.#steps > this.#patientUntil) this.#leap(turns);
      const last = turns.at(-1);
      if (last === undefined) return this.#result(this.#hasLeapt ? 'unknown' : 'not-linearizable', undefined);
      this.#undo(last.made);
      const move = last.moves[last.tried++];
      if (move === undefined) turns.pop();
      turn = move === undefined ? undefined : this.#follow(last, move);
    }
  }

  /**
   * Backtracks over several choices at once. The wrong choice is usually a little earlier, and exhausting
   * every alternative after it would take too long.
   */
  #leap(turns: ChoicePoint[]): void {
    while (turns.length > 1 && (turns.at(-1)?.deadline ?? 0) > this.#reached - this.#leapPlaces) turns.pop();
    const last = turns.at(-1);
    if (last !== undefined) last.tried = 0;
    this.#hasLeapt = true;
    this.#leapPlaces *= LEAP_GROWTH;
    this.#patientUntil = this.#steps + PATIENCE_STEPS;
    this.#next.seed++;
    this.#tried = new VisitedConfigurations(this.#budget.cacheBytesMax);
  }

  /** Applies a move. Returns undefined if it leads to a dead end. */
  #follow(turn: ChoicePoint, move: SearchMove): ChoicePoint | 'done' | undefined {
    const leaves = this.#values.leaves[move < 0 ? ~move : move] ?? -1;
    const isUnseen = move < 0;
    const value = isUnseen ? turn.value : leaves;
    const gone = isUnseen ? leaves : turn.value;
    this.#make({ move, deadline: turn.deadline });
    const lack = gone === value ? undefined : this.#supply.lackOf(gone);
    if (lack !== undefined) {
      this.#stuckAt = Math.max(this.#stuckAt, lack);
      return undefined;
    }
    return this.#begin(value, this.#replacesAny(move) ? turn.deadline : turn.freeUntil);
  }

  #begin(value: number, freeUntil: number): ChoicePoint | 'done' | undefined {
    const deadline = this.#placeReads(value);
    if (deadline === 0) return 'done';
    const { moves, lastFree } = this.#next.from(value, deadline, freeUntil);
    if (!this.#tried.add(this.#done, value, lastFree)) return undefined;
    this.#stuckAt = Math.max(this.#stuckAt, deadline);
    if (deadline > this.#reached) {
      this.#reached = deadline;
      this.#leapPlaces = LEAP_PLACES;
      this.#patientUntil = this.#steps + PATIENCE_STEPS;
    }
    return { value, freeUntil, deadline, moves, tried: 0, made: this.#made.length };
  }

  /**
   * Linearizes all read-only operations that match the current value. Returns the position of the earliest
   * return among the remaining operations, or 0 if there is none.
   */
  #placeReads(value: number): number {
    const { next, returnedAt } = this.#remaining;
    const { finds, findsNot, leaves } = this.#values;
    for (let place = next[0] ?? 0; place !== 0; place = next[place] ?? 0) {
      this.#steps++;
      if (!this.#remaining.isCall(place)) return place;
      const operation = this.#remaining.operationAt(place);
      if (leaves[operation] !== -1 || returnedAt[operation] === 0 || findsNot[operation] === value) continue;
      if (finds[operation] === -1 || finds[operation] === value) this.#make({ move: operation, deadline: 0 });
    }
    return 0;
  }

  #make(made: AppliedMove): void {
    const operation = made.move < 0 ? ~made.move : made.move;
    this.#made.push(made);
    this.#done.toggle(operation);
    this.#remaining.take(operation);
    this.#supply.take(operation);
  }

  #undo(count: number): void {
    while (this.#made.length > count) {
      const move = this.#made.pop()?.move ?? 0;
      const operation = move < 0 ? ~move : move;
      this.#done.toggle(operation);
      this.#supply.restore(operation);
      this.#remaining.restore(operation);
    }
  }

  #replacesAny(move: SearchMove): boolean {
    return move >= 0 && this.#values.leaves[move] !== -1 && this.#values.finds[move] === -1;
  }

  #stopReason(): SearchResult['reason'] {
    for (; this.#steps >= this.#looksAt; this.#looksAt += STEPS_PER_BUDGET_CHECK)
      if (this.#budget.isOver()) return 'deadline';
    return this.#tried.isFull ? 'memory' : undefined;
  }

  #result(verdict: SearchResult['verdict'], reason: SearchResult['reason']): SearchResult {
    const isFound = verdict === 'linearizable';
    return {
      verdict,
      order: isFound ? this.#order() : [],
      stuckAt: isFound || this.#stuckAt === 0 ? undefined : this.#remaining.operationAt(this.#stuckAt),
      reason,
      steps: this.#steps,
    };
  }

  /**
   * Builds the final order. Each write that no read observed goes just before the first unconditional write
   * that could have overwritten it.
   */
  #order(): number[] {
    const unseen = this.#made
      .flatMap(({ move }) => (move < 0 ? ~move : []))
      .sort((a, b) => this.#calledAt(a) - this.#calledAt(b));
    const order: number[] = [];
    let placed = 0;
    for (const { move, deadline } of this.#made) {
      if (move < 0) continue;
      if (this.#replacesAny(move))
        for (; placed < unseen.length && this.#calledAt(unseen[placed] ?? 0) < deadline; placed++)
          order.push(unseen[placed] ?? 0);
      order.push(move);
    }
    return order;
  }

  #calledAt(operation: number): number {
    return this.#remaining.calledAt[operation] ?? 0;
  }
}
