import { readFileSync } from 'node:fs';
import path from 'node:path';
import { afterEach, expect, it, vi } from 'vitest';
import { explainUnavailableExercise } from '../../../src-main/exercises/availability.ts';
import { parseExercise } from '../../../src-main/exercises/exercise.ts';
import { loadBuiltInExercise } from '../../../src-main/exercises/course.ts';

afterEach(() => vi.unstubAllEnvs());

it('only an exercise on a system that is not installed is unavailable', async () => {
  vi.stubEnv('QUORUM_LAB_ETCD', '');
  vi.stubEnv('PATH', '');
  expect(await explainUnavailableExercise(loadBuiltInExercise('wiped-etcd-member'))).toMatch(
    /^This exercise needs etcd: etcd is not on the PATH\. Install/,
  );
  expect(await explainUnavailableExercise(loadBuiltInExercise('duel'))).toBeNull();
});

it('an exercise on another system cannot claim to run in the simulation', () => {
  const file = path.resolve(import.meta.dirname, '../../../resources/exercises/wiped-etcd-member.yaml');
  const text = readFileSync(file, 'utf8').replace('engines: [process]', '');
  expect(() => parseExercise('mine.yaml', text)).toThrow('add "engines: [process]"');
});
