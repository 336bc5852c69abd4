import { formatCliCommand } from '../../runtime/command-text.ts';
import { getAppVersion } from '../../runtime/version.ts';
import { addAnalysisCommands } from './analysis-commands.ts';
import { addClusterCommands } from './cluster-commands.ts';
import { addMeasurementCommands } from './measurement-commands.ts';
import { addSetupCommands } from './setup-commands.ts';
import { addTeachingCommands } from './teaching-commands.ts';
import { LabCommand } from './lab-command.ts';

export const GLOBAL_OPTIONS_HEADING = 'Global options:';

/** Returns the definitions of all commands. Parsing with them runs nothing, and throws instead of exiting. */
export function createProgram(): LabCommand {
  const program = new LabCommand(formatCliCommand('').trim())
    .description('Run, record and inspect real consensus clusters, and inject faults into them.')
    .examples('run leader-crash', 'diagnose logs/', 'help run')
    // Otherwise the program would take the value in `--text -q` for a flag of its own.
    .enablePositionalOptions()
    .exitOverride();
  addClusterCommands(program);
  addAnalysisCommands(program);
  addMeasurementCommands(program);
  addTeachingCommands(program);
  addSetupCommands(program);
  const version = getAppVersion();
  for (const command of program.flatten())
    command
      .optionsGroup(GLOBAL_OPTIONS_HEADING)
      .option('-q, --quiet', 'print only results, warnings and errors')
      .option('-v, --verbose', 'also print settings, timings and the causes of errors')
      .version(version, '-V, --version', 'print the version')
      .helpOption('-h, --help', 'print this help');
  return program;
}
