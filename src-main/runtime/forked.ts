/**
 * Support for processes that the lab forks. Such a process sends messages to the lab and never outlives it.
 */
import module from 'node:module';
import { getErrorMessage } from './error-message.ts';

export interface LabChannel<Message> {
  /**
   * Sends a message, or silently does nothing if the lab has exited. `then` runs once the message is sent.
   */
  say(message: Message, then?: () => void): void;
  /** Sends a final message and exits. */
  leave(message: Message, code?: 0 | 1): void;
}

/**
 * Connects this process to the lab. Call it once at startup. The process exits when the lab does, for any
 * reason.
 *
 * @param gone Called before the process exits. It must finish quickly.
 */
export function connectToLab<Message extends { readonly kind: string }>(
  gone: () => void = () => undefined,
): LabChannel<Message> {
  // Node.js saves its compile cache only on exit, and reader processes are always killed. Electron 33 has no
  // such cache.
  module.flushCompileCache?.();
  const say: LabChannel<Message>['say'] = (message, then) => {
    if (process.connected && process.send !== undefined) process.send(message, () => then?.());
    else then?.();
  };
  // Ctrl+C in a terminal reaches the whole process group, and the lab handles it.
  process.on('SIGINT', () => undefined);
  process.on('disconnect', () => {
    gone();
    process.exit(0);
  });
  return { say, leave: (message, code = 0) => say(message, () => process.exit(code)) };
}

/**
 * Handles one request, sends the response and exits. If `answer` throws, `failed` converts the error to a
 * response.
 */
export function handleSingleRequest<Request, Message extends { readonly kind: string }>(
  answer: (request: Request, lab: LabChannel<Message>) => Message | Promise<Message>,
  failed: (reason: string, error: unknown) => Message,
): void {
  const lab = connectToLab<Message>();
  process.once('message', (request: Request) => {
    void (async () => answer(request, lab))().then(
      (message) => lab.leave(message),
      (error: unknown) => lab.leave(failed(getErrorMessage(error), error), 1),
    );
  });
}
