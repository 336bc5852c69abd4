/** Notices when a student elects a node that no step asked for, in an exercise with given logs. */
import type { NodeId } from '../../consensus/replica.ts';
import type { AttemptState } from '../attempt.ts';
import type { ExerciseCheckpoint } from '../checkpoints.ts';
import { matchAction } from '../match-action.ts';
import type { PerformedAction } from '../recorded-actions.ts';

export class StrayElectionTracker {
  readonly #attempt: AttemptState;
  /** The latest election, if the step did not ask for it, and the logs before it. */
  #election: { readonly node: NodeId; readonly logs: string } | undefined;
  #winner: NodeId | undefined;

  constructor(attempt: AttemptState) {
    this.#attempt = attempt;
  }

  /** The node that won such an election and changed the logs. Nothing can bring the earlier logs back. */
  get winner(): NodeId | undefined {
    return this.#winner;
  }

  /** @param wanted The action that the current step asks for. */
  takeElection(action: PerformedAction, wanted: ExerciseCheckpoint['did']): void {
    const [node] = action.nodes;
    if (this.#attempt.state.givenLogs === undefined || node === undefined) return;
    const isStray = typeof wanted === 'object' && matchAction(wanted, action, this.#attempt) === undefined;
    this.#election = isStray ? { node, logs: this.#logs } : undefined;
  }

  /** Call this after each event. */
  update(): void {
    const stray = this.#election;
    const election = this.#attempt.state.givenLogs?.election;
    if (stray && election?.candidate === stray.node && election.isWon && stray.logs !== this.#logs)
      this.#winner ??= stray.node;
  }

  get #logs(): string {
    return JSON.stringify(this.#attempt.state.nodes.map(({ log }) => log));
  }
}
