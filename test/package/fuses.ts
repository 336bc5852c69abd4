import { FuseState, FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { fuses } from '../../src-main/desktop/fuses.ts';

/**
 * Returns the names of the Electron fuses in a packaged executable or app bundle that differ from the
 * configuration.
 */
export async function wrongFuses(program: string): Promise<string[]> {
  const wire = await getCurrentFuseWire(program);
  return Object.entries(fuses).flatMap(([name, isOn]) => {
    const option = Number(name) as FuseV1Options;
    if (typeof isOn !== 'boolean' || !(option in wire)) return [];
    return wire[option] === (isOn ? FuseState.ENABLE : FuseState.DISABLE) ? [] : [FuseV1Options[option]];
  });
}
