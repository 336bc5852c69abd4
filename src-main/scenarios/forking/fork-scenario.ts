/** Forks a scenario that was run in virtual time: performs it again up to the moment, and goes on otherwise. */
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

/** Rejects with a sentence for the user when it cannot be. */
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
      // Either the recorded run had ended too, or the replay took another course. Only a trace of the replay shows which.
      await recordSimulated({ ...plan, forks: earlier }).catch(asMismatch);
      demandSamePrefix(traceFile, file, atNs);
    }
    throw error;
  });
  const sameEvents = demandSamePrefix(traceFile, file, atNs);
  return { sameEvents, result: await judgeSimulated(run) };
}

/** The recorded run reached every fork that its trace lists. */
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

/** How a run was forked itself, each time, up to the moment. Throws where that cannot be read. */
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

/** What is recorded again must be the same text, and a schema would put its fields into another order. */
function asRecorded(text: string): StagedFork {
  const fork = JSON.parse(text) as StagedFork;
  forkForm.parse(fork);
  return fork;
}
