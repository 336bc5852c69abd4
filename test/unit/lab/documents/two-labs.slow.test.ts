import { fork } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it, onTestFinished } from 'vitest';
import {
  createDocument,
  readDocument,
  saveDocument,
} from '../../../../src-main/lab/documents/document-files.ts';
import { getUserDocumentFolder } from '../../../../src-main/runtime/user-documents.ts';

const kind = 'scenario';
const read = (name: string) => readDocument({ kind, name, isBuiltIn: false });
const save = () => saveDocument({ kind, name: 'a', ...read('a'), text: 'mine' }).name;

function startLab() {
  const child = fork(path.join(import.meta.dirname, 'saving-lab.ts'), { execArgv: [] });
  const exited = once(child, 'exit');
  async function kill(): Promise<void> {
    child.kill('SIGKILL');
    await exited;
  }
  async function ask(message: object | string): Promise<string> {
    child.send(message);
    return (await once(child, 'message'))[0];
  }
  onTestFinished(kill);
  return { ask, kill };
}

beforeEach(() => {
  rmSync(getUserDocumentFolder(kind), { recursive: true, force: true });
  createDocument({ kind, text: 'title: A' });
});

it('keeps both texts when two labs save one file at once, and does not wait for a killed lab', async () => {
  const labs = [startLab(), startLab()];
  for (let round = 0; round < 100; round++) {
    const { revision } = read('a');
    const texts = [`one ${round}`, `other ${round}`];
    const names = await Promise.all(
      labs.map((lab, at) => lab.ask({ kind, name: 'a', revision, text: texts[at] })),
    );
    expect(names.map((name) => read(name).text)).toEqual(texts);
    rmSync(path.join(getUserDocumentFolder(kind), 'a-2.yaml'));
  }

  await labs[0].ask('lock');
  expect(save).toThrow('Another Quorum Lab is writing');
  await labs[0].kill();
  expect(save()).toBe('a');
  expect(readdirSync(getUserDocumentFolder(kind))).toEqual(['.versions', 'a.yaml']);
});

it('ignores an old lock whose pid now belongs to another process', () => {
  const claim = path.join(getUserDocumentFolder(kind), `.lab-lock-${process.ppid}`);
  writeFileSync(claim, '');
  utimesSync(claim, 1, 1);
  expect(save()).toBe('a');
});
