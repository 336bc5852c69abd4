import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { expect, it } from 'vitest';

const root = path.resolve(import.meta.dirname, '../../..');
const read = (file: string) => readFileSync(path.join(root, file), 'utf8');

const { engines, scripts } = JSON.parse(read('package.json'));
const major = Number(engines.node.replace('>=', ''));

it('requires the same Node version in the command, the package and the manual', () => {
  // These files check the version before they import anything, so each has its own copy of it.
  for (const file of ['src-main/cli/main.ts', 'src-main/desktop/launcher/require-node.js'])
    expect(read(file)).toContain(`NODE_MIN = ${major};`);
  for (const file of ['README.md', 'resources/docs/install.md'])
    expect(read(file)).toContain(`Node ${major} or newer`);
  expect(read('.nvmrc')).toBe(`${major}\n`);
});

it('stops every script with one message on an older Node', () => {
  const { format: _format, ...checked } = scripts;
  const older = `Object.defineProperty(process, 'versions', { value: { node: '${major - 1}.9.0' } })`;
  const env = { ...process.env, NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(older)}` };
  for (const script of Object.values(checked))
    expect(spawnSync(script, { shell: true, cwd: root, env, encoding: 'utf8' }), script).toMatchObject({
      status: 2,
      stderr: expect.stringMatching(`^Quorum Lab needs Node.js ${major} or newer.+\n$`),
    });
});
