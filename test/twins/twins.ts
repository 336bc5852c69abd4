/** The list of twins. Each file `NAME.twin.ts` in this folder exports one. */
import { readdirSync } from 'node:fs';
import type { Twin } from './twin.ts';

const files = readdirSync(import.meta.dirname).filter((file) => file.endsWith('.twin.ts'));
const modules = await Promise.all(files.sort().map((file) => import(`./${file}`)));

export const TWINS: readonly Twin[] = modules.flatMap((module) => Object.values<Twin>(module));
