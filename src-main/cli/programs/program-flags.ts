/** The flags with which a command names the user's own program. */
import path from 'node:path';
import type { UserProgram } from '../../node/node-messages.ts';
import { readRaftNamesFile } from '../../scenarios/raft-names-file.ts';
import { FileError } from '../../scenarios/text-file.ts';
import { resolveUserProgram } from '../../systems/program/user-program.ts';
import { RequestRejectedError } from '../../trace/model/commands/rejected-error.ts';
import { UsageError } from '../output.ts';

export interface ProgramFlags {
  bin?: string;
  plain?: boolean;
  fields?: string;
}

/** Returns the program that the flags name, or undefined without `--bin`. Throws {@link UsageError}. */
export function readProgramFlags(
  { bin, plain, fields }: ProgramFlags,
  args: readonly string[],
): UserProgram | undefined {
  if (bin === undefined) {
    if (args.length > 0)
      throw new UsageError(
        `Unexpected argument "${args[0]}". Only a program that is named with --bin takes arguments.`,
      );
    if (plain === true) throw new UsageError('--plain needs --bin.');
    if (fields !== undefined) throw new UsageError('--fields needs --bin.');
    return undefined;
  }
  if (plain === true && fields !== undefined)
    throw new UsageError('--plain does not look for Raft, so it cannot be combined with --fields.');
  try {
    return {
      ...resolveUserProgram(bin, args),
      isPlain: plain === true,
      ...(fields !== undefined && { raftNames: readRaftNamesFile(fields), fieldsFile: path.resolve(fields) }),
    };
  } catch (error) {
    const isBadInput = error instanceof RequestRejectedError || error instanceof FileError;
    throw isBadInput ? new UsageError(error.message, { cause: error }) : error;
  }
}
