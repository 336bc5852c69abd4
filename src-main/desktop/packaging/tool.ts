import { spawnSync } from 'node:child_process';

/** Runs an external program. If it fails, throws an error that includes its output. */
export function runExternalProgram(tool: string, args: readonly string[], cwd?: string): void {
  const { error, status, stdout, stderr } = spawnSync(tool, args, { encoding: 'utf8', cwd });
  if (error !== undefined) throw new Error(`${tool} could not be started: ${error.message}`);
  if (status !== 0) throw new Error(`${tool} failed:\n${`${stdout}${stderr}`.trim()}`);
}

/** True if the program is installed. */
export function isProgramInstalled(tool: string): boolean {
  return spawnSync(tool, ['--version'], { stdio: 'ignore' }).error === undefined;
}
