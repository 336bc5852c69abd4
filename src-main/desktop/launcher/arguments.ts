/** The arguments that may follow `npm start --`. */

export interface StartArguments {
  /** Serve the UI to a browser without trying Electron. */
  readonly browser: boolean;
  /** Start Electron without Chromium's sandbox. This is never enabled automatically. */
  readonly noSandbox: boolean;
  /** Traces and `quorum-lab:` links to open in the app. */
  readonly open: readonly string[];
  /** Other switches, which are passed to Electron unchanged. */
  readonly switches: readonly string[];
  readonly help: boolean;
}

export const USAGE = `npm start -- [TRACE.qlab | quorum-lab://…]… [--browser] [--no-sandbox] [--SWITCH…]

  --browser      serve the window to a browser (also: --no-electron)
  --no-sandbox   start Electron without Chromium's sandbox (required as root)
  --SWITCH       any other switch is passed to Electron`;

export function parseArguments(given: readonly string[]): StartArguments {
  const known = new Set(['--browser', '--no-electron', '--no-sandbox', '--help', '-h']);
  const has = (...names: string[]) => given.some((argument) => names.includes(argument));
  return {
    browser: has('--browser', '--no-electron'),
    noSandbox: has('--no-sandbox'),
    help: has('--help', '-h'),
    open: given.filter((argument) => !argument.startsWith('-')),
    switches: given.filter((argument) => argument.startsWith('-') && !known.has(argument)),
  };
}
