/** Removes from a model the faults that did not matter in its run, so that they cannot change the answer. */
import { omitActions, type ScenarioDraft } from '../../experiments/what-if/scenario-draft.ts';
import type { Incident } from '../../formats/model/incidents.ts';
import { listFaultsInStep } from '../../scenarios/language/step.ts';
import { scenarioSchema } from '../../scenarios/scenario.ts';
import type { RecordedCommand } from '../../trace/model/commands/commands.ts';
import { formatEventId, type TraceEvent } from '../../trace/model/events.ts';
import { haltsNode, isIdleFault } from '../../trace/model/faults/effects.ts';

export const IDLE_FAULTS_ASSUMPTION = 'Faults on types of message that the run never sent are left out.';

export const LATER_FAULTS_ASSUMPTION =
  'Faults that began during the slowdown and are not blamed for it are left out.';

/** Returns the ids of the quiet faults that began during a slowdown. The latency would be measured only from their start. */
export function listLaterQuietFaults(only: Incident | undefined, incidents: readonly Incident[]): string[] {
  if (only === undefined || only.slowdownRank === null || only.outage !== null) return [];
  return incidents
    .filter(({ isQuiet, atNs }) => isQuiet && atNs > only.atNs && atNs < (only.toNs ?? Infinity))
    .flatMap(({ faults }) => faults)
    // A later command restarts or resumes such a node.
    .filter((fault) => !haltsNode(fault))
    .map(({ id }) => id);
}

/** Also removes the faults `others`, and captions, which are recorded as commands and would split an idle interval. */
export function omitIdleEvents(
  events: readonly TraceEvent[],
  unsent: readonly string[],
  others: readonly string[],
): TraceEvent[] {
  const ids = events.flatMap((one) =>
    one.kind === 'fault-started' && (isIdleFault(one, unsent) || others.includes(one.fault)) ? one.fault : [],
  );
  const commands = events.flatMap((one) =>
    one.kind === 'fault-started' && others.includes(one.fault) ? [one.cause] : [],
  );
  return events.filter((event) => {
    if (event.kind === 'fault-started' || event.kind === 'fault-ended') return !ids.includes(event.fault);
    if (event.kind !== 'operator') return true;
    if (commands.includes(formatEventId(event))) return false;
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
