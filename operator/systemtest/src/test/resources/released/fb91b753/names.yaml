# Names that commit fb91b753 added. Never remove one. If their code moves, change the pattern after "in".
alerts: []
scripts: []
definitions:
  reasons of conditions and Events:
    in: "operator/src/main/**.{java,xml}"
    names: [ClusterReplaced, DatabaseAhead, LogTruncated, OffsetsFromAnotherCluster, OffsetsWentBack, PodsNotWatched, VersionWithoutOutput]
