import { decodeCommand, isCommandDecodeFailure, type KeyValueCommand } from './command.ts';

/** The result of a command, as returned to the client. */
export interface KeyValueResult {
  readonly ok: boolean;
  /** The key's value after the command, or null if the key does not exist. */
  readonly value: string | null;
  /**
   * The reason why the command failed; present exactly when `ok` is false. Client sessions store it, so its
   * wording affects the size of snapshots.
   */
  readonly reason?: string;
  /**
   * Set if a retry failed because the client's session no longer holds the result of the original attempt.
   * That attempt may have been applied.
   */
  readonly uncertain?: true;
}

/** A key's new value. Null deletes the key. */
export interface KeyWrite {
  readonly key: string;
  readonly value: string | null;
}

interface CommandOutcome {
  readonly result: KeyValueResult;
  /** The key changes, which must be stored in the same transaction as the applied index. */
  readonly writes: readonly KeyWrite[];
}

const NO_WRITES: readonly KeyWrite[] = [];

/**
 * Executes one command, using the `read` callback to look up current values. It is deterministic, so every
 * replica gets the same result.
 */
export function applyCommand(
  read: (key: string) => string | undefined,
  command: KeyValueCommand,
): CommandOutcome {
  const { key } = command;
  switch (command.op) {
    case 'get':
      return { result: { ok: true, value: read(key) ?? null }, writes: NO_WRITES };
    case 'put':
      return put(key, command.value);
    case 'delete':
      return { result: { ok: true, value: null }, writes: [{ key, value: null }] };
    case 'cas': {
      const held = read(key);
      if (held === command.expected) return put(key, command.value);
      const reason = `${key} holds ${quoted(held)}, not ${quoted(command.expected)}`;
      return { result: { ok: false, value: held ?? null, reason }, writes: NO_WRITES };
    }
  }
}

/**
 * Decodes and executes the command text of a log entry. Invalid text changes nothing and returns an error
 * result.
 */
export function applyEncodedCommand(read: (key: string) => string | undefined, text: string): CommandOutcome {
  const command = decodeCommand(text);
  if (isCommandDecodeFailure(command))
    return { result: { ok: false, value: null, reason: command.error }, writes: NO_WRITES };
  return applyCommand(read, command);
}

function put(key: string, value: string): CommandOutcome {
  return { result: { ok: true, value }, writes: [{ key, value }] };
}

function quoted(value: string | undefined): string {
  return value === undefined ? 'nothing' : `"${value}"`;
}
