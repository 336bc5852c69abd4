/** The parts of a run's summary that are stored in the data folder. */
import { z } from 'zod';
import { CHANGEABLE_RULE_NAMES } from '../consensus/changed-rules/catalog.ts';

export const savedRunSummarySchema = z.object({
  runId: z.string(),
  title: z.string(),
  status: z.enum(['complete', 'truncated']),
  startedAt: z.string(),
  durationNs: z.number(),
  nodes: z.number(),
  protocol: z.string(),
  /** Absent for the lab's own nodes, and for imports from other tools. */
  system: z.object({ id: z.string(), name: z.string(), version: z.string() }).optional(),
  changedRules: z
    .array(
      z.object({
        name: z.enum(CHANGEABLE_RULE_NAMES),
        expression: z.string(),
        fromNs: z.number().exactOptional(),
      }),
    )
    .readonly()
    .exactOptional(),
  profile: z.string(),
  events: z.number(),
  messages: z.number(),
  elections: z.number(),
  fileBytes: z.number(),
  error: z.string().nullable(),
  /** The number of rule violations found. Absent while the run is live. */
  findings: z.number().optional(),
  /** For a run with many Raft groups: their number, all their nodes, the one in the trace, and how many have violations. */
  groups: z
    .object({ count: z.number(), nodes: z.number(), selected: z.number(), violated: z.number() })
    .optional(),
  /** The run and time that this run was forked from. */
  forkedFrom: z.object({ runId: z.string(), title: z.string(), atNs: z.number() }).optional(),
});

/** Whether a run met its scenario's expectations, as `quorum-lab run` reports it. */
export const scenarioVerdictSchema = z.object({
  ok: z.boolean(),
  /** A summary in one or two sentences. */
  text: z.string(),
  /** The first expectation that failed, and when. */
  firstUnmet: z.object({ text: z.string(), atNs: z.number() }).optional(),
  /** A description of the bug that was deliberately injected into the nodes. */
  planted: z.string().optional(),
});
