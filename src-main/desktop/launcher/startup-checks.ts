/**
 * Checks in advance whether Electron can open a window on this machine. Chromium's own errors are long, come
 * late and rarely suggest a fix.
 */
import { spawn } from 'node:child_process';
import { existsSync, readFileSync, statSync } from 'node:fs';
import path from 'node:path';
import { quoteForShell } from '../../runtime/command-text.ts';

/**
 * The reason why Electron cannot start, and how to fix it. Both are sentence fragments for an error message.
 */
export interface StartupProblem {
  readonly reason: string;
  readonly remedy: string;
}

/** The system information that the startup checks use. Tests substitute their own. */
export interface SystemInfoProvider {
  readonly platform: NodeJS.Platform;
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly isRoot: boolean;
  fileExists(file: string): boolean;
  readFile(file: string): string | undefined;
  /**
   * Runs a program and returns its exit code and output. Returns undefined if it is missing or takes longer
   * than 10 s.
   */
  run(
    program: string,
    args: readonly string[],
    environment?: NodeJS.ProcessEnv,
  ): Promise<{ code: number; output: string } | undefined>;
}

export const localSystemInfo: SystemInfoProvider = {
  platform: process.platform,
  environment: process.env,
  isRoot: process.getuid?.() === 0,
  fileExists: existsSync,
  readFile(file) {
    try {
      return readFileSync(file, 'utf8');
    } catch {
      return undefined;
    }
  },
  run: (program, args, environment = process.env) =>
    new Promise((resolve) => {
      const child = spawn(program, args, {
        stdio: ['ignore', 'pipe', 'pipe'],
        env: environment,
        timeout: 10_000,
      });
      let output = '';
      child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
      child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
      child.once('error', () => resolve(undefined));
      child.once('close', (code) => resolve(code === null ? undefined : { code, output }));
    }),
};

/** Checks that an X or Wayland display is available. */
export function checkDisplay(machine: SystemInfoProvider): StartupProblem | undefined {
  if (machine.platform !== 'linux') return undefined;
  const { DISPLAY: x, WAYLAND_DISPLAY: wayland, XDG_RUNTIME_DIR: runtime } = machine.environment;
  if (wayland) {
    const socket = path.posix.isAbsolute(wayland) ? wayland : path.posix.join(runtime ?? '/run', wayland);
    if (machine.fileExists(socket)) return undefined;
  }
  if (!x) {
    return {
      reason: 'there is no display (DISPLAY and WAYLAND_DISPLAY are unset)',
      remedy: 'start it from a desktop session, or under "xvfb-run -a"',
    };
  }
  const local = /^(?:unix)?:(\d+)(?:\.\d+)?$/.exec(x);
  if (!local) return undefined;
  const listening =
    machine.fileExists(`/tmp/.X11-unix/X${local[1]}`) ||
    machine.readFile('/proc/net/unix')?.includes(`@/tmp/.X11-unix/X${local[1]}`);
  return listening
    ? undefined
    : {
        reason: `no display is available at DISPLAY=${x}`,
        remedy: 'start it from a desktop session, or under "xvfb-run -a"',
      };
}

function setuidRoot(file: string): boolean {
  try {
    const { uid, mode } = statSync(file);
    return uid === 0 && (mode & 0o4000) !== 0;
  } catch {
    return false;
  }
}

/**
 * Checks that Chromium's sandbox can start. It needs a non-root user, and either user namespaces or a setuid
 * helper. Without `executable`, the checks that depend on Electron's binary are left out.
 */
export async function checkSandbox(
  machine: SystemInfoProvider,
  executable: string | undefined,
): Promise<StartupProblem | undefined> {
  if (machine.platform !== 'linux') return undefined;
  if (machine.isRoot) {
    return {
      reason: "Chromium's sandbox cannot run as root",
      remedy: 'start it as another user, or with "npm start -- --no-sandbox"',
    };
  }
  if (executable && setuidRoot(path.join(path.dirname(executable), 'chrome-sandbox'))) return undefined;
  const tried = await machine.run('unshare', ['--user', '--map-root-user', 'true']);
  if (tried?.code === 0) return undefined;
  const setting = FORBIDS_NAMESPACES.find(
    ({ file, value }) => machine.readFile(`/proc/sys/${file}`)?.trim() === value,
  );
  if (!setting && machine.readFile(APPARMOR_RESTRICTION)?.trim() === '1')
    return executable === undefined ? undefined : checkAppArmorProfile(machine, executable);
  if (tried === undefined && setting === undefined) return undefined;
  const allow = setting === undefined ? '' : `enable them ("sudo sysctl ${setting.allowed}"), or `;
  return {
    reason: "Chromium's sandbox cannot start, because unprivileged user namespaces are disabled",
    remedy: `${allow}run "npm start -- --no-sandbox"`,
  };
}

/** Since 23.10, Ubuntu grants user namespaces only to programs that have an AppArmor profile. */
const APPARMOR_RESTRICTION = '/proc/sys/kernel/apparmor_restrict_unprivileged_userns';

async function checkAppArmorProfile(
  machine: SystemInfoProvider,
  executable: string,
): Promise<StartupProblem | undefined> {
  const profile = await evaluate(machine, executable, "fs.readFileSync('/proc/self/attr/current', 'utf8')");
  if (profile?.output.trim() !== 'unconfined') return undefined;
  return {
    reason: "Ubuntu allows Chromium's sandbox only for programs with an AppArmor profile",
    remedy: `add a profile for this one program with "sudo sh resources/packaging/allow-sandbox.sh ${quoteForShell(executable)}"`,
  };
}

/** Makes Electron print the value of a JavaScript expression, without opening a window. */
function evaluate(
  machine: SystemInfoProvider,
  executable: string,
  expression: string,
): ReturnType<SystemInfoProvider['run']> {
  return machine.run(executable, ['-p', expression], { ...machine.environment, ELECTRON_RUN_AS_NODE: '1' });
}

/** The kernel settings that disable user namespaces. Any one of them is enough. */
const FORBIDS_NAMESPACES = [
  { file: 'kernel/unprivileged_userns_clone', value: '0', allowed: 'kernel.unprivileged_userns_clone=1' },
  { file: 'user/max_user_namespaces', value: '0', allowed: 'user.max_user_namespaces=10000' },
] as const;

/** The Debian package for each library that a minimal system most often lacks. */
const packageOf: Readonly<Record<string, string>> = {
  'libgtk-3.so.0': 'libgtk-3-0',
  'libnss3.so': 'libnss3',
  'libnssutil3.so': 'libnss3',
  'libsmime3.so': 'libnss3',
  'libnspr4.so': 'libnss3',
  'libasound.so.2': 'libasound2',
  'libgbm.so.1': 'libgbm1',
  'libatk-1.0.so.0': 'libgtk-3-0',
  'libatk-bridge-2.0.so.0': 'libatk-bridge2.0-0',
  'libatspi.so.0': 'libatk-bridge2.0-0',
  'libdrm.so.2': 'libdrm2',
  'libXss.so.1': 'libxss1',
  'libcups.so.2': 'libcups2',
  'libxkbcommon.so.0': 'libxkbcommon0',
};

/**
 * Returns the packages to install. Ubuntu 24.04 and Debian 13 renamed packages for 64-bit `time_t`. Apt
 * resolves most old names, but not `libasound2`, because a second package also provides it.
 */
function packagesOf(libraries: readonly string[], machine: SystemInfoProvider): string[] {
  const packages = new Set(libraries.map((library) => packageOf[library] ?? library));
  const isRenamed = /^Package: .*t64$/m.test(machine.readFile('/var/lib/dpkg/status') ?? '');
  return [...packages].map((name) => (name === 'libasound2' && isRenamed ? 'libasound2t64' : name));
}

/**
 * Checks that the binary runs: its shared libraries are installed and it matches this machine's architecture.
 */
export async function checkElectronBinary(
  machine: SystemInfoProvider,
  executable: string,
): Promise<StartupProblem | undefined> {
  const tried = await evaluate(machine, executable, 'process.versions.electron');
  if (tried?.code === 0) return undefined;
  if (machine.platform === 'linux') {
    const linked = await machine.run('ldd', [executable]);
    const missing = [...(linked?.output.matchAll(/^\s*(\S+) => not found/gm) ?? [])].map(
      (match) => match[1] ?? '',
    );
    if (missing.length > 0) {
      return {
        reason: `Electron needs the missing libraries ${missing.join(', ')}`,
        remedy: `install them ("apt-get install ${packagesOf(missing, machine).join(' ')}" on Debian)`,
      };
    }
  }
  const words = tried?.output.trim().split('\n').at(-1)?.slice(0, 160);
  return {
    reason: `the Electron binary ${executable} does not run${words ? ` (${words})` : ''}`,
    remedy: 'remove node_modules/electron/dist and start again, or set ELECTRON_EXEC_PATH to another binary',
  };
}
