/**
 * Lifecycle handling for node and load processes. In addition to what every forked process does, they save
 * their recorded events before they exit.
 */
import { forkedByLab } from '../runtime/forked.ts';
import { reasonOf } from '../runtime/reason.ts';

export interface ChildDuties {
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

export interface Parent<Message> {
  say(message: Message): void;
  /** Reports the error to the lab and exits with code 1. */
  fail(error: unknown): void;
}

/** Connects this process to the lab. An uncaught error is reported to the lab and ends the process. */
export function connectToParent<Message extends { readonly kind: string }>(
  duties: ChildDuties,
): Parent<Message> {
  const { say, leave } = forkedByLab<Message | Failed>(() => duties.end('the lab has exited'));
  let failing = false;
  const fail = (error: unknown): void => {
    if (failing) return;
    failing = true;
    try {
      duties.rescue();
    } catch {
      // The lab needs the original error, not a follow-up failure to save.
    }
    leave({ kind: 'failed', error: reasonOf(error) }, 1);
  };
  process.on('uncaughtException', fail);
  process.on('unhandledRejection', fail);
  process.on('SIGTERM', () => {
    duties.end('received a termination signal');
    process.exit(0);
  });
  return { say, fail };
}
