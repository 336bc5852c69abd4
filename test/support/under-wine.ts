/** True in the `wine` campaign. Wine 8 has no junctions, its `cmd` ignores `&&`, and it starts processes slowly. */
export const IS_UNDER_WINE = process.platform === 'win32' && process.env['WINEPREFIX'] !== undefined;
