import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { describe, expect, it } from 'vitest';
import {
  QueueOfTracesAndLinksToOpen,
  parseTracesAndLinksToOpen,
  type TraceOrLinkToOpen,
} from '../../../src-main/desktop/open-requests.ts';

const link = 'quorum-lab://run/019c0000-0000-7000-8000-000000000000/timeline?at=5';

describe('a request from the system to open a trace or link', () => {
  it('is parsed from the arguments, relative to their working directory', () => {
    const argv = [
      '--no-sandbox',
      '/apps/quorum-lab',
      'runs/a.qlab',
      link,
      '/b/C.QLAB',
      'notes.txt',
      '/d.qlab.gz',
      'e.gz',
    ];
    expect(parseTracesAndLinksToOpen(argv, '/home/ada')).toEqual([
      { kind: 'trace', file: path.resolve('/home/ada/runs/a.qlab') },
      { kind: 'link', link },
      { kind: 'trace', file: path.resolve('/b/C.QLAB') },
      { kind: 'trace', file: path.resolve('/d.qlab.gz') },
    ]);
  });

  it.each(['x.qlab', 'a run #2, 100% сбой.qlab.gz'])('is parsed from the file: URL of %s', (name) => {
    const file = path.resolve('/home/ada', name);
    const url = pathToFileURL(file).href;
    for (const prefix of ['file://', 'FILE://', 'file:', 'file://localhost'])
      expect(parseTracesAndLinksToOpen([url.replace('file://', prefix)], '/elsewhere')).toEqual([
        { kind: 'trace', file },
      ]);
  });

  it.each(['file:///100%.qlab', 'file:///a%2Fb.qlab', 'file://[/a.qlab', 'file:a.qlab', 'a%20b.qlab'])(
    'treats %s as a path, because it is not a valid file: URL',
    (argument) => {
      expect(parseTracesAndLinksToOpen([argument], '/home')).toEqual([
        { kind: 'trace', file: path.resolve('/home', argument) },
      ]);
    },
  );

  it('is ignored for any other kind of link', () => {
    expect(parseTracesAndLinksToOpen(['https://example.org/', 'quorum-lab://elsewhere'], '/')).toEqual([]);
  });

  it('is queued until there is a handler, and then handled once, in order', () => {
    const requests = new QueueOfTracesAndLinksToOpen();
    const first: TraceOrLinkToOpen = { kind: 'link', link };
    const second: TraceOrLinkToOpen = { kind: 'trace', file: '/a.qlab' };
    const taken: TraceOrLinkToOpen[] = [];
    requests.add(first);
    requests.setHandler((request) => taken.push(request));
    requests.add(second);
    expect(taken).toEqual([first, second]);
    requests.setHandler((request) => taken.push(request));
    expect(taken).toHaveLength(2);
  });
});
