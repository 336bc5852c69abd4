/**
 * Runs before each npm script, and stops it if Node.js is too old. It is JavaScript, because such a Node.js may be
 * unable to run TypeScript.
 */
const NODE_MIN = 26;

if (parseInt(process.versions.node, 10) < NODE_MIN) {
  console.error(
    `Quorum Lab needs Node.js ${NODE_MIN} or newer, but found ${process.versions.node}. Install a newer version, and run "npm ci" and this command again.`,
  );
  process.exitCode = 2;
}
