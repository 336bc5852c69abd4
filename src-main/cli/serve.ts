/** `quorum-lab serve`: serves the UI to a browser on this machine. */
import type { Command } from 'commander';
import { startBrowserHost } from '../browser/server.ts';
import { print, printJson, printProgress, UsageError, parseIntegerFlag } from './output.ts';

export function addServeCommand(program: Command, finish: (code: number) => void): void {
  program
    .command('serve')
    .description('Serve the window to a browser on this machine (127.0.0.1 only).')
    .argument('[trace...]', 'traces or quorum-lab:// links to open')
    .option('--port <n>', 'listen on this TCP port; 0 lets the system choose', '0')
    .option('--json', 'print the address as one JSON object')
    .action(async (open: string[], flags: { port: string; json?: boolean }) =>
      finish(await serve(open, flags)),
    );
}

async function serve(open: string[], flags: { port: string; json?: boolean }): Promise<number> {
  const port = parseIntegerFlag('--port', flags.port, 0, 65_535);
  const host = await startBrowserHost({
    port,
    open,
    log: (level, text) => printProgress(`${level}: ${text}`),
  }).catch((error: Error) => {
    throw new UsageError(error.message, { cause: error });
  });
  if (flags.json) printJson({ address: host.address });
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
