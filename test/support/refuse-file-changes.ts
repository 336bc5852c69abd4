/** Imitates Windows, which refuses to rename or delete a file that another program has open. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';

/** Returns true to refuse a call. For a rename, `file` is the target. */
export type Refusal = (change: 'rename' | 'delete', file: string) => boolean;

/** Refuses renames and deletions of existing files in this thread. Returns a function that ends the refusals. */
export function refuseFileChanges(refuses: Refusal, code = 'EPERM'): () => void {
  const restores = [
    [fs, 'renameSync'],
    [fs, 'rmSync'],
    [fs, 'rmdirSync'],
    [fs.promises, 'rename'],
    [fs.promises, 'rm'],
  ].map(([module, name]) => {
    const original = module[name];
    module[name] = (from, to) => {
      const [change, file] = name.startsWith('rename') ? ['rename', to] : ['delete', from];
      if (fs.existsSync(from) && refuses(change, String(file)))
        throw Object.assign(new Error(`${code}: refused, ${name} '${from}'`), { code });
      return original(from, to);
    };
    return () => (module[name] = original);
  });
  syncBuiltinESMExports();
  return () => {
    for (const restore of restores) restore();
    syncBuiltinESMExports();
  };
}

/** Refuses the first attempt of every change, and allows the second. */
export function firstAttempts(): Refusal {
  const refused = new Set<string>();
  return (change, file) => {
    if (refused.delete(change + file)) return false;
    refused.add(change + file);
    return true;
  };
}
