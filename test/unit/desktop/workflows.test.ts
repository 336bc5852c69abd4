/**
 * Static checks of the GitHub workflows. They are needed because the workflows cannot run locally, and the
 * release workflow runs rarely.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { SCRIPTS } from '../../runner/scripts.ts';

const root = path.resolve(import.meta.dirname, '../../..');
const folder = path.join(root, '.github/workflows');
const manifest = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8')) as {
  version: string;
  scripts: Record<string, string>;
};

const Step = z.object({
  name: z.string().optional(),
  if: z.string().optional(),
  env: z.record(z.string(), z.unknown()).optional(),
  run: z.string().optional(),
  uses: z.string().optional(),
});
const Job = z.object({
  needs: z.union([z.string(), z.array(z.string())]).optional(),
  uses: z.string().optional(),
  with: z.record(z.string(), z.unknown()).optional(),
  steps: z.array(Step).default([]),
});
const Workflow = z.object({
  on: z.record(z.string(), z.unknown()),
  permissions: z.record(z.string(), z.string()),
  jobs: z.record(z.string(), Job),
});

const workflows = readdirSync(folder).map((name) => {
  const { on, permissions, jobs } = Workflow.parse(parse(readFileSync(path.join(folder, name), 'utf8')));
  const steps = Object.values(jobs).flatMap((job) => job.steps);
  return { name, on, permissions, jobs, steps, scripts: steps.flatMap(({ run }) => run ?? []) };
});

const release = workflows.find(({ name }) => name === 'release.yml');

describe.each(workflows)('the workflow $name', ({ permissions, jobs, steps, scripts }) => {
  it('has syntactically valid scripts with no interpolated expressions', (context) => {
    if (process.platform === 'win32') context.skip('Windows has no bash of its own');
    // A workflow without scripts must call one that has them.
    expect(scripts.length + Object.values(jobs).filter(({ uses }) => uses).length).toBeGreaterThan(0);
    for (const script of scripts) {
      const { status, stderr } = spawnSync('bash', ['-n'], { input: script, encoding: 'utf8' });
      expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
      expect(script).not.toContain('${{');
    }
  });

  it('names scripts, files and jobs that exist', () => {
    const text = scripts.join('\n');
    for (const [, script] of text.matchAll(/npm run (?:-\S+ )*([\w:-]+)/g))
      expect(manifest.scripts).toHaveProperty([script ?? '']);
    for (const [file] of text.matchAll(/(?<![\w/.$])(?:\.ci|test|src-main)\/[\w./-]+/g))
      expect(existsSync(path.join(root, file)), file).toBe(true);
    for (const { needs = [], uses } of Object.values(jobs)) {
      for (const needed of [needs].flat()) expect(jobs).toHaveProperty([needed]);
      if (uses !== undefined) expect(existsSync(path.join(root, uses)), uses).toBe(true);
    }
  });

  it('has read-only permissions by default, and pins actions to commit hashes', () => {
    expect(permissions).toEqual({ contents: 'read' });
    for (const { uses } of steps)
      if (uses !== undefined) expect(uses).toMatch(/^[\w-]+\/[\w-]+@[0-9a-f]{40}$/);
  });
});

it('a pull request runs the gate, and the nightly workflow and a release run everything', () => {
  const named = (file) => workflows.find(({ name }) => name === file);
  const { on, jobs } = named('ci.yml');
  expect(on).toHaveProperty('pull_request');
  expect(jobs.linux.steps.filter(({ run }) => run)).toEqual([
    { if: '${{ !inputs.full }}', run: '.ci/run' },
    { if: 'inputs.full', run: '.ci/full' },
  ]);
  const fullRun = { uses: './.github/workflows/ci.yml', with: { full: true } };
  expect(named('nightly.yml')).toMatchObject({
    on: { schedule: [{ cron: expect.stringMatching(/^\d+ \d+ \* \* \*$/) }] },
    jobs: { test: fullRun },
  });
  expect(release.jobs.test).toMatchObject(fullRun);
  expect(release.jobs.release.needs).toContain('test');
});

it('the weekly workflow runs every campaign except those that CONTRIBUTING names', () => {
  const { campaign } = parse(readFileSync(path.join(folder, 'campaigns.yml'), 'utf8')).jobs.campaign.strategy
    .matrix;
  const scheduled = new Set(campaign.map((words) => words.split(' ')[0]));
  const guide = readFileSync(path.join(root, '.github/CONTRIBUTING.md'), 'utf8');
  const [, exceptions] = /runs every campaign\s+except([^.]+)\./.exec(guide);
  const named = [...exceptions.matchAll(/`(\w+)`/g)].map(([, name]) => name);
  expect([...scheduled, ...named].sort()).toEqual(Object.keys(SCRIPTS.campaign).sort());
});

it('the jobs on macOS and Windows run the short and long suites', () => {
  const calls = workflows.flatMap(({ name, scripts }) =>
    (scripts.join('\n').match(/^npm test.*/gm) ?? []).map((call) => [name, call]),
  );
  expect(calls).toEqual([
    ['ci.yml', 'npm test -- --suites short,long'],
    ['release.yml', 'npm test -- --suites short,long'],
  ]);
});

it('a release is rejected if the tag does not match the version', (context) => {
  if (process.platform === 'win32') context.skip('Windows has no bash of its own');
  const script = release?.steps.find(({ name }) => name?.startsWith('Reject a tag'))?.run ?? 'exit 9';
  const statusWith = (tag: string) =>
    spawnSync('bash', ['-e'], {
      input: script,
      cwd: root,
      env: { ...process.env, GITHUB_REF_NAME: tag },
    }).status;
  expect(statusWith(`v${manifest.version}`)).toBe(0);
  expect(statusWith(`v${manifest.version}.1`)).toBe(1);
});

it('a release that is started by hand needs no tag and publishes nothing', () => {
  expect(release?.on).toHaveProperty('workflow_dispatch');
  const steps = release?.steps.filter(({ run = '' }) => /GITHUB_REF_NAME|\bgh |npm publish/.test(run));
  expect(new Set(steps?.map((step) => step.if))).toEqual(new Set(["github.event_name == 'push'"]));
});

it('a release can be signed for Windows with a key in hardware', () => {
  const build = release?.steps.find(({ run }) => run?.includes('npm run package'));
  expect(build?.env?.['WINDOWS_SIGN_WITH_PARAMS']).toContain('secrets.WINDOWS_SIGN_WITH_PARAMS');
});

it.skipIf(process.platform === 'win32').each([
  ['gh release create', '--prerelease'],
  ['npm publish', '--tag next'],
])('%s gets %s only for a prerelease', (command, option) => {
  const script = workflows.flatMap(({ scripts }) => scripts).find((one) => one.includes(command));
  const printCalls = (tag: string): string =>
    spawnSync('bash', ['-e'], {
      input: `gh() { echo gh "$@"; }; npm() { echo npm "$@"; }\n${script}`,
      env: { ...process.env, GITHUB_REF_NAME: tag },
      encoding: 'utf8',
    }).stdout;
  expect(printCalls('v1.0.0-rc.1')).toContain(option);
  expect(printCalls('v1.0.0')).toContain(command);
  expect(printCalls('v1.0.0')).not.toContain(option);
});
