/** Defines the commands that set up and maintain an installation. */
import type { LabCommand } from './lab-command.ts';

export function addSetupCommands(program: LabCommand): void {
  program.commandsGroup('Set up:');
  addDoctorCommand(program);
  addSchemaCommand(program);
}

function addDoctorCommand(program: LabCommand): void {
  program
    .command('doctor')
    .summary('Check that this machine can run the lab')
    .description('Check that this machine can run the lab, and suggest fixes.')
    .json()
    .examples('doctor')
    .skipsRecovery()
    .loads(async () => (await import('../doctor.ts')).checkMachine);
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
