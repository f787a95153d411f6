# Unit tests of the alerting rules, for "promtool test rules". A sample stands for one minute.
rule_files: [../../../../../docs/operate/prometheus-alerts.yml]
evaluation_interval: 1m
tests:
  - name: each finding fires the alert that names it, and no other
    interval: 1m
    input_series:
      - {series: 'raft_findings_age_seconds{job="no-answer", kind="no-answer"}', values: 0+60x20}
      - {series: 'raft_findings_age_seconds{job="unreachable", kind="unreachable"}', values: 0+60x20}
      - {series: 'raft_findings{job="loopback", kind="loopback"}', values: 1x20}
      - {series: 'raft_findings{job="no-leader", kind="no-leader"}', values: 1x20}
      - {series: 'raft_findings{job="waiting-for-voters", kind="waiting-for-voters"}', values: 1x20}
      - {series: 'raft_findings{job="no-cluster", kind="no-cluster"}', values: 1x20}
      - {series: 'raft_findings{job="two-clusters", kind="two-clusters"}', values: 1x20}
      - {series: 'raft_findings{job="majority-lost", kind="majority-lost"}', values: 1x20}
      - {series: 'raft_findings{job="disk-slow", kind="disk-slow"}', values: 1x20}
      - {series: 'raft_findings{job="disk-low", kind="disk-low"}', values: 1x20}
      - {series: 'raft_findings{job="disk-full", kind="disk-full"}', values: 1x20}
      - {series: 'raft_findings{job="files-gone", kind="files-gone"}', values: 1x20}
      - {series: 'raft_findings_age_seconds{job="disk-lost", kind="disk-lost"}', values: 0+60x20}
      - {series: 'raft_findings_age_seconds{job="behind", kind="behind"}', values: 0+60x20}
      - {series: 'raft_findings{job="state-machine", kind="state-machine"}', values: 1x20}
      - {series: 'raft_findings{job="backlog", kind="backlog"}', values: 1x20}
      - {series: 'raft_findings{job="no-commit", kind="no-commit"}', values: 1x20}
      - {series: 'raft_findings{job="not-serving", kind="not-serving"}', values: 1x20}
      - {series: 'raft_findings{job="degraded", kind="degraded"}', values: 1x20}
      - {series: 'raft_findings{job="leader-service", kind="leader-service"}', values: 1x20}
      - {series: 'raft_findings{job="timer-failing", kind="timer-failing"}', values: 1x20}
      - {series: 'raft_findings{job="snapshot-failed", kind="snapshot-failed"}', values: 1x20}
      - {series: 'raft_findings{job="undecided-command", kind="undecided-command"}', values: 1x20}
      - {series: 'raft_findings{job="clock", kind="clock"}', values: 1x20}
      - {series: 'raft_findings{job="time-ahead", kind="time-ahead"}', values: 1x20}
      - {series: 'raft_findings{job="certificate", kind="certificate"}', values: 1x20}
      - {series: 'raft_findings{job="too-many-clients", kind="too-many-clients"}', values: 1x20}
      - {series: 'raft_findings{job="keys-low", kind="keys-low"}', values: 1x20}
      - {series: 'raft_findings{job="heap-low", kind="heap-low"}', values: 1x20}
      - {series: 'raft_findings{job="event-lost", kind="event-lost"}', values: 1x20}
      - {series: 'raft_findings{job="incompatible", kind="incompatible"}', values: 1x20}
      - {series: 'raft_findings{job="upgrade-unfinished", kind="upgrade-unfinished"}', values: 1x20}
      - {series: 'raft_findings{job="zones-differ", kind="zones-differ"}', values: 1x20}
      - {series: 'raft_findings{job="state-differs", kind="state-differs"}', values: 1x20}
      - {series: 'raft_findings{job="stopped", kind="stopped"}', values: 1x20}
      - {series: 'raft_findings{job="removed", kind="removed"}', values: 1x20}
      - {series: 'raft_findings{job="other", kind="other"}', values: 1x20}
    promql_expr_test:
      - expr: count by (job, alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{job="no-answer", alertname="QuorateNoAnswer"}', value: 1}
          - {labels: '{job="unreachable", alertname="QuorateUnreachable"}', value: 1}
          - {labels: '{job="loopback", alertname="QuorateLoopback"}', value: 1}
          - {labels: '{job="no-leader", alertname="QuorateNoLeader"}', value: 1}
          - {labels: '{job="waiting-for-voters", alertname="QuorateWaitingForVoters"}', value: 1}
          - {labels: '{job="no-cluster", alertname="QuorateNoCluster"}', value: 1}
          - {labels: '{job="two-clusters", alertname="QuorateTwoClusters"}', value: 1}
          - {labels: '{job="majority-lost", alertname="QuorateMajorityLost"}', value: 1}
          - {labels: '{job="disk-slow", alertname="QuorateDiskSlow"}', value: 1}
          - {labels: '{job="disk-low", alertname="QuorateDiskLow"}', value: 1}
          - {labels: '{job="disk-full", alertname="QuorateDiskFull"}', value: 1}
          - {labels: '{job="files-gone", alertname="QuorateFilesGone"}', value: 1}
          - {labels: '{job="disk-lost", alertname="QuorateDiskLost"}', value: 1}
          - {labels: '{job="behind", alertname="QuorateBehind"}', value: 1}
          - {labels: '{job="state-machine", alertname="QuorateStateMachine"}', value: 1}
          - {labels: '{job="backlog", alertname="QuorateBacklog"}', value: 1}
          - {labels: '{job="no-commit", alertname="QuorateNoCommit"}', value: 1}
          - {labels: '{job="not-serving", alertname="QuorateNotServing"}', value: 1}
          - {labels: '{job="degraded", alertname="QuorateDegraded"}', value: 1}
          - {labels: '{job="leader-service", alertname="QuorateLeaderService"}', value: 1}
          - {labels: '{job="timer-failing", alertname="QuorateTimerFailing"}', value: 1}
          - {labels: '{job="snapshot-failed", alertname="QuorateSnapshotFailed"}', value: 1}
          - {labels: '{job="undecided-command", alertname="QuorateUndecidedCommand"}', value: 1}
          - {labels: '{job="clock", alertname="QuorateClock"}', value: 1}
          - {labels: '{job="time-ahead", alertname="QuorateTimeAhead"}', value: 1}
          - {labels: '{job="certificate", alertname="QuorateCertificate"}', value: 1}
          - {labels: '{job="too-many-clients", alertname="QuorateTooManyClients"}', value: 1}
          - {labels: '{job="keys-low", alertname="QuorateKeysLow"}', value: 1}
          - {labels: '{job="heap-low", alertname="QuorateHeapLow"}', value: 1}
          - {labels: '{job="event-lost", alertname="QuorateEventLost"}', value: 1}
          - {labels: '{job="incompatible", alertname="QuorateIncompatible"}', value: 1}
          - {labels: '{job="upgrade-unfinished", alertname="QuorateUpgradeUnfinished"}', value: 1}
          - {labels: '{job="zones-differ", alertname="QuorateZonesDiffer"}', value: 1}
          - {labels: '{job="state-differs", alertname="QuorateStateDiffers"}', value: 1}
          - {labels: '{job="stopped", alertname="QuorateStopped"}', value: 1}
          - {labels: '{job="removed", alertname="QuorateRemoved"}', value: 1}
          - {labels: '{job="other", alertname="QuorateOtherFinding"}', value: 1}

  - name: faults without a finding fire their alerts, but only in jobs of Quorate
    interval: 1m
    input_series:
      - {series: 'up{job="down"}', values: 1 0x20}
      - {series: 'raft_live{job="down"}', values: 1 stale}
      - {series: 'up{job="foreign"}', values: 1 0x20}
      - {series: 'up{job="gone"}', values: 1 stale}
      - {series: 'raft_live{job="gone"}', values: 1 stale}
      - {series: 'raft_ready{job="unready"}', values: 0x20}
      - {series: 'raft_follower_lag_entries{job="lag"}', values: 200000x20}
      - {series: 'raft_findings{job="lag", kind="no-answer"}', values: 0x20}
      - {series: 'raft_log_sync_percentile_seconds{job="sync", phi="0.99"}', values: 0.2x20}
      - {series: 'raft_commands_failures_total{job="refused", outcome="refused"}', values: 0+60x20}
      - {series: 'raft_commands_seconds_count{job="refused"}', values: 0x20}
      - {series: 'raft_commands_failures_total{job="rejected", outcome="failed"}', values: 0+60x20}
      - {series: 'raft_commands_seconds_count{job="rejected"}', values: 0x20}
    promql_expr_test:
      - expr: count by (job, alertname) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{job="down", alertname="QuorateServerDown"}', value: 1}
          - {labels: '{job="gone", alertname="QuorateClusterGone"}', value: 1}
          - {labels: '{job="unready", alertname="QuorateNotReady"}', value: 1}
          - {labels: '{job="lag", alertname="QuorateFollowerLags"}', value: 1}
          - {labels: '{job="sync", alertname="QuorateSyncsSlow"}', value: 1}
          - {labels: '{job="refused", alertname="QuorateCommandsFail"}', value: 1}

  # Five servers under load are away for four minutes each, without a pause. The leader n1 is the last.
  - name: a rolling restart fires nothing
    interval: 1m
    input_series:
      - {series: 'up{job="a", instance="n2"}', values: 1x0 0x3 1x25}
      - {series: 'raft_ready{job="a", instance="n2"}', values: 1x0 stale _x3 0 1x24}
      - {series: 'up{job="a", instance="n3"}', values: 1x4 0x3 1x21}
      - {series: 'raft_ready{job="a", instance="n3"}', values: 1x4 stale _x3 0 1x20}
      - {series: 'up{job="a", instance="n4"}', values: 1x8 0x3 1x17}
      - {series: 'raft_ready{job="a", instance="n4"}', values: 1x8 stale _x3 0 1x16}
      - {series: 'up{job="a", instance="n5"}', values: 1x12 0x3 1x13}
      - {series: 'raft_ready{job="a", instance="n5"}', values: 1x12 stale _x3 0 1x12}
      - {series: 'up{job="a", instance="n1"}', values: 1x16 0x3 1x9}
      - {series: 'raft_live{job="a", instance="n1"}', values: 1x16 stale _x3 1x9}
      - {series: 'raft_findings{job="a", instance="n1", kind="no-answer"}', values: 0 1x15 stale}
      - {series: 'raft_findings_age_seconds{job="a", instance="n1", kind="no-answer"}', values: 0 50+60x3 50+60x3 50+60x3 50+60x3 stale}
      - {series: 'raft_findings{job="a", instance="n1", kind="no-leader"}', values: 0x16 stale _x3 1 0x8}
      - {series: 'raft_follower_lag_entries{job="a", instance="n1"}', values: 500000x16 stale}
      - {series: 'raft_commands_failures_total{job="a", instance="n1", outcome="unknown"}', values: 0 5x3 10x3 15x3 20x3 stale}
      - {series: 'raft_commands_seconds_count{job="a", instance="n1"}', values: 0+600x16 stale}
    promql_expr_test:
      - expr: count by (job, alertname) (count_over_time(ALERTS{alertstate="firing"}[1h]))
        eval_time: 30m
        exp_samples: []

  - name: an alert names the cluster, the server and the problem
    interval: 1m
    input_series:
      - {series: 'raft_findings{job="orders", node="n2", kind="disk-full"}', values: 1x5}
    alert_rule_test:
      - alertname: QuorateDiskFull
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: orders, node: n2, kind: disk-full, severity: critical}
            exp_annotations: {summary: "orders, n2: the disk is full, or the process has no free file descriptors"}

  - name: a limit of the structures alerts before it is reached, and a server without them never
    interval: 1m
    input_series:
      - {series: 'raft_structures_used{job="a", node="n1", setting="maxMapBytes"}', values: 81x5}
      - {series: 'raft_structures_limit{job="a", node="n1", setting="maxMapBytes"}', values: 100x5}
      - {series: 'raft_structures_used{job="a", node="n1", setting="maxCounters"}', values: 80x5}
      - {series: 'raft_structures_limit{job="a", node="n1", setting="maxCounters"}', values: 100x5}
      - {series: 'raft_structures_used{job="b", node="n1", setting="maxMapBytes"}', values: 0x5}
      - {series: 'raft_structures_limit{job="b", node="n1", setting="maxMapBytes"}', values: 0x5}
    alert_rule_test:
      - alertname: QuorateStructuresNearLimit
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: a, node: n1, setting: maxMapBytes, severity: warning}
            exp_annotations: {summary: "a, n1: the structures use more than 80 % of maxMapBytes"}
