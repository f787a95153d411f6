// SPDX-License-Identifier: Apache-2.0
//
// The manual has one word for each thing, and readers have several. A query with a word on the left also finds those
// on the right, and a line without ">" works in all directions. A phrase has at most two words besides its stop words.
const SYNONYMS = `
  node, replica, peer, instance, host, broker, pod > server, member
  server, member, node
  master, primary, coordinator > leader
  leader, leadership
  slave, secondary, standby > follower, learner
  observer, nonvoting, non voter > learner
  read only > read replica
  arbiter, tiebreaker, tie breaker > witness
  majority, quorum
  shard, partition, tenant > group, shard
  reconfigure, reconfiguration, topology > membership
  decommission, evict, retire, kick, drop, shrink, leave > remove
  delete, remove
  purge, erase, clear, reset, destroy > delete, wipe
  rebuild, resync, reinstall, reimage, reprovision > wipe, lost disk
  grow, expand, join, scale > add
  add, added
  another, additional, extra, fourth, fifth > new
  horizontal, scale out > shard
  swap, substitute > replace
  move, handover, hand over, handoff, step down > transfer
  change leader, switch leader, force election, trigger election > transfer
  rebalance, balance > spread, balance
  prefer, pin, favour, favor > priority
  abort, interrupt > cancel

  bootstrap, initialize, initialise, init, initial > first start, bootstrap, seeds
  startup, launch, boot > start
  reboot > restart
  maintenance, patch, drain > rolling restart, stop
  rejoin, reconnect, come back > return, rejoin, reconnect
  stop, terminate, sigterm, shut down > shutdown, close, stop
  clean, cleanly, orderly > graceful

  crash, die, dead, kill
  died > die, dead, crash
  crash, halt > stop
  failed, broken, offline > dead, down
  fail, failure
  survive, tolerate
  reach, connect
  outage, unavailable, downtime
  power outage, power loss, power cut, blackout > power failure
  lose, lost, loss
  data loss, lose data > write lost, lose write
  gone, disappear, vanish, missing > lost, delete, gone
  hang, hung, stuck, freeze, frozen, stall > hang, stall, wait, block
  unresponsive, not responding, respond > answer, hang
  deadlock > never end, block
  flap, unstable, churn, storm, frequent > flap, keeps changing
  partial, intermittent, flaky, brownout, limp > gray failure, degraded
  corrupt, damage
  crc, mismatch > checksum, differ
  inconsistent, mismatch, out sync > diverge, differ
  determinism, deterministic, nondeterministic, nondeterminism
  recover, recovery
  fix > repair
  netsplit, partition, isolated > partition, network split

  lag, behind, catch up, backlog
  latency, sluggish > slow
  slower, slowly, slowness, slowdown > slow
  fast, faster, speed, throughput, performance, benchmark
  improve, optimize, optimise > performance, faster
  tps, qps, ops, per second > throughput, per second
  p99, p95, p50, quantile, histogram, tail latency > percentile
  throttle, rate limit > rate, bytes per, backpressure
  busy, flow control > overload, backpressure
  pending, inflight, outstanding, queue
  pipeline, window > flight
  bulk > batch

  max, maximum, limit, largest
  cap, quota, bound > limit
  min, minimum
  big, bigger, huge, large, larger > large, size, exceed
  big, bigger, huge, not fit > larger
  number, count, many
  frequency, often, period, interval

  capacity, hardware, requirement, resource, footprint, usage, consumption > sizing
  ram, memory, xmx > heap, memory
  oom, oomkilled, out memory > OutOfMemoryError
  leak > grow, memory
  gc > garbage collection
  core, processor > cpu
  ssd, hdd, drive, hard drive, volume, storage, filesystem > disk
  enospc, no space, out space > disk full
  unbounded, growth, bloat, fill > grow, full
  folder, dir, path, location > directory
  nfs, efs, smb > network file

  wal, journal > log, write ahead
  flush, sync, fsync
  persist, persistence, durable
  save, persist > store
  truncate, trim, prune, cleanup > compact, truncate
  retain, retention > keep, retention
  kept, keep
  taken, took, take
  written, wrote, write
  sent, send
  thrown, threw, throw
  held, hold, holder
  chosen, choose
  pick, select, tune, recommended > choose
  export, dump > backup, dump
  load, preload, seed data > import

  config, configure, option, parameter, property, setting, tune, flag, knob > setting, configuration, property
  yml, yaml > properties, manifest
  env > environment
  enable, turn, switch, activate > enable
  disable, deactivate, turn off > off, disable
  increase, bump > raise
  decrease, reduce, lower
  update, modify, alter, evolve, evolution > change

  update, deploy, rollout, new version > upgrade, release
  release, version
  downgrade, revert, undo > roll back
  dry run > rehearsal
  release notes > changelog
  compatible, backward, breaking change > compatible
  stable, stability, semver, deprecate
  switch, move, port, convert > migrate
  alternative, versus, comparison, compare, equivalent > compare, choosing
  zk, zookeeper, curator
  consul > etcd

  ssl, mtls, https, encrypt, secure > tls
  insecure, plaintext, unencrypted, cleartext > threat, security
  cert, x509, pem > certificate
  p12, pfx, pkcs12, jks > key store
  secret, passphrase, credential > password
  login, username > authentication, certificate
  ca, authority
  renew, reload, replace, refresh > rotate
  auth, authenticate, authorization, permission, acl, rbac, role, access control > roles, rights
  compromised, leaked > stolen
  revoke, crl, ocsp > revocation
  cve, security bug, security issue > vulnerability
  pentest, penetration > attack
  generate, make > create
  setup, set up > create, enable, configure, start
  expire, expiry, ttl, time live
  deadline, timeout
  defer, postpone > delay
  ttl > lease

  k8s, helm, openshift > kubernetes
  container, docker
  daemon, linux service > systemd
  dockerfile > image
  pvc, persistent volume > volume
  crashloopbackoff > crash loop
  datacenter, data center, dc, zone, az, region, geo, wan, country, continent > datacenter, region, wan
  ip, host, hostname, dns, endpoint > address, host
  metadata, label > attribute, tag
  bind > listen
  laptop, localhost > one machine, loopback
  lb, ingress, nginx, haproxy > load balancer, proxy
  mesh, istio, envoy > sidecar, proxy
  keepalive, keep alive > ping, idle
  os, platform > system
  mac, osx > macos
  arm, arm64, graviton > aarch64
  java, jdk, jvm

  metric, meter, gauge, stats, statistics > metric, meter
  observability > monitoring, metrics
  datadog, statsd, cloudwatch, influxdb > micrometer
  debug, diagnose > troubleshooting
  alarm, alertmanager > alert
  logback, log4j, logger, log level, debug log, verbose > slf4j, logger
  jfr, profiling > flight recorder
  otel > opentelemetry
  healthcheck, healthy, unhealthy > health
  ready, unready
  skew, ntp > clock
  visualize, dashboard, gui, console, browser > ui
  cli, command line, shell, terminal, tool > cli, command line
  machine readable > json
  admin, administer, administration, operator
  inspect, view, see, display, print, look > show, inspect
  verify, verification, validate, check
  sanity, integrity, fsck > verify, checksum
  formal, proof > tla, model checker
  detect, notice, find

  error > exception
  prevent, avoid
  reject, deny, refuse
  invalid, malformed, bad
  unsupported, forbidden, not allowed, not supported > refuse
  retry, retryable, retriable, resend > retry
  dedup, dedupe, deduplicate, duplicate, double, twice, exactly once > idempotency, duplicate, twice
  write, payload, message, request, operation, proposal > command
  submit > propose
  fifo > order
  reply, response > answer, result
  ack > acknowledge
  query, read
  eventual, outdated > stale
  strong, strongly, consistent > linearizable
  serialize, deserialize, encode, marshal, kryo, avro, protobuf, protocol buffers, gson > codec, serialize
  pojo, dto > record, class
  property > field
  fsm > state machine
  db, postgres, postgresql, mysql > database
  ddl, schema
  column, alter table, create table, create index > schema
  orm, hibernate, jpa > jdbc
  autoincrement, auto increment > identity column, generated id

  kv, key value, dictionary, hashmap > map
  scan, range, iterate > prefix, list
  cas, optimistic > compare set
  txn, tx, atomically > transaction
  sequence, atomic long, unique id, id generator > counter
  mutex, mutual exclusion > lock
  owner > holder
  unlock, release
  unlock > free
  break lock, steal lock > force release
  orphaned, abandoned > stuck
  active passive, active standby > leader election
  zombie, old leader > deposed, fencing
  epoch > term, fencing token
  task, job, work
  cron, periodic, schedule
  automate > schedule
  daily > nightly
  singleton, single > one
  auto, automatic, automate
  manual, manually, external
  subscribe, notify, notification, callback, hook, observe, event > listener, watch, callback
  listen, watch
  watcher > watch
  stream, cdc, event sourcing, publish event, outbox, rabbitmq, consume, tail, pubsub, pub sub > change feed
  email > mail, side effect
  registry > register, discovery
  deregister, unregister > registration
  async, asynchronous, nonblocking, non blocking
  thread pool > executor
  thread safe, synchronized, concurrency > one thread
  reactive, webflux, flux > reactor

  custom, pluggable, plug, spi > own
  override, customize, customise
  exclude, ignore, omit, skip
  expensive, heavy, long running > slow
  accuracy, accurate, precision, precise > exact
  junit, mock > test
  chaos, fuzz > fault, simulation
  sample, demo, example
  hello world, getting started, beginner, introduction > quick start, tutorial
  jar, dependency, coordinates, module > artifact, dependency
  jpms, jigsaw, module info > module path
  graalvm, graal > native image
  python, golang, rust, javascript, polyglot > other languages
  tomcat, war, servlet > redeployment
  autoconfigure, autoconfiguration, autowire > starter, inject

  dev > development
  prod > production
  app > application
  multi, multiple, several, many
  guarantee, promise
  checklist, best practice, pitfall, gotcha, caveat > rules, known limits
  permanently > for good
  internals, design, architecture
  terminology, definition, vocabulary > glossary
  limitation, restriction, drawback > limit
  behavior, behaviour
  grey, gray
  license, licence
  older, old, previous, earlier
  newer, latest > new
  2, two
  3, three
  4, four
  5, five
`;
