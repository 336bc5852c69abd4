/** Enables the compile cache and runs the requested command. */
import module from 'node:module';
import { compileCacheFolder } from '../processes/compile-cache.ts';
import { getAppVersion } from '../runtime/version.ts';

// Enable the cache before loading anything else, or those modules would be compiled again.
module.enableCompileCache(compileCacheFolder);
// Worker threads and child processes find the compile cache through this variable.
process.env['NODE_COMPILE_CACHE'] ??= compileCacheFolder;
const [asked, ...others] = process.argv.slice(2);
// Answer `--version` here, because it needs no parser.
if ((asked === '--version' || asked === '-V') && others.length === 0) console.log(getAppVersion());
else {
  const { runAsProcess } = await import('./program.ts');
  await runAsProcess();
}
