#!/usr/bin/env node
/**
 * The CLI entry point: `npm run -s lab -- <command>` in a checkout, `quorum-lab <command>` when installed. It
 * checks the Node.js version before importing anything, because older versions crash when they load SQLite.
 */
const NODE_MIN = 26;

// Skip the version check in the desktop app, which bundles a runtime that matches its SQLite build.
const isOwnRuntime = process.versions['electron'] !== undefined;
if (!isOwnRuntime && parseInt(process.versions.node, 10) < NODE_MIN) {
  process.stderr.write(
    `Quorum Lab needs Node.js ${NODE_MIN} or newer, but found ${process.versions.node}. Install a newer version and run the command again.\n`,
  );
  process.exit(2);
}
await import('./start.ts');

export {};
