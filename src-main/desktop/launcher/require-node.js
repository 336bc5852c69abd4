/**
 * Runs before each npm script, and stops it if Node.js cannot run the TypeScript sources. It is JavaScript, because
 * such a Node.js must be able to run this file.
 */
if (!process.features.typescript) {
  console.error(
    `A checkout of Quorum Lab needs Node.js 22.18 or newer to run TypeScript, which this Node.js ${process.versions.node} does not do: install Node.js 24, and run "npm ci" and this command again.`,
  );
  process.exitCode = 2;
}
