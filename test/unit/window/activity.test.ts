import { expect, it } from 'vitest';
import { effectScope, nextTick, ref } from 'vue';
import { listActivities, trackPromise, trackWhile } from '../../../src-renderer/bridge/activity.ts';

it('lists a promise until it settles, even if it fails', async () => {
  const call = trackPromise('failing call', Promise.reject(new Error('lost')));
  expect(listActivities()).toContain('failing call');
  await expect(call).rejects.toThrow('lost');
  expect(listActivities()).not.toContain('failing call');
});

it('lists a condition while it holds, until its scope ends', async () => {
  const holds = ref(true);
  const scope = effectScope();
  scope.run(() => trackWhile('condition', () => holds.value));
  for (const value of [true, false, true]) {
    holds.value = value;
    await nextTick();
    expect(listActivities().includes('condition')).toBe(value);
  }
  scope.stop();
  expect(listActivities()).not.toContain('condition');
});
