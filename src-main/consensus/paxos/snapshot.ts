/** Saving a Paxos snapshot and compacting the log. Each node saves its own snapshots. */
import type { LogIndex, StateMachineResponse, Term } from '../replica.ts';
import { explainCannotSave, requestSave } from '../snapshot-chunks.ts';
import { recordRejection, type LearnerState } from './learner-state.ts';
import { compactLog, dropSlotsAfter } from './persistence.ts';

/** Saves a snapshot if enough entries were applied since the last one. */
export function snapshotIfDue(learner: LearnerState): void {
  const { snapshotEveryEntries } = learner.options;
  if (snapshotEveryEntries === 0) return;
  if (learner.applied - (learner.snapshot?.index ?? 0) >= snapshotEveryEntries) save(learner);
}

export function handleSnapshotCommand(learner: LearnerState): void {
  const refusal = explainCannotSave(learner, 'slot');
  if (refusal === undefined) save(learner);
  else recordRejection(learner, 'snapshot', learner.id, refusal);
}

function save(learner: LearnerState): void {
  // Skip if a save is already in progress, or if the state machine is not past the start of the log. The
  // latter happens when it is about to restore a snapshot from another node.
  if (learner.savingSnapshot > 0 || learner.applied <= learner.log.start.index) return;
  learner.savingSnapshot = learner.applied;
  learner.out.machine.push(requestSave(learner, learner.applied, learner.sending.values()));
}

/** Called when a snapshot is durable. Compacts the log, but keeps recent entries for lagging nodes. */
export function handleSnapshotSaved(
  learner: LearnerState,
  { index, bytes }: Extract<StateMachineResponse, { kind: 'snapshot-saved' }>,
): void {
  const { log, configuration, options } = learner;
  learner.savingSnapshot = 0;
  if (index <= (learner.snapshot?.index ?? 0) || index < log.start.index) return;
  const term = log.termAt(index);
  const hash = log.hashAt(index);
  learner.snapshot = { index, term, hash, configuration, ballot: highestBallotTo(learner, index) };
  learner.out.transitions.push({ kind: 'snapshot', stage: 'saved', index, term, hash, bytes });
  dropSlotsAfter(
    learner,
    learner.rules.lastKeptBySnapshot(learner, index),
    `it saved a snapshot at slot ${index}`,
  );
  compactLog(learner, index - options.snapshotKeepEntries);
}

function highestBallotTo({ log, snapshot }: LearnerState, to: LogIndex): Term {
  let highest = snapshot?.ballot ?? 0;
  for (let index = log.start.index + 1; index <= to; index++)
    highest = Math.max(highest, log.at(index)?.ballot ?? 0);
  return highest;
}
