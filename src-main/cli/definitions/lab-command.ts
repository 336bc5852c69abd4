import { Command } from 'commander';

/**
 * The code of a command. It receives the arguments, the flags and the command, and returns the exit code, or nothing
 * for 0.
 */
type Action = (...args: never[]) => unknown;

/** The definition of a command: all that the parser, the help, the manual and completion need, without its code. */
export class LabCommand extends Command {
  declare readonly commands: readonly LabCommand[];
  declare parent: LabCommand | null;
  exampleLines: readonly string[] = [];
  needsRecovery = true;
  loadAction: (() => Promise<Action>) | undefined;
  #manualPage: string | undefined;

  override createCommand(name?: string): LabCommand {
    return new LabCommand(name);
  }

  /** The file in the manual that explains this command. */
  get manualPage(): string | undefined {
    return this.#manualPage ?? this.parent?.manualPage;
  }

  /** Returns this command and all commands below it. */
  flatten(): LabCommand[] {
    return [this, ...this.commands.flatMap((command) => command.flatten())];
  }

  /** Sets the examples of the help, which are written without the name of the program. */
  examples(...lines: string[]): this {
    this.exampleLines = lines;
    return this;
  }

  manual(page: string): this {
    this.#manualPage = `${page}.md`;
    return this;
  }

  json(): this {
    return this.option('--json', 'print the result as one JSON object');
  }

  /** Adds `--force`. `what` names the existing files that the command replaces only with this flag. */
  force(what = 'the output file if it exists'): this {
    return this.option('--force', `overwrite ${what}`);
  }

  /** Adds `--details`. `what` names the parts of the result that only this flag prints. */
  details(what: string): this {
    return this.option('--details', `also print ${what}`);
  }

  /** Marks a command that does not use the runs in the data folder, so that it need not wait for crash recovery. */
  skipsRecovery(): this {
    this.needsRecovery = false;
    return this;
  }

  /** Names the code of the command. `load` must use `import()`, so that the code is loaded only when it runs. */
  loads(load: () => Promise<Action>): this {
    this.loadAction = load;
    return this;
  }
}
