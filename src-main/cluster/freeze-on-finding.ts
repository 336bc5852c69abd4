/** Freezes a cluster as soon as a check reports a finding, so that its state can be inspected. */
import { getErrorMessage } from '../runtime/error-message.ts';
import type { NewFinding } from '../trace/model/rows.ts';
import type { LabSpool } from './lab-spool.ts';
import type { StepMode } from './step-mode.ts';

export class FreezeOnFinding {
  /** If true, a finding freezes the cluster. */
  on = false;
  readonly #stepping: StepMode;
  readonly #spool: LabSpool;
  #freezing: Promise<string | undefined> | undefined;
  #finding: NewFinding | undefined;

  constructor(stepping: StepMode, spool: LabSpool) {
    this.#stepping = stepping;
    this.#spool = spool;
  }

  /** The finding at which the cluster is frozen. Null if it is not frozen or was frozen manually. */
  get frozenAt(): NewFinding | null {
    return this.#stepping.on ? (this.#finding ?? null) : null;
  }

  /**
   * Freezes the cluster at a finding. Returns undefined if freezing is off or the cluster is already frozen.
   * Otherwise, the promise resolves once it is frozen, or with the reason for a failure.
   */
  freezeAt(finding: NewFinding): Promise<string | undefined> | undefined {
    if (!this.on || this.#freezing !== undefined || this.#stepping.on) return undefined;
    this.#finding = finding;
    this.#freezing = this.#freeze().finally(() => (this.#freezing = undefined));
    return this.#freezing;
  }

  /** Clears the finding, because step mode was changed manually. */
  forget(): void {
    this.#finding = undefined;
  }

  /** Freezes the cluster. If that fails, it records and returns the reason. */
  async #freeze(): Promise<string | undefined> {
    const command = { kind: 'stepping', on: true } as const;
    const cause = this.#spool.recordOperator(command, 'checker');
    try {
      await this.#stepping.freeze(cause);
      return undefined;
    } catch (error) {
      const refused = getErrorMessage(error);
      this.#spool.recordOperator(command, 'checker', refused);
      return refused;
    }
  }
}
