/** Prints progress to standard error while an interrupted simulation finishes writing its trace. */
import type { TraceFinalizationProgress } from '../../scenarios/run-simulated.ts';
import { formatWholePercent } from '../../text/amounts.ts';
import { printProgress, showStatus } from '../output.ts';

/** Stays silent until the user interrupts the run. From then on it prints each phase, and shows how far it is. */
export class ShutdownProgressReporter {
  #latest: TraceFinalizationProgress | undefined;
  #printedPhase: string | undefined;
  #isStarted = false;

  update(next: TraceFinalizationProgress): void {
    this.#latest = next;
    if (!this.#isStarted) return;
    if (next.phase !== this.#printedPhase) printProgress(`${PHASES[next.phase]}…`);
    this.#printedPhase = next.phase;
    if (next.share !== undefined) showStatus(formatWholePercent(next.share));
  }

  start(): void {
    this.#isStarted = true;
    if (this.#latest !== undefined) this.update(this.#latest);
  }
}

const PHASES: Readonly<Record<TraceFinalizationProgress['phase'], string>> = {
  indexing: 'Indexing the trace',
  rules: 'Checking the rules',
  orders: 'Checking linearizability',
};
