import { existsSync, readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { describe, expect, it } from 'vitest';
import { withPipedInputs } from '../../../src-main/cli/traces/piped-inputs.ts';

const BYTES = Buffer.from([0x1f, 0x8b, 0, 0xff]);
const openPipe = () => Readable.from([BYTES]);

describe('piped input', () => {
  it.each(['-', '/dev/stdin'])('copies %s unchanged, and removes the copy', async (argument) => {
    const copy = await withPipedInputs(
      ['a.log', argument],
      async ([plain, piped]) => {
        expect([plain, piped?.name]).toEqual([{ file: 'a.log' }, 'stdin']);
        expect(readFileSync(piped?.file ?? '')).toEqual(BYTES);
        return piped?.file ?? '';
      },
      { openStandardInput: openPipe },
    );
    expect(existsSync(copy)).toBe(false);
  });

  it('stops reading an endless pipe at the limit', async () => {
    const endless = new Readable({ read: () => endless.push(BYTES) });
    const options = { limit: { bytesMax: 100, message: 'too large' }, openStandardInput: () => endless };
    await expect(withPipedInputs(['-'], async () => 0, options)).rejects.toThrow('stdin: too large.');
    expect(endless.destroyed).toBe(true);
  });

  it.each([
    [/^stdin is damaged/, ['-'], openPipe],
    [/^stdin is empty.*2>&1/, ['-'], () => Readable.from([])],
    [/is a terminal/, ['-'], () => Object.assign(openPipe(), { isTTY: true })],
    [/only once/, ['-', '/dev/stdin'], openPipe],
  ])('reports %s', async (message, given, open) => {
    await expect(
      withPipedInputs(given, ([input]) => Promise.reject(new Error(`${input?.file} is damaged`)), {
        openStandardInput: open,
      }),
    ).rejects.toThrow(message);
  });
});
