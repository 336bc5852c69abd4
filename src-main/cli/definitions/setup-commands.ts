/** Defines the commands that set up and maintain an installation. */
import type { LabCommand } from './lab-command.ts';
import { SHELLS } from './constants.ts';
import { formatList } from '../../text/words.ts';
import { formatCliCommand } from '../../runtime/command-text.ts';

export function addSetupCommands(program: LabCommand): void {
  program.commandsGroup('Set up:');
  addDoctorCommand(program);
  addRunsCommand(program);
  addSchemaCommand(program);
  addCompletionCommand(program);
}

function addDoctorCommand(program: LabCommand): void {
  program
    .command('doctor')
    .summary('Check that this machine can run the lab')
    .description('Check that this machine can run the lab, and suggest fixes.')
    .json()
    .examples('doctor')
    .manual('install')
    .skipsRecovery()
    .loads(async () => (await import('../doctor.ts')).checkMachine);
}

function addRunsCommand(program: LabCommand): void {
  program
    .command('runs')
    .summary('List the saved runs with their sizes, or free up space')
    .description(
      'List the saved runs with their sizes, or free up space. A run can still be opened, checked and forked ' +
        'without its node disks. In a script, --free needs --yes or --dry-run, and exits with 2 otherwise. ' +
        'It exits with 1 if a listed item could not be deleted.',
    )
    .argument('[run...]', 'the ids of the runs to list or, with --free, to delete')
    .option(
      '--free',
      'delete the trash, leftover node disks, temporary files older than a day and the selected runs, after listing them and asking',
    )
    .option(
      '--older-than <days>',
      'for --free: select the runs that were neither changed nor opened in the window for this many days; 0 selects all',
    )
    .option('--dry-run', 'for --free: only list what would be deleted')
    .option('--yes', 'for --free: delete without asking')
    .json()
    .examples('runs', 'runs --free', 'runs --free --older-than 30 --dry-run')
    .manual('troubleshooting')
    // Crash recovery needs free space.
    .skipsRecovery()
    .loads(async () => (await import('../runs.ts')).manageRuns);
}

function addSchemaCommand(program: LabCommand): void {
  program
    .command('schema')
    .summary('Print the JSON Schema for a kind of file')
    .description('Print the JSON Schema for a kind of file, for use in editors.')
    .argument('<kind>', 'the kind of file: scenario, experiment, claim, exercise, pack, tour or fields')
    .examples('schema scenario')
    .skipsRecovery()
    .loads(async () => (await import('../schema.ts')).printSchema);
}

function addCompletionCommand(program: LabCommand): void {
  program
    .command('completion')
    .summary('Print the script for Tab completion in bash, zsh or fish')
    .description(
      [
        'Print the script for Tab completion. To load it:\n',
        `  bash, zsh  eval "$(${formatCliCommand('completion SHELL')})"`,
        `  fish       ${formatCliCommand('completion fish')} | source`,
      ].join('\n'),
    )
    .argument('<shell>', formatList(SHELLS, 'or'))
    .examples('completion zsh')
    .skipsRecovery()
    .loads(async () => (await import('../completion/print-script.ts')).printScript);
}
