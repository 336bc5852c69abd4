import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import os from 'node:os';
import path from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import {
  toHexColour,
  isWindowOnScreen,
  readWindowState,
  writeWindowState,
} from '../../../src-main/desktop/window-state.ts';

const bounds = { x: 10, y: 20, width: 1280, height: 800 };
const screen = { x: 0, y: 0, width: 1920, height: 1080 };

describe('the saved window position', () => {
  let file = '';
  beforeEach(async () => {
    file = path.join(await mkdtemp(path.join(os.tmpdir(), 'quorum-lab-test-')), 'window.json');
  });
  afterEach(() => rm(path.dirname(file), { recursive: true }));

  it('is read back as it was written', () => {
    writeWindowState(file, { bounds, maximized: true, background: '#f3f5f8' });
    expect(readWindowState(file)).toMatchObject({ bounds, maximized: true, background: '#f3f5f8' });
  });

  it('is ignored if the file is missing, damaged or from a later version', async () => {
    expect(readWindowState(file)).toBeUndefined();
    await writeFile(file, '{"format":"quorum-lab-win');
    expect(readWindowState(file)).toBeUndefined();
    await writeFile(
      file,
      JSON.stringify({
        format: 'quorum-lab-window',
        version: 2,
        bounds,
        maximized: false,
        background: '#000000',
      }),
    );
    expect(readWindowState(file)).toBeUndefined();
  });

  it('is used only if the user can reach the window on a screen', () => {
    expect(isWindowOnScreen(bounds, [screen])).toBe(true);
    expect(isWindowOnScreen({ ...bounds, x: 3000 }, [screen])).toBe(false);
    expect(isWindowOnScreen({ ...bounds, x: -1270 }, [screen])).toBe(false);
    expect(isWindowOnScreen({ ...bounds, y: -40 }, [screen])).toBe(false);
    expect(isWindowOnScreen({ ...bounds, x: 2000 }, [screen, { ...screen, x: 1920 }])).toBe(true);
  });

  it('converts the page’s computed background colour to hex', () => {
    expect(toHexColour('rgb(15, 19, 24)')).toBe('#0f1318');
    expect(toHexColour('rgba(0, 0, 0, 0)')).toBeUndefined();
    expect(toHexColour(undefined)).toBeUndefined();
  });
});
