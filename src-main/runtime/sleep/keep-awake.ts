/** Prevents idle sleep with the operating system's own tool. */
import { spawn } from 'node:child_process';

const APP = 'Quorum Lab';
const REASON = 'An experiment is running';

/** 2147483649 is `ES_CONTINUOUS | ES_SYSTEM_REQUIRED`. */
const WINDOWS_SCRIPT = [
  `$power = Add-Type -PassThru -Name Power -MemberDefinition '[DllImport("kernel32.dll")] public static extern uint SetThreadExecutionState(uint flags);'`,
  '$power::SetThreadExecutionState(2147483649)',
  '[Console]::In.ReadToEnd()',
].join('; ');

/**
 * Returns a command that keeps the machine awake until its standard input closes, so that it ends even if the lab
 * is killed. It is empty on Linux without a desktop, which does not sleep when idle.
 */
function getInhibitorCommand(platform: NodeJS.Platform): string[] {
  if (platform === 'darwin') return ['caffeinate', '-i', 'cat'];
  if (platform === 'win32')
    return ['powershell.exe', '-NoProfile', '-NonInteractive', '-Command', WINDOWS_SCRIPT];
  const desktop = process.env['XDG_CURRENT_DESKTOP'] ?? '';
  if (desktop === '') return [];
  // GNOME has its own idle timer. A `sleep` lock in systemd would also block a sleep that the user asks for.
  return desktop.includes('GNOME')
    ? ['gnome-session-inhibit', '--app-id', APP, '--reason', REASON, '--inhibit', 'suspend', 'cat']
    : ['systemd-inhibit', '--what=idle', `--who=${APP}`, `--why=${REASON}`, 'cat'];
}

/** Keeps the machine awake during `work`. If the tool is missing or fails, the work runs anyway. */
export async function keepAwake<Result>(
  work: () => Promise<Result>,
  platform: NodeJS.Platform = process.platform,
): Promise<Result> {
  const release = startInhibitor(getInhibitorCommand(platform));
  try {
    return await work();
  } finally {
    release?.();
  }
}

function startInhibitor([program, ...args]: readonly string[]): (() => void) | undefined {
  if (program === undefined) return undefined;
  try {
    const child = spawn(program, args, { stdio: ['pipe', 'ignore', 'ignore'], windowsHide: true });
    child.on('error', () => undefined).unref();
    return () => child.stdin?.destroy();
  } catch {
    // `spawn` throws some errors instead of emitting them, such as that of a policy that forbids PowerShell.
    return undefined;
  }
}
