format: quorum-lab/published
version: 1
title: Raft's time to elect a new leader, measured on a LAN
source: >-
  Diego Ongaro, Consensus: Bridging Theory and Practice, dissertation, Stanford University 2014, §9.4; curves from
  https://github.com/ongardie/dissertation, leaderelection/benchmarks-randomness.svg and benchmarks-scale.svg
licence: Creative Commons Attribution (CC BY)
description: >-
  Quantiles read from the published curves. The setup had five nodes and a broadcast time (network round
  trip plus disk write) of about 15 ms. The leader crashed at a random point in its heartbeat interval,
  heartbeats were synchronised, and two of the four followers had logs too short to win. Each curve covers
  1,000 trials, except 150-150, which covers 100. The time runs until the other nodes received the new
  leader's first heartbeat.
unit: ms
curves:
  150-150:
    min: 9866.0
    quantiles:
      {
        '1': 13819.8,
        '5': 17403.0,
        '10': 19971.8,
        '25': 28496.6,
        '50': 41110.6,
        '75': 60674.8,
        '90': 84948.8,
        '95': 121448.8,
        '99': 528086.0,
      }
    max: 528086.0
    mean: 54239.6
  150-151:
    min: 86.2
    quantiles:
      {
        '1': 113.9,
        '5': 287.2,
        '10': 434.4,
        '25': 736.6,
        '50': 1198.7,
        '75': 1943.6,
        '90': 3132.6,
        '95': 4007.3,
        '99': 6013.3,
      }
    max: 8232.4
    mean: 1535.8
  150-155:
    min: 85.3
    quantiles:
      {
        '1': 93.1,
        '5': 106.4,
        '10': 119.2,
        '25': 154.5,
        '50': 287.3,
        '75': 434.8,
        '90': 609.4,
        '95': 763.8,
        '99': 1242.3,
      }
    max: 2143.1
    mean: 344.9
  150-175:
    min: 84.4
    quantiles:
      {
        '1': 89.5,
        '5': 101.9,
        '10': 106.8,
        '25': 120.9,
        '50': 141.1,
        '75': 164.3,
        '90': 291.2,
        '95': 313.5,
        '99': 466.8,
      }
    max: 610.1
    mean: 163.7
  150-200:
    min: 87.1
    quantiles:
      {
        '1': 94.1,
        '5': 104.4,
        '10': 110.5,
        '25': 124.9,
        '50': 146.5,
        '75': 166.7,
        '90': 193.5,
        '95': 296.3,
        '99': 352.0,
      }
    max: 512.5
    mean: 155.9
  150-300:
    min: 92.7
    quantiles:
      {
        '1': 103.3,
        '5': 114.8,
        '10': 124.7,
        '25': 144.3,
        '50': 171.3,
        '75': 207.7,
        '90': 244.3,
        '95': 265.2,
        '99': 414.6,
      }
    max: 603.3
    mean: 180.6
  100-200:
    min: 65.7
    quantiles:
      {
        '1': 68.9,
        '5': 77.7,
        '10': 85.1,
        '25': 100.1,
        '50': 120.1,
        '75': 145.3,
        '90': 165.5,
        '95': 182.5,
        '99': 277.1,
      }
    max: 335.1
    mean: 125.3
  50-100:
    min: 37.1
    quantiles:
      {
        '1': 39.1,
        '5': 44.1,
        '10': 47.5,
        '25': 56.1,
        '50': 66.7,
        '75': 79.5,
        '90': 95.8,
        '95': 119.8,
        '99': 168.9,
      }
    max: 253.3
    mean: 71.3
  25-50:
    min: 24.0
    quantiles:
      {
        '1': 25.3,
        '5': 28.9,
        '10': 30.5,
        '25': 35.4,
        '50': 43.0,
        '75': 52.5,
        '90': 73.7,
        '95': 83.1,
        '99': 118.9,
      }
    max: 276.3
    mean: 47.8
  12-24:
    min: 15.3
    quantiles:
      {
        '1': 16.7,
        '5': 18.5,
        '10': 19.7,
        '25': 24.4,
        '50': 30.0,
        '75': 42.1,
        '90': 53.0,
        '95': 66.8,
        '99': 86.9,
      }
    max: 151.7
    mean: 34.7
