/** True in the `wine` campaign. Wine has no junctions, and it starts processes slowly. */
export const IS_UNDER_WINE = process.platform === 'win32' && process.env['WINEPREFIX'] !== undefined;
