/** Finds out whether strace can delay the syncs of a member on this machine, and builds its command lines. */
import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { findOnPath } from '../installed-program.ts';

type StraceSupport =
  | {
      readonly file: string;
      /** True if Yama lets a process trace only its descendants and the processes that consent. */
      readonly needsConsent: boolean;
    }
  | {
      /** A clause that says what is missing. */
      readonly missing: string;
      /** A sentence that says how to fix it, if that is possible. */
      readonly remedy?: string;
    };

const PTRACE_SCOPE_FILE = '/proc/sys/kernel/yama/ptrace_scope';
const PROBE_MS_MAX = 10_000;
const SYNC_CALLS = 'fsync,fdatasync';

/**
 * Arguments that start a program which consents to being traced. With `-D`, strace becomes the program after it
 * has called `prctl(PR_SET_PTRACER)`, and traces it from a forked process. That process exits at the shell's
 * `exec`. The program then runs untraced, with the same pid and parent, and the consent remains.
 */
const CONSENT_ARGS = ['-D', '-qq', '-b', 'execve', '-e', 'trace=none', '-o', '/dev/null'];
const EXEC_ARGS = ['/bin/sh', '-c', 'exec "$@"', 'sh'];

let support: StraceSupport | undefined;

/** Returns the result of {@link probeStrace} for this machine. The first call takes a few milliseconds. */
export function getStraceSupport(): StraceSupport {
  return (support ??= probeStrace(process.platform, readPtraceScope()));
}

/**
 * Tries strace on a trivial program, because a container or a security module may forbid tracing.
 *
 * @param ptraceScope Yama's setting, which is 0 on a kernel without Yama.
 */
export function probeStrace(platform: string, ptraceScope: number): StraceSupport {
  if (platform !== 'linux')
    return { missing: 'the lab slows down the disk of this system with strace, which runs only on Linux' };
  const file = findOnPath('strace');
  if (file === undefined)
    return {
      missing: 'the lab slows down the disk of this system with strace, which is not on the PATH',
      remedy: 'Install strace 4.22 or later, for example with "apt install strace".',
    };
  const needsConsent = ptraceScope === 1;
  const args = [...(needsConsent ? CONSENT_ARGS : ['-qq']), ...listDelayArgs(1), ...EXEC_ARGS, '/bin/true'];
  const { status, stderr, error } = spawnSync(file, args, {
    env: {},
    encoding: 'utf8',
    timeout: PROBE_MS_MAX,
  });
  // With `-D`, the exit code is that of the program, even if strace could not attach to it.
  const complaint = error?.message ?? stderr.split('\n').findLast((line) => line.includes('strace: '));
  if (status === 0 && complaint === undefined) return { file, needsConsent };
  return {
    missing: `the lab slows down the disk of this system with strace, which does not work here (${complaint ?? `exit code ${status}`})`,
    remedy:
      ptraceScope > 1
        ? `kernel.yama.ptrace_scope is ${ptraceScope}. An administrator must set it to 0 or 1.`
        : 'Use strace 4.22 or later. In a container, allow ptrace, for example with "--cap-add SYS_PTRACE".',
  };
}

/** Returns the arguments with which strace delays every fsync and fdatasync of all threads by `ms`. */
export function listDelayArgs(ms: number): string[] {
  const inject = `inject=${SYNC_CALLS}:delay_enter=${Math.ceil(ms * 1_000)}`;
  return ['-f', '-o', '/dev/null', '-e', `trace=${SYNC_CALLS}`, '-e', inject];
}

/** Changes a launch, if necessary, so that strace can attach to the program later without being its ancestor. */
export function allowTracing<Launch extends { readonly program: string; readonly args: readonly string[] }>(
  launch: Launch,
  strace = getStraceSupport(),
): Launch {
  if ('missing' in strace || !strace.needsConsent) return launch;
  const args = [...CONSENT_ARGS, ...EXEC_ARGS, launch.program, ...launch.args];
  return { ...launch, program: strace.file, args };
}

function readPtraceScope(): number {
  try {
    return Number(readFileSync(PTRACE_SCOPE_FILE, 'utf8'));
  } catch {
    return 0;
  }
}
