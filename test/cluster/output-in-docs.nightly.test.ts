/** Checks that the README and the manual show what their commands print. */
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';
import { documentsWithOutput, runConsoleExamples } from '../golden/docs/console-examples.ts';
import { missingTools, skipIfMissing } from '../runner/missing.ts';
import { root } from './harness/run-cli.ts';

/** The size of a file depends on the build, and on the details of the machine that a trace records. */
const withoutFileSizes = (text) => text.replaceAll(/[\d.]+ [kM]B/g, 'SIZE');

it.for(documentsWithOutput)('%s shows the current output', async (file, context) => {
  const text = readFileSync(path.join(root, file), 'utf8');
  if (/^\$ quorum-lab run .*--system etcd/m.test(text))
    skipIfMissing(context, missingTools({ etcd: 'etcd-server' }));
  const current = await runConsoleExamples(text, { keepVarying: true });
  expect(withoutFileSizes(current), 'npm run rewrite -- outputs').toBe(withoutFileSizes(text));
});

it('output that a command does not print is replaced', async () => {
  const page = await runConsoleExamples('```console\n$ quorum-lab --version\nstale\n```\n');
  expect(page).toMatch(/--version\n.*\d+\.\d+\.\d+.*\n```\n$/);
});

it('a command that fails is an error, even if its output varies', async () => {
  const page = '<!-- output: varies -->\n\n```console\n$ quorum-lab walk\n```\n';
  await expect(runConsoleExamples(page, { keepVarying: true })).rejects.toThrow('exited with 2');
});
