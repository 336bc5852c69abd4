/**
 * `npm run dev`: serves the UI to a browser with hot reloading of `src-renderer`, backed by
 * `quorum-lab serve`.
 */
import { spawn } from 'node:child_process';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { createServer } from 'vite';
import config from '../../../electron.vite.config.ts';
import { exitWhenNpmExits } from '../../runtime/npm.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const PORT = 5173;
/** Starts the backend (`quorum-lab serve`) and returns the address that it prints. */
async function startLab(): Promise<URL> {
  const command = [path.join(root, 'src-main/cli/main.ts'), 'serve'];
  const lab = spawn(process.execPath, command, { stdio: ['ignore', 'pipe', 'inherit', 'ipc'] });
  lab.once('exit', (code) => process.exit(code ?? 1));
  // Ignore Ctrl+C here. The terminal also sends it to the backend, which stops its clusters and exits, and
  // this process then exits too.
  process.on('SIGINT', () => undefined);
  process.on('SIGTERM', () => lab.kill());
  if (lab.stdout === null) throw new Error('Cannot read the output of the lab.');
  for await (const line of createInterface(lab.stdout)) {
    const [address] = /http:\S+/.exec(line) ?? [];
    if (address !== undefined) return new URL(address);
  }
  throw new Error('The lab exited without printing its address.');
}

async function main(): Promise<void> {
  const lab = await startLab();
  const toLab = { target: lab.origin, changeOrigin: true, headers: { origin: lab.origin } };
  const server = await createServer({
    ...config.renderer,
    configFile: false,
    server: {
      host: '127.0.0.1',
      port: PORT,
      proxy: {
        '/api': { ...toLab, ws: true },
        // Proxy the one-time token, uploads and downloads. The page itself is served from its sources.
        [String.raw`^/(\?token=|upload\?|download/)`]: toLab,
      },
    },
  });
  await server.listen();
  const [address] = server.resolvedUrls?.local ?? [];
  console.log(`Quorum Lab is at ${new URL(lab.search, address).href}`);
}

exitWhenNpmExits('dev');
try {
  await main();
} catch (error) {
  console.error(error instanceof Error ? error.message : String(error));
  process.exitCode = 1;
}
