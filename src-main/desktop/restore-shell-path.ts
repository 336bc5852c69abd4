import { setTimeout as wait } from 'node:timers/promises';

/** Homebrew's folders on Apple silicon and on Intel. */
const HOMEBREW_FOLDERS = ['/opt/homebrew/bin', '/usr/local/bin'];
/** The window opens after this time even if the shell's startup files are slow or wait for input. */
const SHELL_MS_MAX = 2_000;

/**
 * Gives an app that was opened from Finder the PATH of the user's login shell. Finder passes only the system's
 * folders, which contain neither etcd nor the interpreters that the user installed. Homebrew's folders are added even
 * if the shell fails, and a late answer of the shell still takes effect.
 */
export async function restoreShellPath(platform = process.platform, waitMs = SHELL_MS_MAX): Promise<void> {
  const { PATH: inherited = '', SHELL: shell, TERM: terminal } = process.env;
  // A terminal passes the PATH that the user chose, for example that of a virtual environment.
  if (platform !== 'darwin' || terminal) return;
  const setPath = (preferred = ''): void => {
    const folders = [...preferred.split(':'), ...inherited.split(':'), ...HOMEBREW_FOLDERS];
    process.env['PATH'] = [...new Set(folders)].filter(Boolean).join(':');
  };
  const { shellPath } = await import('shell-path');
  const restored = shellPath(shell ? { shell } : {})
    // A shell such as Nushell rejects the POSIX command. The library tries zsh and bash only if no shell is named.
    .catch(() => shellPath())
    .then(setPath, () => undefined);
  // This follows the shell's start, because some startup files skip a folder that is already on the PATH.
  setPath();
  await Promise.race([restored, wait(waitMs, undefined, { ref: false })]);
}
