# Tests for `promtool test rules`. In each test, the alert must fire for the node and cluster "bad", and must not fire for
# "good", which is just on the other side of the threshold. The series have one sample a minute.
rule_files: [../../../tools/monitoring/alerts.yml]
tests:
  - interval: 1m
    input_series:
      - {series: 'paxosstore_spare_replicas{cluster="bad",instance="bad"}', values: '-1+0x80'}
      - {series: 'paxosstore_spare_replicas{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreNoMajority, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreNoMajority
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad reaches no majority for some or all keys."}
  - interval: 1m
    input_series:
      - {series: 'up{cluster="bad",instance="bad",job="paxosstore"}', values: '0+0x80'}
      - {series: 'up{cluster="good",instance="good",job="paxosstore"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreClusterDown, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreClusterDown
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad}
            exp_annotations: {summary: "No node of cluster bad answers Prometheus."}
  - interval: 1m
    input_series:
      - {series: 'up{cluster="bad",instance="bad",job="paxosstore"}', values: '0+0x80'}
      - {series: 'up{cluster="good",instance="good",job="paxosstore"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreNodeDown, eval_time: 1m, exp_alerts: []}
      - alertname: PaxosStoreNodeDown
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad, job: "paxosstore"}
            exp_annotations: {summary: "bad does not answer Prometheus."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_spare_replicas{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_spare_replicas{cluster="good",instance="good"}', values: '1+0x80'}
      - {series: 'paxosstore_peer_voting{cluster="bad",instance="bad",peer="2"}', values: '0+0x80'}
      - {series: 'paxosstore_peer_voting{cluster="good",instance="good",peer="2"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreNoRedundancy, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosStoreNoRedundancy
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad}
            exp_annotations: {summary: "Cluster bad stops serving some keys if one more node fails."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_spare_replicas{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_spare_replicas{cluster="good",instance="good"}', values: '0+0x80'}
      - {series: 'paxosstore_peer_voting{cluster="bad",instance="bad",peer="2"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreNoRedundancy, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosStoreNoRedundancy
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad}
            exp_annotations: {summary: "Cluster bad stops serving some keys if one more node fails."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_peer_voting{cluster="bad",instance="bad",peer="2"}', values: '0+0x80'}
      - {series: 'paxosstore_peer_voting{cluster="good",instance="good",peer="2"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStorePeerNotVoting, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosStorePeerNotVoting
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad, peer: "2"}
            exp_annotations: {summary: "bad cannot count on the votes of node 2."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_objects_recovering{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_objects_recovering{cluster="good",instance="good"}', values: '0+0x80'}
      - {series: 'paxosstore_objects_behind{cluster="bad",instance="bad"}', values: '7+0x80'}
      - {series: 'paxosstore_objects_behind{cluster="good",instance="good"}', values: '0+0x80'}
      - {series: 'paxosstore_shards_incomplete{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_shards_incomplete{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreRepairUnfinished, eval_time: 59m, exp_alerts: []}
      - alertname: PaxosStoreRepairUnfinished
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad has lacked data for an hour."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_uptime_seconds{cluster="bad",instance="bad"}', values: '0+60x70 9 70 9 70 9 70 9+60x9'}
      - {series: 'paxosstore_uptime_seconds{cluster="good",instance="good"}', values: '0+60x70 9 70 9 70 9+60x9'}
    alert_rule_test:
      - alertname: PaxosStoreRestarting
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad has restarted more than three times in half an hour."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_duplicate_nodes{cluster="bad",instance="bad"}', values: '1+0x80'}
      - {series: 'paxosstore_duplicate_nodes{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreDuplicateNode, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreDuplicateNode
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad sees two processes with the same node id."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_objects_diverged{cluster="bad",instance="bad"}', values: '0 1+0x80'}
      - {series: 'paxosstore_objects_diverged{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreReplicasDiverged, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreReplicasDiverged
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad and another node have different values for the same version of a key."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_disk_full{cluster="bad",instance="bad"}', values: '1+0x80'}
      - {series: 'paxosstore_disk_full{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreDiskFull, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreDiskFull
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "The disk of bad is full."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_disk_free_bytes{cluster="bad",instance="bad"}', values: '100000-80x80'}
      - {series: 'paxosstore_disk_free_bytes{cluster="good",instance="good"}', values: '100000-50x80'}
      - {series: 'paxosstore_disk_reserved_bytes{cluster="bad",instance="bad"}', values: '100+0x80'}
      - {series: 'paxosstore_disk_reserved_bytes{cluster="good",instance="good"}', values: '100+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreDiskFillingUp, eval_time: 29m, exp_alerts: []}
      - alertname: PaxosStoreDiskFillingUp
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "The disk of bad is nearly full, or will be full within a day."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_disk_free_bytes{cluster="bad",instance="bad"}', values: '399+0x80'}
      - {series: 'paxosstore_disk_free_bytes{cluster="good",instance="good"}', values: '400+0x80'}
      - {series: 'paxosstore_disk_reserved_bytes{cluster="bad",instance="bad"}', values: '100+0x80'}
      - {series: 'paxosstore_disk_reserved_bytes{cluster="good",instance="good"}', values: '100+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreDiskFillingUp, eval_time: 29m, exp_alerts: []}
      - alertname: PaxosStoreDiskFillingUp
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "The disk of bad is nearly full, or will be full within a day."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_shards_stalled{cluster="bad",instance="bad"}', values: '1+0x80'}
      - {series: 'paxosstore_shards_stalled{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreDiskStalled, eval_time: 0m, exp_alerts: []}
      - alertname: PaxosStoreDiskStalled
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "The disk of bad does not keep up."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_write_stage_duration_seconds_bucket{cluster="bad",instance="bad",stage="sync",le="0.1"}', values: '0+94x80'}
      - {series: 'paxosstore_write_stage_duration_seconds_bucket{cluster="good",instance="good",stage="sync",le="0.1"}', values: '0+96x80'}
      - {series: 'paxosstore_write_stage_duration_seconds_count{cluster="bad",instance="bad",stage="sync"}', values: '0+100x80'}
      - {series: 'paxosstore_write_stage_duration_seconds_count{cluster="good",instance="good",stage="sync"}', values: '0+100x80'}
    alert_rule_test:
      - {alertname: PaxosStoreSlowDisk, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosStoreSlowDisk
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "More than 5% of the log writes of bad take over 100 ms."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_damaged_objects_total{cluster="bad",instance="bad"}', values: '0x70 1x10'}
      - {series: 'paxosstore_damaged_objects_total{cluster="good",instance="good"}', values: '1+0x80'}
      - {series: 'paxosstore_damaged_elements_total{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_damaged_elements_total{cluster="good",instance="good"}', values: '0+0x80'}
      - {series: 'paxosstore_quarantine_files{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_quarantine_files{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - alertname: PaxosStoreDataDamaged
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad has found damaged data on its disk."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_quarantine_files{cluster="bad",instance="bad"}', values: '1+0x80'}
      - {series: 'paxosstore_quarantine_files{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - alertname: PaxosStoreDataDamaged
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad has found damaged data on its disk."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_command_duration_seconds_bucket{cluster="bad",instance="bad",family="hash",le="0.25"}', values: '0+94x80'}
      - {series: 'paxosstore_command_duration_seconds_bucket{cluster="good",instance="good",family="hash",le="0.25"}', values: '0+96x80'}
      - {series: 'paxosstore_command_duration_seconds_count{cluster="bad",instance="bad",family="hash"}', values: '0+100x80'}
      - {series: 'paxosstore_command_duration_seconds_count{cluster="good",instance="good",family="hash"}', values: '0+100x80'}
      - {series: 'paxosstore_command_duration_seconds_count{cluster="bad",instance="bad",family="server"}', values: '0+0x80'}
      - {series: 'paxosstore_command_duration_seconds_count{cluster="good",instance="good",family="server"}', values: '0+100x80'}
    alert_rule_test:
      - {alertname: PaxosStoreSlowCommands, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosStoreSlowCommands
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "More than 5% of the commands at bad take over 250 ms."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_error_replies_total{cluster="bad",instance="bad",code="UNKNOWN"}', values: '0+11x80'}
      - {series: 'paxosstore_error_replies_total{cluster="good",instance="good",code="UNKNOWN"}', values: '0+9x80'}
      - {series: 'paxosstore_error_replies_total{cluster="bad",instance="bad",code="ERR"}', values: '0+0x80'}
      - {series: 'paxosstore_error_replies_total{cluster="good",instance="good",code="ERR"}', values: '0+500x80'}
      - {series: 'paxosstore_commands_total{cluster="bad",instance="bad"}', values: '0+1000x80'}
      - {series: 'paxosstore_commands_total{cluster="good",instance="good"}', values: '0+1000x80'}
    alert_rule_test:
      - {alertname: PaxosStoreCommandsFailing, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosStoreCommandsFailing
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: critical, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad fails to serve more than 1% of its commands."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_clients{cluster="bad",instance="bad"}', values: '91+0x80'}
      - {series: 'paxosstore_clients{cluster="good",instance="good"}', values: '90+0x80'}
      - {series: 'paxosstore_max_clients{cluster="bad",instance="bad"}', values: '100+0x80'}
      - {series: 'paxosstore_max_clients{cluster="good",instance="good"}', values: '100+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreTooManyClients, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosStoreTooManyClients
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad uses more than 90% of its client connections."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_failed_logins_total{cluster="bad",instance="bad"}', values: '0+7x80'}
      - {series: 'paxosstore_failed_logins_total{cluster="good",instance="good"}', values: '0+5x80'}
    alert_rule_test:
      - {alertname: PaxosStoreFailedLogins, eval_time: 9m, exp_alerts: []}
      - alertname: PaxosStoreFailedLogins
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad refuses more than six logins a minute."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_clocks_agree{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_clocks_agree{cluster="good",instance="good"}', values: '1+0x80'}
      - {series: 'paxosstore_spare_replicas{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_spare_replicas{cluster="good",instance="good"}', values: '0+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreClocksDisagree, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosStoreClocksDisagree
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad cannot determine the time, so it expires no keys."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_tls_certificate_expiry_timestamp_seconds{cluster="bad",instance="bad"}', values: '1123200+0x80'}
      - {series: 'paxosstore_tls_certificate_expiry_timestamp_seconds{cluster="good",instance="good"}', values: '1296000+0x80'}
      - {series: 'paxosstore_tls_ca_expiry_timestamp_seconds{cluster="bad",instance="bad"}', values: '5270400+0x80'}
      - {series: 'paxosstore_tls_ca_expiry_timestamp_seconds{cluster="good",instance="good"}', values: '5270400+0x80'}
    alert_rule_test:
      - alertname: PaxosStoreCertificateExpiring
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "The certificate of bad or of its authority expires soon."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_tls_ca_expiry_timestamp_seconds{cluster="bad",instance="bad"}', values: '5097600+0x80'}
      - {series: 'paxosstore_tls_ca_expiry_timestamp_seconds{cluster="good",instance="good"}', values: '5270400+0x80'}
    alert_rule_test:
      - alertname: PaxosStoreCertificateExpiring
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "The certificate of bad or of its authority expires soon."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_tls_last_reload_successful{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_tls_last_reload_successful{cluster="good",instance="good"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreCertificateReloadFailed, eval_time: 4m, exp_alerts: []}
      - alertname: PaxosStoreCertificateReloadFailed
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "bad could not reload its certificates."}
  - interval: 1m
    input_series:
      - {series: 'paxosstore_single_objects_agreed{cluster="bad",instance="bad"}', values: '0+0x80'}
      - {series: 'paxosstore_single_objects_agreed{cluster="good",instance="good"}', values: '1+0x80'}
    alert_rule_test:
      - {alertname: PaxosStoreSingleObjectsPending, eval_time: 14m, exp_alerts: []}
      - alertname: PaxosStoreSingleObjectsPending
        eval_time: 80m
        exp_alerts:
          - exp_labels: {severity: warning, cluster: bad, instance: bad}
            exp_annotations: {summary: "The setting single_objects of bad is not in effect."}
