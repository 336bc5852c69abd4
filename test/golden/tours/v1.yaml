format: quorum-lab/tour
version: 1
title: A failover
run: 01a2b1d8-a8f6-75aa-ada7-64f495377c47
steps:
  - chapter: The crash
    title: The timers run down
    text: The followers no longer receive heartbeats.
    at: 6s
    play: { from: 4s, over: 5s }
    highlight: [n2, timer]
    hide: [log]
  - title: The whole failover
    view: timeline
    at: 7s
    range: { from: 4s, to: 7s }
