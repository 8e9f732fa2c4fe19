# "promtool test rules alerts.test.yml"
rule_files: [alerts.yml]
evaluation_interval: 15s
tests:
  - name: a member is missing for more than a minute
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "3x8 2x12"
      - series: 'gc_members_expected{cluster="orders", node="a@web-1"}'
        values: "3x20"
    alert_rule_test:
      - { eval_time: 2m45s, alertname: GcClusterTooSmall, exp_alerts: [] }
      - eval_time: 4m
        alertname: GcClusterTooSmall
        exp_alerts:
          - exp_labels: { cluster: orders, severity: critical }
            exp_annotations:
              summary: "Cluster orders: a node sees 1 fewer members than discovery lists"
              description: 'Run "gcluster ui" or "gcluster peers" to see which members are missing, and why.'
  - name: a peer has another cookie; others are only away
    interval: 15s
    input_series:
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="dials_auth_failed"}'
        values: "0x4 1+1x12"
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="dials_refused"}'
        values: "0+1x16"
    alert_rule_test:
      - { eval_time: 1m, alertname: GcPeerRefused, exp_alerts: [] }
      - eval_time: 3m
        alertname: GcPeerRefused
        exp_alerts:
          - exp_labels: { cluster: orders, node: a@web-1, event: dials_auth_failed, severity: warning }
            exp_annotations:
              summary: "Cluster orders: a peer refuses a@web-1 (dials_auth_failed)"
              description: 'To find the peer and the fix, read the log of that node, or run "gcluster peers" or "gcluster doctor".'
  - name: a node is not admitted before its first scrape, and a later scrape fails
    interval: 15s
    input_series:
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="dials_not_admitted"}'
        values: "_x4 1x35 stale _x3 1x40"
    alert_rule_test:
      - eval_time: 3m
        alertname: GcPeerRefused
        exp_alerts:
          - exp_labels: { cluster: orders, node: a@web-1, event: dials_not_admitted, severity: warning }
            exp_annotations:
              summary: "Cluster orders: a peer refuses a@web-1 (dials_not_admitted)"
              description: 'To find the peer and the fix, read the log of that node, or run "gcluster peers" or "gcluster doctor".'
      - { eval_time: 7m, alertname: GcPeerRefused, exp_alerts: [] }
      - { eval_time: 15m30s, alertname: GcPeerRefused, exp_alerts: [] }
  - name: a member crashes every minute; another node sees one that goes once
    interval: 15s
    input_series:
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="events_Down"}'
        values: "0x4 1x4 2x4 3x4 4x4 5x4 6x4 7x4 8x20"
      - series: 'gc_events_total{cluster="billing", node="b@web-1", event="events_Down"}'
        values: "0x4 1x50"
    alert_rule_test:
      - { eval_time: 3m, alertname: GcMembersFlapping, exp_alerts: [] }
      - eval_time: 12m
        alertname: GcMembersFlapping
        exp_alerts:
          - exp_labels: { cluster: orders, node: a@web-1, severity: warning }
            exp_annotations:
              summary: "Cluster orders: a@web-1 keeps losing and regaining members"
              description: "Look for crashing processes and packet loss, and check whether gc_stalled_seconds_total is growing."
  - name: a run hangs, while another schedule keeps up
    interval: 1m
    input_series:
      - series: 'gc_schedule_due_timestamp_seconds{cluster="orders", node="a@web-1", name="report"}'
        values: "600x60"
      - series: 'gc_schedule_due_timestamp_seconds{cluster="orders", node="b@web-1", name="report"}'
        values: "0x60"
      - series: 'gc_schedule_due_timestamp_seconds{cluster="orders", node="a@web-1", name="cleanup"}'
        values: "60+60x60"
    alert_rule_test:
      - { eval_time: 39m, alertname: GcScheduleOverdue, exp_alerts: [] }
      - eval_time: 45m
        alertname: GcScheduleOverdue
        exp_alerts:
          - exp_labels: { cluster: orders, name: report, severity: warning }
            exp_annotations:
              summary: "Cluster orders: the schedule report is more than 30 minutes behind"
              description: 'Run "gcluster leaders" to see whether a run or lastRun is hanging, and read the log of the leader.'
