/** Removes from a model the faults on messages that its run never sent, so that they cannot change the answer. */
import { isIdleFault, type TraceEvent } from '../../api/index.ts';
import { omitActions, type ScenarioDraft } from '../../experiments/what-if/scenario-draft.ts';
import { listFaultsInStep } from '../../scenarios/language/step.ts';
import { scenarioSchema } from '../../scenarios/scenario.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';

export const IDLE_FAULTS_ASSUMPTION = 'Faults on types of message that the run never sent are left out.';

/** Also removes captions, which are recorded as commands, and would split an idle interval. */
export function omitIdleEvents(events: readonly TraceEvent[], unsent: readonly string[]): TraceEvent[] {
  const ids = events.flatMap((one) =>
    one.kind === 'fault-started' && isIdleFault(one, unsent) ? one.fault : [],
  );
  return events.filter((event) => {
    if (event.kind === 'fault-started' || event.kind === 'fault-ended') return !ids.includes(event.fault);
    if (event.kind !== 'operator') return true;
    const command = event.command as RecordedCommand;
    if (command.kind === 'inject') return !isIdleFault(command.fault, unsent);
    return command.kind === 'end-fault' ? !ids.includes(command.fault) : command.kind !== 'say';
  });
}

/** Returns undefined if another step needs such a fault, for example to wait for its end. */
export function omitIdleSteps(draft: ScenarioDraft, unsent: readonly string[]): ScenarioDraft | undefined {
  const steps = omitActions(draft.steps, 'This fault had no effect', (step) =>
    listFaultsInStep(step).some((fault) => isIdleFault(fault, unsent)),
  );
  return scenarioSchema.safeParse({ ...draft, steps }).success ? { ...draft, steps } : undefined;
}
