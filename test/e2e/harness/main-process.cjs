/**
 * Preloaded into Electron's main process. Evaluates the functions that tests send over a socket and replies
 * with the results, as JSON lines. Playwright's own `evaluate` waits for a promise that only the debugger
 * references, and a busy main process garbage-collects such promises.
 */
const { createServer } = require('node:net');
const electron = require('electron');

require(process.env.QUORUM_LAB_TEST_DRIVER);

async function answer(line) {
  const { id, task, argument } = JSON.parse(line);
  try {
    // `task` is the source text of a function from the test.
    return { id, value: await (0, eval)(`(${task})`)(electron, argument) };
  } catch (error) {
    return { id, error: error instanceof Error ? error.message : String(error) };
  }
}

createServer((socket) => {
  let text = '';
  socket.setEncoding('utf8');
  socket.on('error', () => socket.destroy());
  socket.on('data', (chunk) => {
    const lines = (text + chunk).split('\n');
    text = lines.pop() ?? '';
    for (const line of lines) void answer(line).then((said) => socket.write(`${JSON.stringify(said)}\n`));
  });
})
  .listen(process.env.QUORUM_LAB_TEST_SOCKET)
  .unref();
