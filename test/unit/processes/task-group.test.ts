import { once } from 'node:events';
import { expect, it, vi } from 'vitest';
import { TaskGroup } from '../../../src-main/processes/task-group.ts';

it('cancels tasks by key, and waits for the rest when it closes', async () => {
  const tasks = new TaskGroup();
  const ended: string[] = [];
  const [first] = ['a', 'b'].map((key) =>
    tasks.run((signal) => once(signal, 'abort').then(() => ended.push(key)), key),
  );
  tasks.cancel('a');
  await first;
  expect(ended).toEqual(['a']);
  await tasks.close();
  expect(ended).toEqual(['a', 'b']);
});

it('reports the error of a background task unless it was cancelled', async () => {
  const tasks = new TaskGroup();
  const failed = vi.fn();
  const cancel = tasks.start(() => Promise.reject(new Error('Killed.')), failed);
  tasks.start(() => Promise.reject(new Error('Broken.')), failed);
  cancel();
  await expect.poll(() => failed.mock.calls).toEqual([['Broken.']]);
});
