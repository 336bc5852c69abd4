/** `quorum-lab serve`: serves the UI to a browser on this machine. */
import { BLOCKED_PORTS } from '../browser/blocked-ports.ts';
import { startBrowserHost } from '../browser/server.ts';
import { buildWindowIfStale } from './build-window.ts';
import {
  print,
  printJson,
  printProgress,
  UsageError,
  parseIntegerFlag,
  printError,
  printWarning,
} from './output.ts';
import { readProgramFlags, type ProgramFlags } from './programs/program-flags.ts';

interface ServeFlags extends ProgramFlags {
  port: string;
  finding?: boolean;
  json?: boolean;
}

const PRINTERS = { info: printProgress, warn: printWarning, error: printError };

export async function serve(words: string[], flags: ServeFlags): Promise<number> {
  const port = parseIntegerFlag('--port', flags.port, 0, 65_535);
  if (BLOCKED_PORTS.has(port))
    throw new UsageError(
      `Browsers refuse to connect to port ${port}. Choose another with --port, or omit --port to use a free one.`,
    );
  const isOpened = (word: string): boolean =>
    flags.bin === undefined || word.startsWith('quorum-lab:') || /\.qlab(\.gz)?$/i.test(word);
  const open = words.filter(isOpened);
  const program = readProgramFlags(
    flags,
    words.filter((word) => !isOpened(word)),
  );
  const atFinding = flags.finding === true;
  if (atFinding && open.every((word) => word.startsWith('quorum-lab:')))
    throw new UsageError('--finding needs a trace file, as in "serve run.qlab --finding".');
  await buildWindowIfStale();
  const host = await startBrowserHost({
    port,
    open,
    atFinding,
    program,
    log: (level, text) => PRINTERS[level](text),
  }).catch((error: Error) => {
    throw new UsageError(error.message, { cause: error });
  });
  if (flags.json) printJson<'serve'>({ address: host.address });
  else print(`Quorum Lab is at ${host.address}`);
  printProgress('This link works once, for one browser. Press Ctrl+C to stop the lab and all its clusters.');
  await new Promise<void>((resolve) => {
    // Use `on`, not `once`. A single Ctrl+C can arrive three times (from the terminal, npm and the launcher),
    // and the repeats must not kill the process while it closes a run.
    for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => resolve());
    // The parent process that started this one with an IPC channel has exited.
    process.once('disconnect', () => resolve());
  });
  await host.close();
  // Exit explicitly, because a browser may keep its connections open. Everything important is already closed.
  process.exit(0);
}
