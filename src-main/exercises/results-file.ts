/**
 * The results file that a student submits. It contains every graded attempt, a random code that identifies
 * the student's computer (the seat code) and an optional name. It holds no other personal or machine data.
 */
import { z } from 'zod';
import { readYaml } from '../scenarios/yaml-file.ts';
import type { GradedRun } from './model/graded.ts';
import type { StudentSubmission } from './model/results.ts';

const word = z.string().max(400);
const place = z.number().int().min(0);
const ms = z.number().min(0);

const objectives = z
  .array(
    z.object({
      id: word,
      text: word,
      verdict: z.enum(['met', 'not-yet', 'failed']),
      reason: z.string().max(4_000),
      event: word.nullable(),
      atNs: ms.nullable(),
    }),
  )
  .max(20);

const gradedRun: z.ZodType<GradedRun> = z.object({
  runId: z.string().regex(/^[0-9a-f-]{36}$/, 'expected a run id'),
  exercise: z.string().regex(/^[a-z0-9-]{1,64}$/, 'expected the name of an exercise'),
  drawn: place.nullable(),
  solved: z.boolean(),
  played: word.nullable(),
  beganNs: ms.nullable(),
  tookMs: ms.nullable(),
  objectives,
  // Files from earlier versions have no bonus objectives.
  bonus: objectives.default([]),
  questions: z
    .array(
      z.object({
        id: word,
        answer: place.nullable(),
        answers: place,
        isOpen: z.boolean(),
        truth: place.nullable(),
        right: z.boolean().nullable(),
      }),
    )
    .max(20),
  // Files from earlier versions have none of these three fields.
  quiz: z
    .object({ answers: z.array(place).max(20), isCorrect: z.boolean() })
    .nullable()
    .default(null),
  understood: z.boolean().default(false),
  picks: place.default(0),
  help: z.object({ hints: place, stuckMs: ms, isStuck: z.boolean() }),
});

const FORMAT = 'quorum-lab/exercise-results';

const resultsSchema = z.strictObject({
  format: z.literal(FORMAT, `a results file must start with "format": "${FORMAT}"`),
  version: z.literal(1, 'this version of Quorum Lab supports only version 1 results'),
  lab: word,
  seat: z.string().regex(/^[A-Z0-9]{1,8}$/, 'expected a code made of capital letters and digits'),
  name: z.string().max(80),
  attempts: z.array(gradedRun).max(10_000),
});

/**
 * Parses a student's results file. `file` is used only in error messages. Throws a `FileError` with the line
 * and column.
 */
export function parseStudentResults(file: string, text: string): StudentSubmission {
  const { format: _, version: __, ...student } = readYaml(file, text, resultsSchema).value;
  return student;
}

export function serializeStudentResults({ lab, seat, name, attempts }: StudentSubmission): string {
  const head = JSON.stringify({ format: FORMAT, version: 1, lab, seat, name });
  return `${head.slice(0, -1)},"attempts":[\n${attempts.map((one) => JSON.stringify(one)).join(',\n')}\n]}\n`;
}
