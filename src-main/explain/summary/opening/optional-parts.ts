import type { TraceQueryFunction } from '../../../trace/model/queries/query-function.ts';
import { formatError } from '../../wording/format.ts';

/** Loads the parts of a summary without which the rest is still true, and says which of them are missing. */
export class OptionalParts {
  readonly #ask: TraceQueryFunction;
  readonly #failures = new Map<string, string>();

  constructor(ask: TraceQueryFunction) {
    this.#ask = ask;
  }

  /** One sentence for each part that is missing, with the cause. */
  get failures(): string[] {
    return [...this.#failures].map(([part, cause]) => `This summary lacks ${part}. ${cause}`);
  }

  /** Resolves to undefined if a query fails. Any other error is a bug, and rejects. */
  async load<Part>(
    part: string,
    read: (ask: TraceQueryFunction) => Promise<Part>,
  ): Promise<Part | undefined> {
    const errors = new Set<unknown>();
    try {
      return await read((query, params) =>
        this.#ask(query, params).catch((error: unknown) => {
          errors.add(error);
          throw error;
        }),
      );
    } catch (error) {
      if (!errors.has(error)) throw error;
      this.#failures.set(part, formatError(error));
      return undefined;
    }
  }
}
