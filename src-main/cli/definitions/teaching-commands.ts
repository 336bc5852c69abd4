/** Defines the commands that students and teachers use. */
import { Option } from 'commander';
import { LANGUAGES } from './constants.ts';
import type { LabCommand } from './lab-command.ts';
import { SCENARIO_FLAGS, TEST_DEFAULTS, type TestScenarioFlags } from './maelstrom-flags.ts';
import { addProgramFlags, PROTECTED_TRACE } from './shared-flags.ts';

export function addTeachingCommands(program: LabCommand): void {
  program.commandsGroup('Learn and teach:');
  addExerciseCommand(program);
  addStarterCommand(program);
  addTestCommand(program);
}

function addExerciseCommand(program: LabCommand): void {
  const exercise = program
    .command('exercise')
    .summary('List, draft, run, grade and verify workshop exercises')
    .manual('teaching');
  exercise
    .command('list')
    .summary('List the available exercises')
    .option('--pack <file>', 'list the exercises in this pack file instead of the built-in ones')
    .json()
    .examples('exercise list')
    .loads(async () => (await import('../exercise-list.ts')).listExercises);
  exercise
    .command('new')
    .summary('Draft an exercise from a trace or a scenario')
    .argument('<file>', 'the exercise file to create')
    .requiredOption('--from <trace>', 'a trace, a scenario file, or the name of a scenario')
    .force()
    .json()
    .examples('exercise new --from leader-crash failover.yaml')
    .manual('writing-exercises')
    .loads(async () => (await import('../exercise-new.ts')).createExercise);
  exercise
    .command('run')
    .summary('Play an exercise automatically and grade the result')
    .argument('<exercise>', 'the name of a built-in exercise or of your own, or a file')
    .option(
      '--play <what>',
      'the script to play: solution, bonus (the solution, then the bonus task), nothing, or the name of a decoy (a wrong solution)',
      'solution',
    )
    .option(
      '--answer <choices>',
      'answer the final questions with these choices, numbered as in the file, such as 2,1 (default: the solution answers correctly)',
    )
    .option('--engine <engine>', 'run on real processes (process) or in virtual time (simulation)', 'process')
    .option('--seed <n>', 'seed for all random choices')
    .option('--trace <file>', 'write the trace to this file instead of the data folder')
    .force(PROTECTED_TRACE)
    .json()
    .examples('exercise run split-vote --engine simulation')
    .loads(async () => (await import('../exercise.ts')).runExercise);
  exercise
    .command('grade')
    .summary('Grade attempts from traces and results files')
    .description('Grade attempts from their traces and from students’ results files.')
    .argument('<files...>', 'traces, results files, or folders that contain them')
    .option('--exercise <file>', 'grade attempts against your own exercise or pack file')
    .option('--csv <file>', 'write a CSV table to this file; - for standard output')
    .force('the file of --csv even if you wrote or edited it')
    .addOption(
      new Option('--each <what>', 'write one CSV row per exercise or per objective').choices([
        'exercise',
        'objective',
      ]),
    )
    .json()
    .examples('exercise grade submissions/ --csv grades.csv')
    .loads(async () => (await import('../exercise.ts')).gradeAttempts);
  exercise
    .command('check')
    .summary('Verify the solution and the decoys of an exercise')
    .description('Verify that an exercise is solved by its solution and not by its decoys (wrong solutions).')
    .argument('<exercise>', 'an exercise name, an exercise or pack file, or all (the built-in exercises)')
    .option(
      '--engine <engine>',
      'run on real processes (process) or in virtual time (simulation)',
      'simulation',
    )
    .option('--seeds <n>', 'number of seeds to try', '20')
    .json()
    .examples('exercise check split-vote', 'exercise check my-pack.yaml --seeds 5')
    .loads(async () => (await import('../exercise.ts')).checkExercises);
}

function addStarterCommand(program: LabCommand): void {
  program
    .command('starter')
    .summary('Write a minimal program from which to begin your own Raft')
    .argument('<language>', LANGUAGES.join(' or '))
    .argument('[file]', 'the file to create (default: raft.py or raft.mjs)')
    .force()
    .json()
    .examples('starter python', 'starter javascript my-raft.mjs')
    .manual('own-programs')
    .skipsRecovery()
    .loads(async () => (await import('../programs/starter.ts')).writeStarter);
}

/** Maelstrom's flags for other workloads. Maelstrom also accepts and ignores them for lin-kv and echo. */
const IGNORED_FLAGS = ['consistency-models', 'max-txn-length', 'max-writes-per-key', 'topology'];

function addTestCommand(program: LabCommand): void {
  const command = addProgramFlags(program.command('test')).summary(
    "Test your own program, which speaks Maelstrom's protocol",
  );
  const defaults: TestScenarioFlags = TEST_DEFAULTS;
  for (const [name, [flag, help]] of Object.entries(SCENARIO_FLAGS))
    command.option(flag, help, defaults[name as keyof TestScenarioFlags]);
  for (const name of IGNORED_FLAGS)
    command.addOption(
      new Option(
        `--${name} <ignored>`,
        'accepted for compatibility with Maelstrom; has no effect',
      ).hideHelp(),
    );
  command
    .option('--stages', 'run the stages in order, up to the first that fails')
    .option('--stage <name>', 'run one stage')
    .option('--from-stage <stage>', 'run the stages from this one on')
    .option('--keep-going', 'with --stages or --from-stage: continue after a stage fails')
    .option('--test-count <n>', 'repeat the test or each stage this many times, up to the first failure', '1')
    .option('--seed <n>', 'seed for the faults and the operations')
    .option('--trace <file>', 'write the trace of the last run to this file instead of the data folder')
    .force(PROTECTED_TRACE)
    .option('--log-stderr', "after each run, print the nodes' standard error")
    .option('--log-net-send', 'after each run, print the messages that nodes sent to each other')
    .option('--log-net-recv', 'after each run, print the deliveries of those messages')
    .json()
    .examples('test --stages --bin python3 raft.py', 'test --bin ./raft --nemesis partition --time-limit 20')
    .manual('own-programs')
    .loads(async () => (await import('../programs/test.ts')).testProgram);
}
