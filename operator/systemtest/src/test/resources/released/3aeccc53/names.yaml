# Names that commit 3aeccc53 added. Never remove one. If their code moves, change the pattern after "in".
alerts: []
scripts: []
definitions:
  condition types and reasons:
    in: "operator/src/main/**.{java,xml}"
    names: [PartitionsUnavailable, RecordsLeftOut, SlowRestore, UnprovenState, WorkersStarting]
  observations of the starter:
    in: "worker-image/spring-boot/src/main/**.java"
    names: [hamstring.process]
