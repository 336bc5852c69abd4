/** The registry of CLI commands. */
import type { Command } from 'commander';

/** Registers a command. `finish` receives its exit code. */
export type AddCommand = (program: Command, finish: (code: number) => void) => void;

/**
 * The commands by name. They are loaded on demand, because loading all of them takes longer than most take to
 * run.
 */
export const COMMANDS: Readonly<Record<string, () => Promise<AddCommand>>> = {
  run: async () => (await import('./run.ts')).addRun,
  simulate: async () => (await import('./simulate.ts')).addSimulate,
  experiment: async () => (await import('./experiment.ts')).addExperiment,
  exercise: async () => (await import('./exercise.ts')).addExercise,
  fork: async () => (await import('./fork.ts')).addFork,
  trace: async () => (await import('./trace.ts')).addTrace,
  check: async () => (await import('./check.ts')).addCheck,
  'check-history': async () => (await import('./check-history.ts')).addCheckHistory,
  serve: async () => (await import('./serve.ts')).addServe,
  bench: async () => (await import('./bench.ts')).addBench,
  schema: async () => (await import('./schema.ts')).addSchema,
  doctor: async () => (await import('./doctor.ts')).addDoctor,
};
