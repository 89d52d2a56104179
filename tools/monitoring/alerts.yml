# Alert rules for Prometheus. MONITORING.md has a section for each alert that says what to do.
# The rules expect the job name "paxosstore" and the target label "cluster", as in prometheus.yml.
groups:
  - name: paxosstore
    rules:
      - alert: PaxosStoreNoMajority
        expr: paxosstore_spare_replicas < 0
        for: 15s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} reaches no majority for some or all keys."

      - alert: PaxosStoreClusterDown
        expr: max by (cluster) (up{job="paxosstore"}) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "No node of cluster {{ $labels.cluster }} answers Prometheus."

      - alert: PaxosStoreNodeDown
        expr: up{job="paxosstore"} == 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} does not answer Prometheus."

      - alert: PaxosStoreNoRedundancy
        expr: min by (cluster) (paxosstore_spare_replicas and on (instance) paxosstore_peer_voting) == 0
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Cluster {{ $labels.cluster }} stops serving some keys if one more node fails."

      - alert: PaxosStorePeerNotVoting
        expr: paxosstore_peer_voting == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot count on the votes of node {{ $labels.peer }}."

      - alert: PaxosStoreRepairUnfinished
        expr: paxosstore_objects_recovering + paxosstore_objects_behind + paxosstore_shards_incomplete > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has lacked data for an hour."

      - alert: PaxosStoreRestarting
        expr: resets(paxosstore_uptime_seconds[30m]) > 3
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has restarted more than three times in half an hour."

      - alert: PaxosStoreDuplicateNode
        expr: paxosstore_duplicate_nodes > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} sees two processes with the same node id."

      - alert: PaxosStoreReplicasDiverged
        expr: paxosstore_objects_diverged > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} and another node have different values for the same version of a key."

      - alert: PaxosStoreDiskFull
        expr: paxosstore_disk_full == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} is full."

      - alert: PaxosStoreDiskFillingUp
        expr: |
          paxosstore_disk_free_bytes < 4 * paxosstore_disk_reserved_bytes
            or predict_linear(paxosstore_disk_free_bytes[6h], 24 * 3600) < paxosstore_disk_reserved_bytes
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full, or will be full within a day."

      - alert: PaxosStoreDiskStalled
        expr: paxosstore_shards_stalled > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The disk of {{ $labels.instance }} does not keep up."

      - alert: PaxosStoreSlowDisk
        expr: |
          sum by (cluster, instance) (rate(paxosstore_write_stage_duration_seconds_bucket{stage="sync",le="0.1"}[5m]))
            / sum by (cluster, instance) (rate(paxosstore_write_stage_duration_seconds_count{stage="sync"}[5m])) < 0.95
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5% of the log writes of {{ $labels.instance }} take over 100 ms."

      - alert: PaxosStoreDataDamaged
        expr: |
          increase(paxosstore_damaged_objects_total[1h]) + increase(paxosstore_damaged_elements_total[1h]) > 0
            or paxosstore_quarantine_files > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has found damaged data on its disk."

      - alert: PaxosStoreSlowCommands
        expr: |
          sum by (cluster, instance) (rate(paxosstore_command_duration_seconds_bucket{family!~"server|connection",le="0.25"}[5m]))
            / sum by (cluster, instance) (rate(paxosstore_command_duration_seconds_count{family!~"server|connection"}[5m])) < 0.95
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "More than 5% of the commands at {{ $labels.instance }} take over 250 ms."

      - alert: PaxosStoreCommandsFailing
        expr: |
          sum by (cluster, instance) (rate(paxosstore_error_replies_total{code=~"CLUSTERDOWN|OVERLOADED|UNKNOWN"}[2m]))
            / sum by (cluster, instance) (rate(paxosstore_commands_total[2m])) > 0.01
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} fails to serve more than 1% of its commands."

      - alert: PaxosStoreTooManyClients
        expr: paxosstore_clients / paxosstore_max_clients > 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} uses more than 90% of its client connections."

      - alert: PaxosStoreFailedLogins
        expr: rate(paxosstore_failed_logins_total[5m]) > 0.1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} refuses more than six logins a minute."

      - alert: PaxosStoreClocksDisagree
        expr: paxosstore_clocks_agree == 0 and paxosstore_spare_replicas >= 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot determine the time, so it expires no keys."

      - alert: PaxosStoreCertificateExpiring
        expr: |
          paxosstore_tls_certificate_expiry_timestamp_seconds - time() < 14 * 86400
            or paxosstore_tls_ca_expiry_timestamp_seconds - time() < 60 * 86400
        labels: {severity: warning}
        annotations:
          summary: "The certificate of {{ $labels.instance }} or of its authority expires soon."

      - alert: PaxosStoreCertificateReloadFailed
        expr: paxosstore_tls_last_reload_successful == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not reload its certificates."

      - alert: PaxosStoreSingleObjectsPending
        expr: paxosstore_single_objects_agreed == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The setting single_objects of {{ $labels.instance }} is not in effect."
