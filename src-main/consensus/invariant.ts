/**
 * Thrown when an invariant is violated. The replica that threw it is corrupt and must not take another step.
 */
export class InvariantViolationError extends Error {
  override readonly name = 'InvariantBroken';
}

/**
 * Asserts a condition that must hold for all inputs. The check also runs in production.
 *
 * @param sentence States what should have been true. It becomes part of the error message.
 * @throws InvariantViolationError if `condition` is false.
 */
export function invariant(condition: boolean, sentence: string): asserts condition {
  if (!condition) throw new InvariantViolationError(`Invariant violated: ${sentence}`);
}
