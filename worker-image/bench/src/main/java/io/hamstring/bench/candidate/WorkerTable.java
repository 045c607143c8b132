package io.hamstring.bench.candidate;

import io.hamstring.bench.candidate.Candidate.CopyTask;
import io.hamstring.bench.support.StageSettings;
import io.hamstring.bench.support.WorkerJvm;
import io.hamstring.bench.support.WorkerProcess;
import io.hamstring.bench.workload.Merchants;
import io.hamstring.contract.names.WorkerPodConstants;
import io.hamstring.contract.settings.Feeder;
import io.hamstring.contract.settings.LookupTableSettings;
import io.hamstring.contract.settings.WorkerSettings.Audit;
import io.hamstring.contract.settings.WorkerSettings.Stage;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;

/** The lookup table of a worker process, with the feeders that the operator would list for it. */
public record WorkerTable(Merchants merchants, List<Feeder> feeders) {

  /** The environment variable from which a stage reads the number of merchants. */
  static final String ROWS = "BENCH_ROWS";

  String rows() {
    return String.valueOf(merchants.rows());
  }

  WorkerProcess startWorker(WorkerJvm jvm, CopyTask task, Stage stage) throws IOException {
    Files.writeString(task.folder().resolve(Feeder.ENTRY), Feeder.format(feeders));
    var tables = List.of(new LookupTableSettings(LookupCandidates.TABLE, merchants.topic()));
    return WorkerProcess.start(
        jvm,
        task.folder().resolve("worker"),
        StageSettings.of(task.bootstrapServers(), stage.withLookupTables(tables), Audit.OFF),
        Map.of(WorkerPodConstants.ROLLOUT_DIR, task.folder().toString(), ROWS, rows()));
  }
}
