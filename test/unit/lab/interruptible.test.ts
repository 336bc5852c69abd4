import { afterEach, expect, it, vi } from 'vitest';
import { onInterrupt } from '../../../src-main/cli/interruptible.ts';

afterEach(() => vi.restoreAllMocks());

it('One Ctrl+C delivered by both the terminal and npm counts once, and a later one exits immediately', () => {
  let nowMs = 1_000;
  vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
  const exit = vi.spyOn(process, 'exit').mockReturnValue(undefined as never);
  const end = vi.fn();
  const before = process.listenerCount('SIGINT');
  const deafen = onInterrupt(end);
  const interrupt = process.listeners('SIGINT').at(-1) as () => void;
  interrupt();
  nowMs += 80;
  interrupt();
  expect(end).toHaveBeenCalledTimes(1);
  expect(exit).not.toHaveBeenCalled();
  nowMs += 1_000;
  interrupt();
  expect(exit).toHaveBeenCalledWith(130);
  deafen();
  expect(process.listenerCount('SIGINT')).toBe(before);
});
