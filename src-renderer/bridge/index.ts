import { API_SECRET_KEY, type BrowserFile } from '../../src-main/api/index.ts';
import { listActivities, trackPromise } from './activity.ts';
import type { BackendConnection } from './connection.ts';
import { createDesktopBridge } from './desktop.ts';
import { createReplayBridge, replayContents, replayHost } from './replay.ts';
import { SocketBridge } from './socket.ts';
import type { WebSocketLike } from './socket.ts';

export type { ConnectionState, BackendConnection } from './connection.ts';

const HIDDEN_ACK_MS = 1_000;

/**
 * Connects the UI to the backend: through the loader in a replay page, through the preload API in the desktop
 * app, or else through a WebSocket to the server that served the page. Calls in flight are listed as activities.
 */
export function openBackendConnection(): BackendConnection {
  const bridge = chooseBridge();
  const { call, openFile, openLogs } = bridge;
  bridge.call = (method, params) => trackPromise(method, call.call(bridge, method, params)) as never;
  bridge.openFile = (...files) => trackPromise('openFile', openFile.apply(bridge, files));
  bridge.openLogs = (...logs) => trackPromise('openLogs', openLogs.apply(bridge, logs));
  window.quorumLabActivities = listActivities;
  return bridge;
}

function chooseBridge(): BackendConnection {
  if (replayHost && replayContents) return createReplayBridge(replayHost, replayContents);
  return window.quorumLab ? createDesktopBridge(window.quorumLab) : socketBridge(window.location);
}

function socketBridge(location: Location): BackendConnection {
  const url = `${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}/api`;
  return new SocketBridge({
    openSocket: () => new WebSocket(addSecret(url)) as WebSocketLike,
    upload,
    // Use a timer instead of `requestAnimationFrame`, which would force layout and paint even if nothing has
    // changed.
    afterSnapshot: (task) => setTimeout(task, document.hidden ? HIDDEN_ACK_MS : 0),
    later: (task, ms) => setTimeout(task, ms),
  });
}

/** Reads the secret each time, because another tab may have opened the link of a restarted lab. */
function addSecret(url: string): string {
  return `${url}?secret=${localStorage.getItem(API_SECRET_KEY) ?? ''}`;
}

/** Uploads files in one request. Multiple files are concatenated, and a header lists their lengths. */
async function upload(files: readonly BrowserFile[], headers: Record<string, string>): Promise<unknown> {
  const names = files.map(({ name }) => encodeURIComponent(name)).join(',');
  const lengths = files.map(({ size }) => size).join(',');
  const response = await fetch(addSecret('/upload'), {
    method: 'POST',
    headers: { 'x-file-name': names, 'x-file-bytes': lengths, ...headers },
    body: new Blob(await Promise.all(files.map((file) => file.arrayBuffer()))),
  });
  return response.json();
}
