/** Decides what one run of a stage says about the program. */
import type { Scenario } from '../../scenarios/scenario.ts';
import type { TestRun } from './run-test.ts';

export type JudgedRun = TestRun & {
  /**
   * Only `failed` is held against the program, and only then may the stage's hint apply. `inconclusive` means that
   * the stage could not create its situation or record it completely.
   */
  readonly verdict: 'passed' | 'failed' | 'inconclusive' | 'interrupted';
  /** Why the run did not pass, followed by its `causes`. It may quote the program, so it is untrusted. Null if the run passed. */
  readonly reason: string | null;
};

export function judgeStageRun(scenario: Pick<Scenario, 'stage'>, recorded: TestRun): JudgedRun {
  if (recorded.disturbedBySleep) return { ...recorded, verdict: 'inconclusive', reason: recorded.failure };
  const run = explainMissingRaft(scenario, omitIdleNotice(recorded));
  const judge = (verdict: JudgedRun['verdict'], reason: string | null): JudgedRun => ({
    ...run,
    verdict,
    reason: reason && [reason, ...(run.causes ?? [])].join(' '),
  });
  if (run.trace === null) return judge('failed', run.failure);
  if (run.ok) return judge('passed', null);
  const { failure, firstFinding, trace } = run;
  if (run.interrupted)
    return judge('interrupted', failure ?? 'The stage was stopped before it had finished.');
  if (firstFinding !== undefined) return judge('failed', firstFinding.text);
  if (run.endedAtFinding === true)
    return judge('inconclusive', 'The stage ended at a violation that the complete trace does not confirm.');
  if (run.blame === 'setup')
    return judge('inconclusive', `The stage could not create its situation. ${failure}`);
  if (failure !== null) return judge('failed', failure);
  if (!trace.complete || trace.gaps > 0)
    return judge('inconclusive', 'The trace is incomplete, so the result is unknown.');
  const unmet = run.expectations.find(({ met }) => !met);
  return judge(
    'failed',
    unmet === undefined ? null : `Expected: ${unmet.text}. Measured: ${unmet.measured}.`,
  );
}

/** The notice about Raft's field names does not help a program that sent no messages at all. */
function omitIdleNotice(run: TestRun): TestRun {
  if (run.trace === null || run.messages.sent > 0) return run;
  return { ...run, notices: (run.notices ?? []).filter(({ about }) => about !== 'no-raft') };
}

/** A stage cannot proceed without Raft messages. Replaces the timeout that results with the reason for it. */
function explainMissingRaft({ stage }: Pick<Scenario, 'stage'>, run: TestRun): TestRun {
  if (run.trace === null || run.failure === null || run.interrupted || stage?.workload !== 'lin-kv')
    return run;
  if (run.endedAtFinding === true || run.firstFinding !== undefined) return run;
  const isSilent = run.messages.sent === 0;
  const isUnrecognised = run.elections.length === 0 && run.notices?.some(({ about }) => about === 'no-raft');
  if (!isSilent && isUnrecognised !== true) return run;
  const why = isSilent
    ? 'Your nodes sent no messages to each other. Start with an election timer that sends RequestVote.'
    : 'The lab recognised no Raft messages between your nodes. The notice lists the field names that it needs.';
  return { ...run, failure: `This stage needs a Raft leader. ${why}`, blame: 'program' };
}
