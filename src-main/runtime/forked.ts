/**
 * Support for child processes of the supervisor. Each child can send messages to its parent, and exits when
 * the parent does.
 */
import module from 'node:module';
import { joinAwakeClock } from './sleep/awake-clock.ts';
import { getErrorMessage } from './error-message.ts';

interface SupervisorChannel<Message> {
  /**
   * Sends a message, or silently does nothing if the parent process has exited. The `then` callback runs once
   * the message is sent.
   */
  say(message: Message, then?: () => void): void;
  /** Sends a final message and exits. */
  leave(message: Message, code?: 0 | 1): void;
}

/**
 * Connects this process to its parent, the supervisor. Call it once at startup. The process exits when the
 * parent does, for any reason.
 *
 * @param gone Called before the process exits. It must finish quickly.
 */
export function connectToSupervisor<Message extends { readonly kind: string }>(
  gone: () => void = () => undefined,
): SupervisorChannel<Message> {
  // Save the compile cache now. Node.js would save it only on a normal exit, but trace reader processes are
  // always killed.
  module.flushCompileCache();
  joinAwakeClock();
  const say: SupervisorChannel<Message>['say'] = (message, then) => {
    if (process.connected && process.send !== undefined) process.send(message, () => then?.());
    else then?.();
  };
  // Ignore Ctrl+C. The terminal sends it to the whole process group, and the parent process coordinates the
  // shutdown.
  process.on('SIGINT', () => undefined);
  process.on('disconnect', () => {
    gone();
    process.exit(0);
  });
  return { say, leave: (message, code = 0) => say(message, () => process.exit(code)) };
}

/**
 * Handles one request, sends the response and exits. If the `answer` callback throws, the `failed` callback
 * converts the error to a response.
 */
export function handleSingleRequest<Request, Message extends { readonly kind: string }>(
  answer: (request: Request, lab: SupervisorChannel<Message>) => Message | Promise<Message>,
  failed: (reason: string, error: unknown) => Message,
): void {
  const lab = connectToSupervisor<Message>();
  process.once('message', (request: Request) => {
    void (async () => answer(request, lab))().then(
      (message) => lab.leave(message),
      (error: unknown) => lab.leave(failed(getErrorMessage(error), error), 1),
    );
  });
}
