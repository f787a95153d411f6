# Prometheus alerting rules for Quorate; see monitoring.md. Each cluster needs a scrape job of its own.
# "quorate status" names the server and the groups of a finding, and says what to do.
#
# A rolling restart fires no alert if each server is back within 5 minutes, and ready within 15.
# Rules about other members test the age of a finding. "for" would add up the restarts of several servers.
groups:
  - name: quorate-findings
    rules:
      - alert: QuorateNoAnswer
        expr: raft_findings_age_seconds{kind="no-answer"} > 300
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a member has not answered this leader for 5 minutes"}
      - alert: QuorateUnreachable
        expr: raft_findings_age_seconds{kind="unreachable"} > 300
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a link between two running servers is cut"}
      - alert: QuorateLoopback
        expr: raft_findings{kind="loopback"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server listens only on loopback, so no other machine reaches it"}
      - alert: QuorateNoLeader
        expr: raft_findings{kind="no-leader"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: there is no leader: a majority is down or unreachable"}
      - alert: QuorateWaitingForVoters
        expr: raft_findings{kind="waiting-for-voters"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: after a restart, the election waits for absent voters"}
      - alert: QuorateNoCluster
        expr: raft_findings{kind="no-cluster"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server is a member of no cluster"}
      - alert: QuorateTwoClusters
        expr: raft_findings{kind="two-clusters"} > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: two clusters of the same name run"}
      - alert: QuorateMajorityLost
        expr: raft_findings{kind="majority-lost"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a majority has lost its disks"}
      - alert: QuorateDiskSlow
        expr: raft_findings{kind="disk-slow"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the disk is slow or hangs"}
      - alert: QuorateDiskLow
        expr: raft_findings{kind="disk-low"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the disk is nearly full"}
      - alert: QuorateDiskFull
        expr: raft_findings{kind="disk-full"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the disk is full, or the process has no free file descriptors"}
      - alert: QuorateFilesGone
        expr: raft_findings{kind="files-gone"} > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: files of the log are gone: do not restart the server yet"}
      - alert: QuorateDiskLost
        expr: raft_findings_age_seconds{kind="disk-lost"} > 900
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a member has lost its disk, and has no vote yet"}
      - alert: QuorateBehind
        expr: raft_findings_age_seconds{kind="behind"} > 300
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a member lacks entries and receives none"}
      - alert: QuorateStateMachine
        expr: raft_findings{kind="state-machine"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the state machine hangs"}
      - alert: QuorateBacklog
        expr: raft_findings{kind="backlog"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the state machine is too slow, so the server refuses requests"}
      - alert: QuorateNoCommit
        expr: raft_findings{kind="no-commit"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: commands do not commit in time"}
      - alert: QuorateDegraded
        expr: raft_findings{kind="degraded"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: many requests time out, or the process is often paused"}
      - alert: QuorateNotServing
        expr: raft_findings{kind="not-serving"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server does not answer requests in time"}
      - alert: QuorateLeaderService
        expr: raft_findings{kind="leader-service"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a leader service does not start, so it runs nowhere"}
      - alert: QuorateTimerFailing
        expr: raft_findings{kind="timer-failing"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a timer throws, so nothing expires: see the server's log"}
      - alert: QuorateSnapshotFailed
        expr: raft_findings{kind="snapshot-failed"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: snapshots fail, so the log grows"}
      - alert: QuorateUndecidedCommand
        expr: raft_findings{kind="undecided-command"} > 0
        for: 1m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the cluster waits for the outcome of a failed command"}
      - alert: QuorateClock
        expr: raft_findings{kind="clock"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the clock of a member is wrong"}
      - alert: QuorateTimeAhead
        expr: raft_findings{kind="time-ahead"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the time of the entries is ahead of the clocks and stands still"}
      - alert: QuorateCertificate
        expr: raft_findings{kind="certificate"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a certificate expires soon, its replacement is invalid, or a peer refuses it"}
      - alert: QuorateTooManyClients
        expr: raft_findings{kind="too-many-clients"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server refuses clients: raise maxConnections"}
      - alert: QuorateKeysLow
        expr: raft_findings{kind="keys-low"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the idempotency keys are running out: raise maxKeys or shorten their time"}
      - alert: QuorateHeapLow
        expr: raft_findings{kind="heap-low"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the state is outgrowing the heap: raise -Xmx"}
      - alert: QuorateEventLost
        expr: raft_findings{kind="event-lost"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the service emits an event that no reader can get: see the server's log"}
      - alert: QuorateIncompatible
        expr: raft_findings{kind="incompatible"} > 0
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a member's release or transport does not work with this server: see the server's log"}
      - alert: QuorateUpgradeUnfinished
        expr: raft_findings{kind="upgrade-unfinished"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: commands still follow the rules of preview 9: see the reason in quorate status"}
      - alert: QuorateZonesDiffer
        expr: raft_findings{kind="zones-differ"} > 0
        for: 10m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the servers' time zones differ, so a SQL command fails if it reads a time without a Calendar"}
      - alert: QuorateStateDiffers
        expr: raft_findings{kind="state-differs"} > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the states of the replicas differ"}
      - alert: QuorateStopped
        expr: raft_findings{kind="stopped"} > 0
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server or one of its groups has stopped"}
      - alert: QuorateRemoved
        expr: raft_findings{kind="removed"} > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server was removed, but still runs"}
      - alert: QuorateOtherFinding
        expr: raft_findings{kind="other"} > 0
        for: 5m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server has a finding of another kind"}

  - name: quorate-servers
    rules:
      # This series renews itself, so a job is remembered through an outage of any length.
      # When you remove a cluster for good, put its job in place of "a-retired-job" for a day.
      - record: job:quorate:seen
        expr: group by (job) (raft_live or last_over_time(job:quorate:seen{job!~"a-retired-job"}[1d]))
      - alert: QuorateServerDown
        expr: up == 0 and on (job) job:quorate:seen
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.instance }}: Prometheus cannot scrape the server"}
      - alert: QuorateClusterGone
        expr: job:quorate:seen unless on (job) up
        for: 5m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, all servers: service discovery finds none of them"}
      - alert: QuorateNotReady
        expr: raft_ready == 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the server is not ready"}
      - alert: QuorateFollowerLags
        expr: raft_follower_lag_entries > 100000 unless ignoring (kind) max_over_time(raft_findings{kind="no-answer"}[5m]) > 0
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: a running follower of this leader is far behind"}
      - alert: QuorateSyncsSlow
        expr: raft_log_sync_percentile_seconds{phi="0.99"} > 0.1
        for: 15m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: 1 % of the fsyncs take more than 100 ms"}
      - alert: QuorateCommandsFail
        expr: sum without (outcome) (rate(raft_commands_failures_total{outcome!="failed"}[2m])) > 0.05 * rate(raft_commands_seconds_count[2m])
        for: 10m
        labels: {severity: critical}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: commands are refused or time out"}
      - alert: QuorateStructuresNearLimit
        expr: raft_structures_used > 0.8 * raft_structures_limit
        for: 1m
        labels: {severity: warning}
        annotations: {summary: "{{ $labels.job }}, {{ $labels.node }}: the structures use more than 80 % of {{ $labels.setting }}"}
