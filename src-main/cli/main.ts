#!/usr/bin/env node
/**
 * The CLI entry point: `npm run -s lab -- <command>` in a checkout, `quorum-lab <command>` when installed. It
 * checks the Node.js version before importing anything, because older versions crash when they load SQLite.
 */
const NODE_MIN = [22, 14] as const;

const [major = 0, minor = 0] = process.versions.node.split('.').map(Number);
// Skip the version check in the desktop app, which bundles a runtime that matches its SQLite build.
const isOwnRuntime = process.versions['electron'] !== undefined;
if (!isOwnRuntime && (major < NODE_MIN[0] || (major === NODE_MIN[0] && minor < NODE_MIN[1]))) {
  process.stderr.write(
    `Quorum Lab needs Node.js ${NODE_MIN.join('.')} or newer, but found ${process.versions.node}. Install a newer version and run the command again.\n`,
  );
  process.exit(2);
}
await import('./start.ts');

export {};
