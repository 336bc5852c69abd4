/**
 * Lifecycle handling for node and load processes. In addition to what every forked process does, they save
 * their recorded events before they exit.
 */
import { connectToLab } from '../runtime/forked.ts';
import { getErrorMessage } from '../runtime/error-message.ts';

export interface ChildShutdownHooks {
  /**
   * Called when the lab has exited or sent a termination signal. It must finish quickly, and the process
   * exits when it returns.
   */
  end(reason: string): void;
  /** Called after a fatal error, to save the recorded events. */
  rescue(): void;
}

interface Failed {
  readonly kind: 'failed';
  readonly error: string;
}

export interface ParentChannel<Message> {
  say(message: Message): void;
  /** Reports the error to the lab and exits with code 1. */
  fail(error: unknown): void;
}

/** Connects this process to the lab. An uncaught error is reported to the lab and ends the process. */
export function connectToParent<Message extends { readonly kind: string }>(
  hooks: ChildShutdownHooks,
): ParentChannel<Message> {
  const { say, leave } = connectToLab<Message | Failed>(() => hooks.end('the lab has exited'));
  let failing = false;
  const fail = (error: unknown): void => {
    if (failing) return;
    failing = true;
    try {
      hooks.rescue();
    } catch {
      // The lab needs the original error, not a follow-up failure to save.
    }
    leave({ kind: 'failed', error: getErrorMessage(error) }, 1);
  };
  process.on('uncaughtException', fail);
  process.on('unhandledRejection', fail);
  process.on('SIGTERM', () => {
    hooks.end('received a termination signal');
    process.exit(0);
  });
  return { say, fail };
}
