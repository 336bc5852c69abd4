/** The registry of CLI commands. */
import type { Command } from 'commander';

/** Registers a command. `finish` receives its exit code. */
export type CommandRegistrar = (program: Command, finish: (code: number) => void) => void;

/**
 * The commands by name. They are loaded on demand, because loading all of them takes longer than most take to
 * run.
 */
export const COMMANDS: Readonly<Record<string, () => Promise<CommandRegistrar>>> = {
  run: async () => (await import('./run/run.ts')).addRunCommand,
  test: async () => (await import('./programs/test.ts')).addTestCommand,
  starter: async () => (await import('./programs/starter.ts')).addStarterCommand,
  simulate: async () => (await import('./run/simulate.ts')).addSimulateCommand,
  experiment: async () => (await import('./experiments/experiment.ts')).addExperimentCommand,
  plan: async () => (await import('./experiments/plan.ts')).addPlanCommand,
  exercise: async () => (await import('./exercise.ts')).addExerciseCommand,
  fork: async () => (await import('./run/fork.ts')).addForkCommand,
  trace: async () => (await import('./traces/trace.ts')).addTraceCommand,
  diagnose: async () => (await import('./traces/diagnose.ts')).addDiagnoseCommand,
  'what-if': async () => (await import('./experiments/what-if.ts')).addWhatIfCommand,
  report: async () => (await import('./traces/report.ts')).addReportCommand,
  check: async () => (await import('./traces/check.ts')).addCheckCommand,
  'check-history': async () => (await import('./traces/check-history.ts')).addCheckHistoryCommand,
  serve: async () => (await import('./serve.ts')).addServeCommand,
  bench: async () => (await import('./experiments/bench.ts')).addBenchCommand,
  schema: async () => (await import('./schema.ts')).addSchemaCommand,
  doctor: async () => (await import('./doctor.ts')).addDoctorCommand,
};
