/**
 * Forks a simulated scenario by replaying it up to the fork point and continuing with the requested changes.
 */
import { z } from 'zod';
import { assertSamePrefix, ReplayMismatchError } from '../../simulation/fork/same-prefix.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { optionsSchema } from '../options-schema.ts';
import { evaluateSimulatedRun, recordSimulatedScenario } from '../run-simulated.ts';
import { EndedBeforeForkError, type SimulatedForkCommand } from '../virtual-run.ts';
import type { ForkScenarioResult, ForkScenarioRequest } from './fork-messages.ts';
import { planFromHeader } from './plan-from-header.ts';
import { repetitionSchema } from './repetition.ts';

/** Replays and forks the scenario. Rejects with a user-facing message if that is not possible. */
export async function forkScenario(request: ForkScenarioRequest): Promise<ForkScenarioResult> {
  const { traceFile, fork, file } = request;
  const { atNs } = fork.from;
  const plan = planFromHeader(request, traceFile, fork.startOptions);
  const earlier = forksBefore(traceFile, atNs);
  const run = await recordSimulatedScenario({ ...plan, forks: [...earlier, fork] }).catch(
    async (error: unknown) => {
      if (error instanceof EndedBeforeForkError) {
        // The replay ended before the fork point. Either the recorded run also ended that early, or the
        // replay diverged from it. Write a trace of the replay and compare the two to find out which.
        await recordSimulatedScenario({ ...plan, forks: earlier }).catch(asMismatch);
        assertSamePrefix(traceFile, file, atNs);
      }
      throw error;
    },
  );
  const sameEvents = assertSamePrefix(traceFile, file, atNs);
  return { sameEvents, result: await evaluateSimulatedRun(run) };
}

/**
 * Turns an `EndedBeforeForkError` into a `ReplayMismatchError`. The recorded run reached every fork point
 * listed in its trace, so a replay that ends earlier must have diverged from it.
 */
function asMismatch(error: unknown): never {
  if (!(error instanceof EndedBeforeForkError)) throw error;
  throw new ReplayMismatchError('The replay ends earlier than the trace.', { cause: error });
}

const forkForm = z.strictObject({
  kind: z.literal('fork'),
  from: z.strictObject({ runId: z.string(), title: z.string(), atNs: z.number() }),
  options: optionsSchema.optional(),
  seed: z.number().optional(),
  scenario: z.string().optional(),
  repetition: repetitionSchema.optional(),
  startOptions: z.looseObject({}).optional(),
  forMs: z.number().optional(),
});

/** Returns the earlier forks recorded in the trace up to `atNs`. Throws if one cannot be parsed. */
function forksBefore(traceFile: string, atNs: Nanoseconds): SimulatedForkCommand[] {
  const trace = new TraceConnection(traceFile, { anyVersion: true });
  try {
    const commands = trace
      .statement(
        `SELECT body -> '$.command' FROM event INDEXED BY event_by_kind
        WHERE kind = 'operator' AND source = 'lab' AND at_ns <= ? AND body ->> '$.command.kind' = 'fork' ORDER BY at_ns`,
      )
      .pluck()
      .all(atNs) as string[];
    return commands.map(asRecorded);
  } finally {
    trace.close();
  }
}

/**
 * Validates a recorded fork but returns the original object. The replay must record identical text, and the
 * schema would reorder the fields.
 */
function asRecorded(text: string): SimulatedForkCommand {
  const fork = JSON.parse(text) as SimulatedForkCommand;
  forkForm.parse(fork);
  return fork;
}
