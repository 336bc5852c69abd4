/**
 * Downloads and compiles the Electron runtime at the lowest priority, while the cluster tests run. The tests that
 * need it then find it in the cache, and they report it if it is missing.
 */
import os from 'node:os';
import { provisionRuntime } from './provision.ts';

os.setPriority(os.constants.priority.PRIORITY_LOW);
await provisionRuntime(console.log);
