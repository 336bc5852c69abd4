/**
 * Shutdown and error handling for the node processes and the load generator process. Unlike other child
 * processes, these save their recorded trace events before they exit.
 */
import { readSync } from 'node:fs';
import { connectToSupervisor } from '../runtime/forked.ts';
import { getErrorMessage } from '../runtime/error-message.ts';

interface ChildShutdownHooks {
  /**
   * Called when the parent process has exited or sent a termination signal. It must finish quickly, and the
   * process exits when it returns.
   */
  end(reason: string): void;
  /** Called after a fatal error, to save the recorded events. */
  rescue(): void;
}

interface Failed {
  readonly kind: 'failed';
  readonly error: string;
}

interface ParentChannel<Message> {
  say(message: Message): void;
  /** Reports the error to the parent process and exits with code 1. */
  fail(error: unknown): void;
  /** Blocks the process until the parent writes one byte to its standard input. Exits if the parent exits first. */
  block(): void;
}

/**
 * Connects this process to its parent, the supervisor. An uncaught error is reported to the parent and ends
 * the process.
 */
export function connectToParent<Message extends { readonly kind: string }>(
  hooks: ChildShutdownHooks,
): ParentChannel<Message> {
  const onParentExit = (): void => hooks.end('the lab has exited');
  const { say, leave } = connectToSupervisor<Message | Failed>(onParentExit);
  let failing = false;
  const fail = (error: unknown): void => {
    if (failing) return;
    failing = true;
    try {
      hooks.rescue();
    } catch {
      // Ignore a failure to save the events, so that the original error is the one reported.
    }
    leave({ kind: 'failed', error: getErrorMessage(error) }, 1);
  };
  process.on('uncaughtException', fail);
  process.on('unhandledRejection', fail);
  process.on('SIGTERM', () => {
    hooks.end('received a termination signal');
    process.exit(0);
  });
  const block = (): void => {
    if (readInputByte()) return;
    onParentExit();
    process.exit(0);
  };
  return { say, fail, block };
}

/** Waits for one byte of standard input. Returns false at the end of the input. */
function readInputByte(): boolean {
  try {
    return readSync(0, Buffer.alloc(1)) === 1;
  } catch (error) {
    // Windows can report the end of a pipe as an error.
    if ((error as NodeJS.ErrnoException).code === 'EOF') return false;
    throw error;
  }
}
