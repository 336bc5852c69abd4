/** Stores the results of a run in a file next to its trace. */
import path from 'node:path';
import { z } from 'zod';
import type { ModelInput } from '../../formats/model/reproduction.ts';
import { writeFileAtomically } from '../../runtime/atomic-write.ts';
import { tryReadJson } from '../../runtime/try-read-json.ts';
import { LAST_UNSTORED_REVISIONS } from '../migrate/infer-revisions.ts';
import type { WhatIfResult } from '../model/what-if.ts';
import { RUN_FILES } from '../../trace/run-files.ts';
import { findCorrections, getCurrentProvenance, provenanceSchema } from '../trials/provenance.ts';
import type { IncidentModel } from './incident-model.ts';

export interface SavedWhatIf {
  readonly result: WhatIfResult;
  /** The scenario of each row, so that any of its runs can be simulated again. */
  readonly scenarios: readonly {
    readonly name: string;
    readonly text: string;
    readonly names: IncidentModel['names'];
  }[];
}

const HEAD = { format: 'quorum-lab/what-if', version: 1 } as const;

function createInputSchema<Value>(value: z.ZodType<Value>): z.ZodType<ModelInput<Value>> {
  return z.object({ certainty: z.enum(['known', 'bounded', 'assumed']), value, min: value, max: value });
}

const texts = z.array(z.string());
const rowSchema = z.object({
  name: z.string(),
  title: z.string(),
  detail: z.string(),
  unavailableMs: z.object({ p50: z.number().nullable(), p90: z.number().nullable() }),
  values: z.array(z.number()),
  value: z.number(),
  isLowerBound: z.literal(true).optional(),
  valueText: z.string(),
  typicalSeed: z.int(),
});
export const whatIfResultSchema = z.object({
  incident: z.int().nullable(),
  incidentCount: z.int().optional(),
  famous: z.string().nullable(),
  isCustom: z.boolean(),
  headline: z.string(),
  summary: texts,
  recommended: z.string().nullable(),
  measure: z.object({
    id: z.enum(['unavailable', 'write-latency', 'violations', 'expectations']),
    title: z.string(),
    unit: z.enum(['ms', 'runs']),
  }),
  observed: z.object({ ms: z.number(), isLowerBound: z.boolean() }).nullable(),
  modelAgrees: z.boolean().nullable(),
  baseline: rowSchema,
  changes: z.array(
    rowSchema.extend({
      verdict: z.enum(['helps', 'same', 'hurts', 'unsafe']),
      verdictText: z.string(),
      effects: texts.default([]),
      price: z.string().nullable(),
      notes: texts,
      isWithinLimits: z.boolean(),
      flags: z.string().nullable(),
    }),
  ),
  skipped: z.array(z.object({ name: z.string(), title: z.string(), reason: z.string() })),
  engine: z.enum(['simulation', 'process']),
  trials: z.int(),
  method: z.string(),
  assumptions: texts,
  settings: z.object({
    nodes: z.int(),
    protocol: z.string(),
    profile: z.string(),
    electionTimeoutMs: z.object({ min: z.number(), max: z.number() }),
    heartbeatMs: z.number(),
    preVote: z.boolean().nullable(),
    checkQuorum: z.boolean().nullable(),
  }),
  inputs: z
    .object({
      size: createInputSchema(z.number()),
      electionTimeoutMs: createInputSchema(z.number()),
      preVote: createInputSchema(z.boolean()),
      faultsMs: z.array(createInputSchema(z.number().nullable()).and(z.object({ server: z.string() }))),
    })
    .nullable()
    .default(null),
  timers: z.object({ form: z.enum(['durations', 'multiplier']), given: z.string().nullable() }).optional(),
  members: texts,
});
const scenarioSchema = z.object({
  name: z.string(),
  text: z.string(),
  names: z.record(z.string(), z.string()),
});
const savedSchema = z.object({
  result: whatIfResultSchema,
  scenarios: z.array(scenarioSchema),
  revisions: provenanceSchema.default({ code: null, measures: LAST_UNSTORED_REVISIONS }),
});
const fileSchema = z.object({
  format: z.literal(HEAD.format),
  version: z.literal(HEAD.version),
  runId: z.string(),
  saved: z.array(savedSchema),
});

function getFile(traceFile: string): string {
  return path.join(path.dirname(traceFile), RUN_FILES.whatIf);
}

/** A file that cannot be read has no results, and they are computed again. */
function readStored(traceFile: string, runId: string): z.infer<typeof savedSchema>[] {
  const stored = tryReadJson(getFile(traceFile), fileSchema);
  return stored?.runId === runId ? stored.saved : [];
}

/** Returns the results of a run, newest first. A result has `corrections` if other code computed it. */
export function readWhatIfs(traceFile: string, runId: string): SavedWhatIf[] {
  return readStored(traceFile, runId).map(({ result, scenarios, revisions }) => {
    const measure = result.measure.id === 'write-latency' ? 'commitLatencyP99' : 'unavailable';
    const corrections = findCorrections(revisions, [measure]);
    return { result: { ...result, ...(corrections && { corrections }) }, scenarios };
  });
}

/** Each incident keeps one result of the usual changes, and one of the user's own change. */
export function saveWhatIf(traceFile: string, runId: string, added: SavedWhatIf): void {
  const { incident, isCustom } = added.result;
  const others = readStored(traceFile, runId).filter(
    ({ result }) => result.incident !== incident || result.isCustom !== isCustom,
  );
  const saved = [
    { result: added.result, scenarios: added.scenarios, revisions: getCurrentProvenance() },
    ...others,
  ];
  writeFileAtomically(getFile(traceFile), JSON.stringify({ ...HEAD, runId, saved }));
}
