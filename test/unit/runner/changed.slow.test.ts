/** `npm test -- changed` and `npm test -- affected` in a real git repository. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { planRun } from '../../runner/plan.ts';
import { writeTree } from '../../support/write-tree.ts';

const template = writeTree({
  '.gitignore': '*.log',
  'README.md': '',
  'resources/crash.yaml': '',
  'src-main/raft.ts': 'export const raft = 1;',
  'src-main/paxos.ts': '',
  'test/unit/raft.test.ts': "import '../../src-main/raft.ts';",
  'test/unit/paxos.test.ts': "// See `README.md`.\nimport '../../src-main/paxos.ts';",
  'test/unit/links.test.ts': "read('README.md');",
  'test/cluster/raft.slow.test.ts': "import '../../src-main/raft.ts';",
  'test/cluster/raft.campaign.test.ts': "import '../../src-main/raft.ts';",
  'test/package/deb.slow.test.ts': '',
  'test/e2e/journey.test.ts': '',
});
const OF_RAFT = ['raft', 'raft.slow', 'deb.slow', 'journey'];
const SETTINGS = ['user.name=test', 'user.email=test@example.com', 'commit.gpgsign=false'].flatMap((one) => [
  '-c',
  one,
]);

let root;
const git = (...args) => execFileSync('git', [...SETTINGS, ...args], { cwd: root, stdio: 'pipe' });
const edit = (file) => appendFileSync(path.join(root, file), '\n');
const plan = (...args) => planRun(root, 'quick', ['affected', ...args]);
const listNames = ({ tests }) =>
  tests.flatMap(({ files }) => files.map((file) => path.basename(file, '.test.ts')));
const selected = (...args) => listNames(plan(...args));

function commit(file) {
  edit(file);
  git('add', '.');
  git('commit', '-m', file);
}

beforeEach(() => {
  root = mkdtempSync(path.join(tmpdir(), 'changed-'));
  cpSync(template, root, { recursive: true });
  git('init', '--initial-branch=main');
  commit('README.md');
});
afterEach(() => rmSync(root, { recursive: true, force: true }));

it.each([
  ['src-main/raft.ts', OF_RAFT],
  ['test/unit/paxos.test.ts', ['paxos']],
  ['test/unit/new café.test.ts', ['new café']],
  ['README.md', ['links']],
  ['resources/crash.yaml', ['links', 'paxos', ...OF_RAFT]],
])('selects every check, and the tests of both suites for %s', (file, expected) => {
  edit(file);
  expect(selected()).toEqual(expected);
  expect(plan().checks).toEqual(['types', 'lint', 'vue-types', 'vue-lint']);
});

it('selects the tests that still load a renamed file, but no deleted test', () => {
  git('mv', 'src-main/raft.ts', 'src-main/moved.ts');
  git('rm', 'test/unit/paxos.test.ts');
  expect(selected()).toEqual(OF_RAFT);
});

it('counts the commits of a branch, but not the later commits of main', () => {
  git('branch', 'work');
  commit('src-main/paxos.ts');
  git('switch', 'work');
  commit('src-main/raft.ts');
  expect(selected()).toEqual(OF_RAFT);
});

it('counts the commits on main that are not pushed', () => {
  git('update-ref', 'refs/remotes/origin/main', 'HEAD');
  commit('src-main/raft.ts');
  expect(plan().note).toBe(
    'The changes since origin/main select 4 of 6 test files: 1 unit, 1 cluster, 1 package, 1 e2e.',
  );
});

it('accepts another commit, and stages as a limit', () => {
  commit('src-main/raft.ts');
  expect(selected('--since=HEAD~1')).toEqual(OF_RAFT);
  expect(selected('cluster', '--since', 'HEAD~1')).toEqual(['raft.slow']);
  expect(() => plan('--since', 'HEAD~1', 'units')).toThrow('"units" is not a stage.');
});

it('says what "changed" leaves out, and gives the command that runs it', () => {
  commit('src-main/raft.ts');
  const args = ['--since', 'HEAD~1', 'unit', 'package'];
  const changed = planRun(root, 'quick', ['changed', ...args]);
  expect(listNames(changed)).toEqual(['raft']);
  expect(changed.note.split('\n').slice(1)).toEqual([
    'This leaves out the slow test files of other features that the changes can affect: 1 package.',
    'To include them, run: npm test -- affected --since HEAD~1 unit package',
  ]);
  expect(selected(...args)).toEqual(['raft', 'deb.slow']);
});

it('does not pass when there is nothing to compare', () => {
  edit('ignored.log');
  expect(() => plan()).toThrow(/^No file has changed since main\..*--since/);
  expect(() => plan('--since', 'nowhere')).toThrow('git cannot list the changes since "nowhere".');
});
