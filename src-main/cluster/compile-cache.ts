/**
 * The location of Node.js's compile cache. The sources run directly, and without the cache each process would
 * spend half of its startup time stripping types and compiling.
 */
import path from 'node:path';

/**
 * The cache folder. It is inside the checkout, which the user owns, because code is executed from it. A build
 * has little to compile and uses no cache.
 */
export const compileCacheFolder = import.meta.filename.endsWith('.ts')
  ? path.resolve(import.meta.dirname, '../../.cache/compiled')
  : undefined;
