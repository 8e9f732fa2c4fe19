# Alerts for Prometheus; docs/deploy/observability.md explains them.
groups:
  - name: gc
    rules:
      # Gossip lists a node for up to 45 seconds after it has left, so some node is missing throughout a rolling deploy. The part
      # after "unless" recognises a deploy: a member has left gracefully in the last minute, and a node is new or the discovery's
      # list is changing. If you raise gossip's lifetime, raise "offset 1m" by the same amount. Scripts that keep joining and leaving
      # look like a deploy too, so the last line fires anyway once a node has been missing members for 15 minutes.
      - alert: GcClusterTooSmall
        expr: >-
          max by (cluster) (gc_members_expected - gc_members) > 0 unless on (cluster) (
            (gc_events_total{event="events_Left"} > 0
              unless gc_events_total{event="events_Left"} == gc_events_total{event="events_Left"} offset 1m)
            and on (cluster) (changes(gc_members_expected[5m]) > 0 or (gc_members unless gc_members offset 2m))
          )
          or max by (cluster) (min_over_time((gc_members_expected - gc_members)[15m:]) and gc_members and gc_members offset 15m) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }}: a node sees {{ $value }} fewer members than discovery lists"
          description: 'Run "gcluster ui" or "gcluster peers" to see which members are missing, and why.'
      # After an even split, all nodes report the same size, so the rule compares it with the number of nodes that report.
      # To ignore deploys and crashes, it takes each node's highest size in 3 minutes, and only looks at nodes that reported
      # before that and still do. Pushed metrics outlive their node by 5 minutes, so "still" means in the last 2 minutes.
      - alert: GcClusterSplit
        expr: >-
          count by (cluster) (
            count by (cluster, node) (gc_members and gc_members offset 3m and count_over_time(gc_members[2m]))
          ) - min by (cluster) (
            max_over_time(gc_members[3m]) and gc_members and gc_members offset 3m and count_over_time(gc_members[2m])
          ) > 0
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "Cluster {{ $labels.cluster }}: a node does not see {{ $value }} of the running nodes"
          description: 'The cluster may have split. Run "gcluster peers" on the node with the lowest gc_members.'
      # A new node is usually refused before its first scrape, which increase() misses. The part after "or" finds new series.
      - alert: GcPeerRefused
        expr: >-
          sum by (cluster, node, event) (
            increase(gc_events_total{event=~"dials_(auth_failed|cluster_mismatch|version_unsupported|malformed|name_conflict|not_admitted|capability_missing|too_many_peers)"}[5m]) > 0
            or (gc_events_total{event=~"dials_(auth_failed|cluster_mismatch|version_unsupported|malformed|name_conflict|not_admitted|capability_missing|too_many_peers)"} > 0
              unless last_over_time(gc_events_total{event=~"dials_.*"}[10m] offset 5m))
          )
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: a peer refuses {{ $labels.node }} ({{ $labels.event }})"
          description: 'To find the peer and the fix, read the log of that node, or run "gcluster peers" or "gcluster doctor".'
      - alert: GcMembersFlapping
        expr: >-
          sum by (cluster, node) (increase(gc_events_total{event=~"events_(Down|Recovered|Reachable)"}[15m])) > 5
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $labels.node }} keeps losing and regaining members"
          description: "Look for crashing processes and packet loss, and check whether gc_stalled_seconds_total is growing."
      # The metric is 0 on the nodes that aren't the leader. Raise the 30 minutes if a healthy run takes longer.
      - alert: GcScheduleOverdue
        expr: time() - max by (cluster, name) (gc_schedule_due_timestamp_seconds > 0) > 30 * 60
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: the schedule {{ $labels.name }} is more than 30 minutes behind"
          description: 'Run "gcluster leaders" to see whether a run or lastRun is hanging, and read the log of the leader.'
      # A deploy that replaces or removes a job's last candidate takes less time than this rule waits. The part after "unless" is for
      # a node that is cut off from the leader. With OpenTelemetry, the series of this rule and the next two become 0 instead of ending.
      - alert: GcJobLeaderless
        expr: >-
          min by (cluster, name) (gc_job_leaderless_since_timestamp_seconds > 0) unless on (cluster, name) gc_job_leader == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: the job {{ $labels.name }} has no leader"
          description: 'Run "gcluster leaders" to see its last candidate, and start a node that is a candidate for the job.'
      # A job counts as failing for a minute after each error, and a schedule until its next successful run.
      - alert: GcJobFailing
        expr: max by (cluster, name) (gc_job_failed_timestamp_seconds > 0)
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: the job {{ $labels.name }} is failing"
          description: 'Run "gcluster leaders" to see the node and the time of its last error, and read the log of that node.'
      # A deploy that kills its servers can cause short quarantines, so the rule only looks at those that last longer.
      - alert: GcWorkQuarantined
        expr: max by (cluster, kind, name) (gc_work_paused_until_timestamp_seconds > 0)
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: the {{ $labels.kind }} {{ $labels.name }} is quarantined"
          description: "Processes went down while running it. Look for the cause at the end of their logs."
      # Callers avoid a failing server, which keeps its share of all calls low, so the rule looks at each node on its own.
      # A caller doesn't count its answered calls, so unserved calls are compared with those of the whole cluster. Raise
      # the 5% if your handlers often throw errors such as "not found".
      - alert: GcCallsFailing
        expr: >-
          (sum by (cluster, node, name) (increase(gc_calls_total{outcome=~"failed|cancelled"}[5m])) >= 3)
            / sum by (cluster, node, name) (increase(gc_calls_total{outcome!="unserved"}[5m])) >= 0.05
            or (sum by (cluster, name) (increase(gc_calls_total{outcome="unserved"}[5m])) >= 3)
            / sum by (cluster, name) (increase(gc_calls_total[5m])) >= 0.05
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $value | humanizePercentage }} of {{ $labels.name }} fails{{ with $labels.node }} on {{ . }}{{ end }}"
          description: 'Run "gcluster stats {{ $labels.name }}" to see whether the calls fail, time out or find no server.'
      - alert: GcMessagesDropped
        expr: >-
          sum by (cluster, node, name) (increase(gc_topic_overflowed_messages_total[5m])) > 0
            or sum by (cluster, node, name) (increase(gc_topic_messages_total{outcome=~"dropped|invalid"}[5m])) > 0
            or sum by (cluster, node, event) (increase(gc_events_total{event=~"messages_.*"}[5m])) > 0
        labels:
          severity: warning
        annotations:
          summary: "Cluster {{ $labels.cluster }}: {{ $labels.node }} drops messages {{ with $labels.name }}of the topics {{ . }}{{ else }}({{ $labels.event }}){{ end }}"
          description: 'Run "gcluster stats" to see the cause and its fix, or read the log of that node.'
