/**
 * Forks a simulated scenario by replaying it up to the fork point and continuing with the requested changes.
 */
import path from 'node:path';
import { z } from 'zod';
import { protocolNamed, type ProtocolOptions } from '../../consensus/protocols.ts';
import { PLANTED_BUGS } from '../../node/planted-bugs.ts';
import { demandSamePrefix, ReplayMismatch } from '../../simulation/fork/same-prefix.ts';
import type { Nanoseconds } from '../../trace/model/events.ts';
import { TraceConnection } from '../../trace/reader/connection.ts';
import { optionsSchema } from '../options-schema.ts';
import { judgeSimulated, recordSimulated } from '../run-simulated.ts';
import { readKeptScenario } from '../scenario.ts';
import { EndedBeforeFork, type StagedFork } from '../staged-run.ts';
import { withBug } from '../with-bug.ts';
import type { ForkedScenario, ForkScenario } from './fork-messages.ts';

/** Replays and forks the scenario. Rejects with a user-facing message if that is not possible. */
export async function forkScenario(request: ForkScenario): Promise<ForkedScenario> {
  const { traceFile, fork, forMs, header, file } = request;
  const { atNs } = fork.from;
  const { bug: planted, ...recorded } = header.options as ProtocolOptions & { readonly bug?: string };
  const bug = PLANTED_BUGS.find((known) => known === planted);
  const plan = {
    scenario: withBug(readKeptScenario(traceFile, header.scenario ?? ''), bug ?? 'none'),
    options: protocolNamed(header.protocol).options.resolve(recorded),
    ...{ header, folder: path.dirname(file), traceFile: file },
    ...(bug === undefined ? {} : { bug }),
    ...(forMs === undefined ? {} : { forMs }),
  };
  const earlier = forksBefore(traceFile, atNs);
  const run = await recordSimulated({ ...plan, forks: [...earlier, fork] }).catch(async (error: unknown) => {
    if (error instanceof EndedBeforeFork) {
      // Either the recorded run also ended before the fork, or the replay diverged. Record the replay to find
      // out which.
      await recordSimulated({ ...plan, forks: earlier }).catch(asMismatch);
      demandSamePrefix(traceFile, file, atNs);
    }
    throw error;
  });
  const sameEvents = demandSamePrefix(traceFile, file, atNs);
  return { sameEvents, result: await judgeSimulated(run) };
}

/**
 * Reports an early end as a replay mismatch, since the recorded run reached every fork that its trace lists.
 */
function asMismatch(error: unknown): never {
  if (!(error instanceof EndedBeforeFork)) throw error;
  throw new ReplayMismatch('The replay ends earlier than the trace.', { cause: error });
}

const forkForm = z.strictObject({
  kind: z.literal('fork'),
  from: z.strictObject({ runId: z.string(), title: z.string(), atNs: z.number() }),
  options: optionsSchema.optional(),
  seed: z.number().optional(),
  scenario: z.string().optional(),
  forMs: z.number().optional(),
});

/** Returns the earlier forks recorded in the trace up to `atNs`. Throws if one cannot be parsed. */
function forksBefore(traceFile: string, atNs: Nanoseconds): StagedFork[] {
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
function asRecorded(text: string): StagedFork {
  const fork = JSON.parse(text) as StagedFork;
  forkForm.parse(fork);
  return fork;
}
