/**
 * The location of Node.js's compile cache. Without the cache, each process spends much of its startup time compiling
 * and, in a checkout, stripping types.
 */
import path from 'node:path';

/**
 * Node.js executes code from the cache, so it is stored with the lab's own code instead of in a shared temporary
 * folder. A new build or an uninstall removes it. Where the folder is read-only, Node.js runs without a cache.
 */
export const compileCacheFolder: string = path.resolve(
  import.meta.dirname,
  import.meta.filename.endsWith('.ts') ? '../../.cache/compiled' : '.cache',
);
