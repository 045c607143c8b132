# Names that commit 755dffd0 added. Never remove one. If their code moves, change the pattern after "in".
alerts: [HamstringStalled, HamstringStatusWritesFail]
scripts: [samples/cluster-test.sh, samples/drill.sh, samples/run-local.sh]
definitions:
  condition types and reasons:
    in: "operator/src/main/**.{java,xml}"
    names: [ChangelogSettingsRefused, DatabaseBehind, DatabaseBusy, DatabaseMisconfigured, DatabaseNotAuthorized,
      DatabaseReadOnly, DatabaseUnreachable, DeliveriesLost, InputNeverWritten, InputTopicCreated, RecordsTooLate,
      SharedWithAnotherPipeline, StateMismatch, StatePartitionsAdded, UnknownWorker, UnsafeChangelogSettings]
  annotations:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring.io/drop-records-used, hamstring.io/fallback-hash, hamstring.io/new-group, hamstring.io/remove-members,
      hamstring.io/trust-version]
  metrics of the operator:
    in: "operator/src/main/**.{java,xml}"
    names: [hamstring_operator_unexpected_errors, hamstring_pipeline_status_write_failing]
  options of run-local.sh:
    in: "**/RunOptions.java"
    names: [--confirm-group, --kafka, --postgres]
  options of new:
    in: "**/NewCommand.java"
    names: [--language, --name]
  options of status:
    in: "**/ClusterOptions.java"
    names: [--context, --kubeconfig, --namespace]
  options of the benchmark:
    in: "**/BenchmarkMain.java"
    names: [--baseline]
