/** Runs oxlint with the project's configuration on planted mistakes, because a misconfigured rule passes silently. */
import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { beforeAll, expect, it } from 'vitest';
import { sourcesUnder } from '../../lint/graph.ts';
import { writeTree } from '../../support/write-tree.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const inVue = (code) => `<script setup lang="ts">\n${code}\n</script>`;

const BARE_CALLS = [
  ...['rename', 'renameSync', 'rm', 'rmSync', 'rmdir', 'rmdirSync', 'unlink', 'unlinkSync', 'promises'].map(
    (name) => `import { ${name} } from 'node:fs'; use(${name});`,
  ),
  "import { rename as move } from 'node:fs/promises'; use(move);",
  "import fs from 'node:fs'; use(fs);",
  "import * as fs from 'node:fs'; use(fs);",
  "export { renameSync as move } from 'node:fs';",
  "export * from 'node:fs';",
  "use(await import('node:fs/promises'));",
  "use(process.getBuiltinModule('node:fs'));",
  "use(createRequire(import.meta.url)('fs'));",
];

const CASES = [
  ...BARE_CALLS.map((code, at) => [`src-main/lab/bare-${at}.ts`, code, ['no-bare-rename-or-delete']]),
  ['src-main/lab/read.ts', "import { readFile } from 'node:fs'; runs.rename(readFile);", []],
  ['src-main/runtime/busy-files.ts', BARE_CALLS[0], []],
  ['src-main/node/up.ts', "import '../lab/lab.ts';", ['layering']],
  ['src-main/node/type.ts', "export type { A } from '../lab/lab.ts';", ['layering']],
  ['src-main/explain/index-value.ts', "export { a } from '../api/index.ts';", ['layering']],
  ['src-main/lab/index-type.ts', "import type { A } from '../api/index.ts'; use<A>();", ['layering']],
  ['src-main/lab/module.ts', "export { a } from '../api/limits.ts';", []],
  ['src-renderer/stores/index-value.ts', "export { a } from '../../src-main/api/index.ts';", []],
  ['src-main/lab/self-assign.ts', 'a.b = a.b;', ['no-self-assign']],
  ['src-main/lab/optional.ts', 'use((a?.b).c);', ['no-unsafe-optional-chaining']],
  ['src-main/lab/eval.ts', 'eval(a);', ['no-eval']],
  ['src-renderer/components/Up.vue', inVue("import '../shell/a.ts';"), ['layering']],
  ['src-renderer/components/Any.vue', inVue('use(1 as any);'), ['no-explicit-any']],
  ['src-main/lab/object.ts', 'use({ ...{ a, b }, c });', ['no-useless-spread', 'no-literal-spread']],
  ['src-main/lab/array.ts', 'use(...[a, b], c);', ['no-useless-spread', 'no-literal-spread']],
  ['src-main/lab/cast.ts', 'use([...([1] as const)]);', ['no-literal-spread']],
  ['src-main/lab/choice.ts', 'use({ b, ...(a ? { a } : {}) }, ...[a, b].map(c));', []],
  ['src-main/lab/command.ts', "use('Run npm start.');", ['typed-commands']],
  ['src-main/desktop/launcher/command.ts', "use('Run npm start.');", []],
  ['src-main/consensus/clock.ts', 'use(Date.now());', ['no-restricted-globals']],
  ['src-main/trace/model/dice.ts', 'use(Math.random());', ['no-restricted-properties']],
  ['test/unit/dice.test.ts', 'use(Math.random);', ['no-restricted-properties']],
  ['test/unit/property.test.ts', "import fc from 'fast-check';\nuse(fc);", ['no-restricted-imports']],
  ['test/unit/alone.test.ts', "it.only('a', run);", ['no-disabled-tests']],
  ['test/e2e/direct.ts', 'expect(await row.innerText());', ['polled-reads']],
  ['test/e2e/nested.ts', 'expect.soft([(await row.textContent())?.trim()]);', ['polled-reads']],
  ['test/e2e/variable.ts', 'const [a] = await row.allInnerTexts(); if (b) { expect(a); }', ['polled-reads']],
  ['test/e2e/arrow.ts', 'const read = () => page.evaluate(a); expect(await read());', ['polled-reads']],
  ['test/e2e/function.ts', 'function read() { return row.count(); } expect(await read());', ['polled-reads']],
  ['test/e2e/polled.ts', 'const a = await row.count(); await expect.poll(() => row.count()).toBe(a);', []],
  ['test/e2e/waiting.ts', 'const read = () => until(() => row.count()); expect(await read());', []],
  ['test/e2e/script.ts', 'const result = await page.evaluate(scan); expect(result);', []],
  ['test/e2e/file.ts', 'expect(await readFile(a), await row.innerText());', []],
  ['test/unit/count.test.ts', 'expect(await rows.count());', []],
];

const folder = writeTree(Object.fromEntries(CASES));
let diagnostics;

beforeAll(() => {
  for (const name of ['.oxlintrc.json', 'package.json', 'test/lint'])
    cpSync(path.join(root, name), path.join(folder, name), { recursive: true });
  const args = [path.join(root, 'node_modules/oxlint/bin/oxlint'), '--format', 'json'];
  ({ diagnostics } = JSON.parse(spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' }).stdout));
});

it.each(CASES)('in %s, %j breaks the rules %j', (file, _code, rules) => {
  const found = diagnostics.filter(({ filename }) => path.normalize(filename) === path.normalize(file));
  expect(found.map(({ code }) => /\((.+)\)/.exec(code)[1])).toEqual(rules);
});

it('finds no comment that disables a rule', () => {
  const files = ['src-main', 'src-renderer', 'test'].flatMap((tree) => sourcesUnder(root, tree));
  const disables = (file) => /\/[/*]\s*oxlint-disable/.test(readFileSync(path.join(root, file), 'utf8'));
  expect(files.filter(disables)).toEqual([]);
});
