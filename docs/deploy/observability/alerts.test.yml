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
        exp_alerts: &oneIsMissing
          - exp_labels: { cluster: orders, severity: critical }
            exp_annotations:
              summary: "Cluster orders: a node sees 1 fewer members than discovery lists"
              description: 'Run "gcluster ui" or "gcluster peers" to see which members are missing, and why.'
  - name: gossip still lists the nodes that a rolling deploy has replaced
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "9x20"
      - series: 'gc_members_expected{cluster="orders", node="a@web-1"}'
        values: "9x3 10 11 12x5 11 10 9x6"
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="events_Left"}'
        values: "0x3 1+1x7 8x8"
      # A new node also expects the nodes that left before it could connect to them.
      - series: 'gc_members{cluster="orders", node="new@web-2"}'
        values: "_x4 1 9x15"
      - series: 'gc_members_expected{cluster="orders", node="new@web-2"}'
        values: "_x4 10x8 9x7"
    alert_rule_test:
      - { eval_time: 2m, alertname: GcClusterTooSmall, exp_alerts: [] }
      - { eval_time: 3m, alertname: GcClusterTooSmall, exp_alerts: [] }
      - { eval_time: 4m, alertname: GcClusterTooSmall, exp_alerts: [] }
  - name: a member is still missing after a rolling deploy
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "9x10 8x13"
      - series: 'gc_members_expected{cluster="orders", node="a@web-1"}'
        values: "9x3 10 11 12x5 11 10 9x10"
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="events_Left"}'
        values: "0x3 1+1x7 8x12"
    alert_rule_test:
      - { eval_time: 5m, alertname: GcClusterTooSmall, exp_alerts: *oneIsMissing }
  - name: a member of a fixed list is missing while scripts keep joining and leaving
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "3x7 2x4"
      - series: 'gc_members_expected{cluster="orders", node="a@web-1"}'
        values: "3x12"
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="events_Left"}'
        values: "1+1x12"
    alert_rule_test:
      - { eval_time: 3m, alertname: GcClusterTooSmall, exp_alerts: *oneIsMissing }
  - name: a member is missing during what looks like an endless deploy
    interval: 1m
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "2+1x20"
      - series: 'gc_members_expected{cluster="orders", node="a@web-1"}'
        values: "3+1x20"
      - series: 'gc_events_total{cluster="orders", node="a@web-1", event="events_Left"}'
        values: "1+1x20"
    alert_rule_test:
      - { eval_time: 10m, alertname: GcClusterTooSmall, exp_alerts: [] }
      - { eval_time: 17m, alertname: GcClusterTooSmall, exp_alerts: *oneIsMissing }
  - name: six nodes split into three and three, and heal
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "6x7 3x31 6x8"
      - series: 'gc_members{cluster="orders", node="a@web-2"}'
        values: "6x7 3x31 6x8"
      - series: 'gc_members{cluster="orders", node="a@web-3"}'
        values: "6x7 3x31 6x8"
      - series: 'gc_members{cluster="orders", node="a@web-4"}'
        values: "6x7 3x31 6x8"
      - series: 'gc_members{cluster="orders", node="a@web-5"}'
        values: "6x7 3x31 6x8"
      - series: 'gc_members{cluster="orders", node="a@web-6"}'
        values: "6x7 3x31 6x8"
    alert_rule_test:
      - { eval_time: 6m30s, alertname: GcClusterSplit, exp_alerts: [] }
      - eval_time: 8m
        alertname: GcClusterSplit
        exp_alerts:
          - exp_labels: { cluster: orders, severity: critical }
            exp_annotations:
              summary: "Cluster orders: a node does not see 3 of the running nodes"
              description: 'The cluster may have split. Run "gcluster peers" on the node with the lowest gc_members.'
      - { eval_time: 10m, alertname: GcClusterSplit, exp_alerts: [] }
  - name: one node never joins, while another cluster is whole
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "2x24"
      - series: 'gc_members{cluster="orders", node="a@web-2"}'
        values: "2x24"
      - series: 'gc_members{cluster="orders", node="a@web-3"}'
        values: "1x24"
      - series: 'gc_members{cluster="billing", node="b@web-1"}'
        values: "1x24"
    alert_rule_test:
      - eval_time: 6m
        alertname: GcClusterSplit
        exp_alerts:
          - exp_labels: { cluster: orders, severity: critical }
            exp_annotations:
              summary: "Cluster orders: a node does not see 2 of the running nodes"
              description: 'The cluster may have split. Run "gcluster peers" on the node with the lowest gc_members.'
  - name: during ten minutes of rolling deploys, some node is always alone, because it is starting or has left
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="old@web-1"}'
        values: "4x17 1x2 stale _x35"
      - series: 'gc_members{cluster="orders", node="old@web-2"}'
        values: "4x22 1x2 stale _x30"
      - series: 'gc_members{cluster="orders", node="old@web-3"}'
        values: "4x27 1x2 stale _x25"
      - series: 'gc_members{cluster="orders", node="old@web-4"}'
        values: "4x32 1x2 stale _x20"
      - series: 'gc_members{cluster="orders", node="new@web-1"}'
        values: "_x16 1x1 4x19 1x2 stale _x15"
      - series: 'gc_members{cluster="orders", node="new@web-2"}'
        values: "_x21 1x1 4x19 1x2 stale _x10"
      - series: 'gc_members{cluster="orders", node="new@web-3"}'
        values: "_x26 1x1 4x19 1x2 stale _x5"
      - series: 'gc_members{cluster="orders", node="new@web-4"}'
        values: "_x31 1x1 4x19 1x2 stale"
      - series: 'gc_members{cluster="orders", node="newer@web-1"}'
        values: "_x36 1x1 4x18"
      - series: 'gc_members{cluster="orders", node="newer@web-2"}'
        values: "_x41 1x1 4x13"
      - series: 'gc_members{cluster="orders", node="newer@web-3"}'
        values: "_x46 1x1 4x8"
      - series: 'gc_members{cluster="orders", node="newer@web-4"}'
        values: "_x51 1x1 4x3"
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertname="GcClusterSplit"}[14m])'
        eval_time: 14m
        exp_samples: []
  - name: two nodes that push their metrics die three minutes apart, so their series are not marked as stale
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1"}'
        values: "3x4 2x11 1x44"
      - series: 'gc_members{cluster="orders", node="a@web-2"}'
        values: "3x4 2x11"
      - series: 'gc_members{cluster="orders", node="a@web-3"}'
        values: "3x4"
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertname="GcClusterSplit"}[15m])'
        eval_time: 15m
        exp_samples: []
  - name: a node is scraped twice
    interval: 15s
    input_series:
      - series: 'gc_members{cluster="orders", node="a@web-1", job="app"}'
        values: "1x24"
      - series: 'gc_members{cluster="orders", node="a@web-1", job="pods"}'
        values: "1x24"
    promql_expr_test:
      - expr: 'count_over_time(ALERTS{alertname="GcClusterSplit"}[6m])'
        eval_time: 6m
        exp_samples: []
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
  - name: one job has lost its last candidate, another one only during a deploy, and a third runs behind a partition
    interval: 1m
    input_series:
      - series: 'gc_job_leaderless_since_timestamp_seconds{cluster="orders", node="a@web-1", name="outbox"}'
        values: "1x10 0x10"
      - series: 'gc_job_leader{cluster="orders", node="a@web-1", name="outbox"}'
        values: "0x20"
      - series: 'gc_job_leaderless_since_timestamp_seconds{cluster="orders", node="a@web-1", name="digest"}'
        values: "_x3 180x2 stale"
      - series: 'gc_job_leaderless_since_timestamp_seconds{cluster="orders", node="a@web-1", name="mailbox"}'
        values: "1x20"
      - series: 'gc_job_leader{cluster="orders", node="b@web-2", name="mailbox"}'
        values: "1x20"
    alert_rule_test:
      - { eval_time: 4m, alertname: GcJobLeaderless, exp_alerts: [] }
      - eval_time: 8m
        alertname: GcJobLeaderless
        exp_alerts:
          - exp_labels: { cluster: orders, name: outbox, severity: warning }
            exp_annotations:
              summary: "Cluster orders: the job outbox has no leader"
              description: 'Run "gcluster leaders" to see its last candidate, and start a node that is a candidate for the job.'
      - { eval_time: 13m, alertname: GcJobLeaderless, exp_alerts: [] }
  - name: one job keeps failing as it moves between two nodes, and another one fails once
    interval: 1m
    input_series:
      - series: 'gc_job_failed_timestamp_seconds{cluster="orders", node="a@web-1", name="backup"}'
        values: "1+60x3 stale"
      - series: 'gc_job_failed_timestamp_seconds{cluster="orders", node="b@web-2", name="backup"}'
        values: "_x3 180+60x10"
      - series: 'gc_job_failed_timestamp_seconds{cluster="orders", node="a@web-1", name="digest"}'
        values: "_x1 60x1 stale"
    alert_rule_test:
      - eval_time: 6m
        alertname: GcJobFailing
        exp_alerts:
          - exp_labels: { cluster: orders, name: backup, severity: warning }
            exp_annotations:
              summary: "Cluster orders: the job backup is failing"
              description: 'Run "gcluster leaders" to see the node and the time of its last error, and read the log of that node.'
  - name: one schedule is quarantined for minutes, and a job for less than one
    interval: 15s
    input_series:
      - series: 'gc_work_paused_until_timestamp_seconds{cluster="orders", node="a@web-1", kind="schedule", name="export"}'
        values: "480x32"
      - series: 'gc_work_paused_until_timestamp_seconds{cluster="orders", node="a@web-1", kind="job", name="outbox"}'
        values: "_x5 120x3 stale"
    alert_rule_test:
      - eval_time: 2m
        alertname: GcWorkQuarantined
        exp_alerts:
          - exp_labels: { cluster: orders, kind: schedule, name: export, severity: warning }
            exp_annotations:
              summary: "Cluster orders: the schedule export is quarantined"
              description: "Processes went down while running it. Look for the cause at the end of their logs."
  - name: one server fails the few calls that it gets, another fails 1%, and a third only has a bad minute
    interval: 1m
    input_series:
      - series: 'gc_calls_total{cluster="orders", node="a@web-1", name="call.price", outcome="answered"}'
        values: "0+10x20"
      - series: 'gc_calls_total{cluster="orders", node="a@web-1", name="call.price", outcome="failed"}'
        values: "0+10x20"
      - series: 'gc_calls_total{cluster="orders", node="b@web-2", name="call.price", outcome="answered"}'
        values: "0+990x20"
      - series: 'gc_calls_total{cluster="orders", node="b@web-2", name="call.price", outcome="cancelled"}'
        values: "0+10x20"
      - series: 'gc_calls_total{cluster="orders", node="c@web-3", name="call.price", outcome="failed"}'
        values: "0x6 50x14"
    alert_rule_test:
      - { eval_time: 4m, alertname: GcCallsFailing, exp_alerts: [] }
      - eval_time: 11m
        alertname: GcCallsFailing
        exp_alerts:
          - exp_labels: { cluster: orders, node: a@web-1, name: call.price, severity: warning }
            exp_annotations:
              summary: "Cluster orders: 50% of call.price fails on a@web-1"
              description: 'Run "gcluster stats call.price" to see whether the calls fail, time out or find no server.'
  - name: nobody serves a name, and another one fails too rarely to count
    interval: 1m
    input_series:
      - series: 'gc_calls_total{cluster="orders", node="a@web-1", name="call.tax", outcome="unserved"}'
        values: "0+5x20"
      - series: 'gc_calls_total{cluster="orders", node="a@web-1", name="call.rare", outcome="failed"}'
        values: "0+0.25x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: GcCallsFailing
        exp_alerts:
          - exp_labels: { cluster: orders, name: call.tax, severity: warning }
            exp_annotations:
              summary: "Cluster orders: 100% of call.tax fails"
              description: 'Run "gcluster stats call.tax" to see whether the calls fail, time out or find no server.'
  - name: one of a caller's thousands of calls per minute finds no server
    interval: 1m
    input_series:
      - series: 'gc_calls_total{cluster="orders", node="a@web-1", name="call.price", outcome="unserved"}'
        values: "0+1x20"
      - series: 'gc_calls_total{cluster="orders", node="b@web-2", name="call.price", outcome="answered"}'
        values: "0+6000x20"
    alert_rule_test:
      - { eval_time: 15m, alertname: GcCallsFailing, exp_alerts: [] }
  - name: each node drops messages once, for a different reason
    interval: 1m
    input_series:
      - series: 'gc_topic_overflowed_messages_total{cluster="orders", node="a@web-1", name="chat"}'
        values: "0x4 300x20"
      - series: 'gc_topic_messages_total{cluster="orders", node="b@web-2", name="chat", outcome="dropped"}'
        values: "0x4 7x20"
      - series: 'gc_topic_messages_total{cluster="orders", node="c@web-3", name="chat", outcome="published"}'
        values: "0+100x24"
      - series: 'gc_topic_messages_total{cluster="orders", node="d@web-4", name="chat", outcome="invalid"}'
        values: "0x4 7x20"
      - series: 'gc_events_total{cluster="orders", node="e@web-5", event="messages_unclaimed"}'
        values: "0x4 7x20"
    alert_rule_test:
      - { eval_time: 3m, alertname: GcMessagesDropped, exp_alerts: [] }
      - eval_time: 6m
        alertname: GcMessagesDropped
        exp_alerts:
          - exp_labels: { cluster: orders, node: a@web-1, name: chat, severity: warning }
            exp_annotations:
              summary: "Cluster orders: a@web-1 drops messages of the topics chat"
              description: 'Run "gcluster stats" to see the cause and its fix, or read the log of that node.'
          - exp_labels: { cluster: orders, node: b@web-2, name: chat, severity: warning }
            exp_annotations:
              summary: "Cluster orders: b@web-2 drops messages of the topics chat"
              description: 'Run "gcluster stats" to see the cause and its fix, or read the log of that node.'
          - exp_labels: { cluster: orders, node: d@web-4, name: chat, severity: warning }
            exp_annotations:
              summary: "Cluster orders: d@web-4 drops messages of the topics chat"
              description: 'Run "gcluster stats" to see the cause and its fix, or read the log of that node.'
          - exp_labels: { cluster: orders, node: e@web-5, event: messages_unclaimed, severity: warning }
            exp_annotations:
              summary: "Cluster orders: e@web-5 drops messages (messages_unclaimed)"
              description: 'Run "gcluster stats" to see the cause and its fix, or read the log of that node.'
      - { eval_time: 12m, alertname: GcMessagesDropped, exp_alerts: [] }
