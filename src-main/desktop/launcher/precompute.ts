/**
 * Runs a module's functions at build time. A file named `*.precomputed.ts` exports only functions that take no
 * arguments, and that return JSON data which depends on nothing but the code and the shipped files.
 */
import { execFile } from 'node:child_process';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

export const PRECOMPUTED_MODULE = /\.precomputed\.ts$/;

const PRINT_RESULTS = `
const functions = Object.entries(await import(process.argv[1]));
console.log(JSON.stringify(functions.map(([name, compute]) => [name, JSON.stringify(compute())])));`;

/**
 * Returns the code of a module that has the same functions and results, but imports nothing. The original runs in a
 * new process, because this one would keep its imports across the rebuilds of `npm run dev`.
 */
export async function precomputeModule(file: string): Promise<string> {
  const { stdout } = await promisify(execFile)(
    process.execPath,
    ['--input-type=module', '--eval', PRINT_RESULTS, pathToFileURL(file).href],
    { maxBuffer: Infinity },
  );
  return (JSON.parse(stdout) as [name: string, json: string][])
    .map(
      ([name, json]) =>
        `let ${name}Result;\nexport const ${name} = () => (${name}Result ??= JSON.parse(${JSON.stringify(json)}));\n`,
    )
    .join('');
}
