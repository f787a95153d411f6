# Unit tests of the alerting rules in long outages. A sample stands for one hour.
rule_files: [../../../../../docs/operate/prometheus-alerts.yml]
evaluation_interval: 1h
tests:
  - name: an outage fires until it ends, but only for a job that has shown Quorate's meters
    interval: 1h
    input_series:
      - {series: 'up{job="down"}', values: 1 0x72}
      - {series: 'raft_live{job="down"}', values: 1 stale}
      - {series: 'up{job="gone"}', values: 1 stale}
      - {series: 'raft_live{job="gone"}', values: 1 stale}
      - {series: 'up{job="never"}', values: 0x73}
      - {series: 'up{job="foreign"}', values: 1 0x72}
      - {series: 'up{job="back"}', values: 1 0x60 1x11}
      - {series: 'raft_live{job="back"}', values: 1 stale _x60 1x11}
      - {series: 'up{job="a-retired-job"}', values: 1 stale}
      - {series: 'raft_live{job="a-retired-job"}', values: 1 stale}
    promql_expr_test:
      - expr: count by (job, alertname) (ALERTS{alertstate="firing"})
        eval_time: 72h
        exp_samples:
          - {labels: '{job="down", alertname="QuorateServerDown"}', value: 1}
          - {labels: '{job="gone", alertname="QuorateClusterGone"}', value: 1}
