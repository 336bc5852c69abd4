/** Parses the arguments, and prints the help or runs the requested command. */
import { CommanderError } from 'commander';
import { exitWhenNpmExits } from '../runtime/npm.ts';
import { createProgram } from './definitions/create-program.ts';
import { configureHelp, expandHelpCommand } from './help.ts';
import { handleOutputErrors } from './output.ts';

/** Returns the exit code: 0 on success, 1 if a check or expectation failed, 2 for invalid usage or input. */
export async function main(args: string[]): Promise<number> {
  let code = 0;
  const program = createProgram();
  // The completion scripts call this. Its words are an unfinished command line, which the parser would reject.
  if (args[0] === '__complete') {
    const { printCompletion } = await import('./completion/complete.ts');
    await printCompletion(program, args.slice(1));
    return 0;
  }
  for (const command of program.flatten()) {
    configureHelp(command);
    if (command.loadAction !== undefined)
      command.action(async () => {
        const { runAction } = await import('./run-action.ts');
        code = await runAction(command);
      });
  }
  try {
    await program.parseAsync(expandHelpCommand(program, args), { from: 'user' });
  } catch (error) {
    if (!(error instanceof CommanderError)) throw error;
    return error.exitCode === 0 ? 0 : 2;
  }
  return code;
}

/** Runs the command that this process was started with. */
export async function runAsProcess(): Promise<void> {
  handleOutputErrors();
  exitWhenNpmExits('lab');
  process.exitCode = await main(process.argv.slice(2));
}
