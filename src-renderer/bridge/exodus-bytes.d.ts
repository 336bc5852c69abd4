/**
 * Replaces the declarations of `@exodus/bytes` in the window's type check. Those load Node's types, with which a
 * use of `Buffer` or `process` would no longer be an error.
 */
export function getBOMEncoding(bytes: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' | null;
