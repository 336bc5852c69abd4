/**
 * The location of Node.js's compile cache. A checkout runs the TypeScript sources directly, and without the
 * cache each process would spend half of its startup time stripping types and compiling.
 */
import path from 'node:path';

/**
 * The folder for Node.js's compile cache. Node.js executes code from it, so it is inside the user's own
 * checkout instead of a shared temporary folder. Undefined in a bundled build, which has little to compile.
 */
export const compileCacheFolder = import.meta.filename.endsWith('.ts')
  ? path.resolve(import.meta.dirname, '../../.cache/compiled')
  : undefined;
