format: quorum-lab/profile
version: 1
title: Workshop
description: Slow timers, so that you can watch an election as it happens.
protocol: raft
options:
  electionTimeoutMs: { min: 1500, max: 3000 }
  heartbeatMs: 300
