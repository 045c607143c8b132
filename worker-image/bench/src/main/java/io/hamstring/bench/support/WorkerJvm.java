package io.hamstring.bench.support;

import io.hamstring.broker.WorkerLauncher;
import java.util.List;

/** The JVM options and the class path of a worker process. */
public record WorkerJvm(List<String> options, String classPath) {

  /** This build, with the options of the worker's image in a pod with the default memory limit. */
  public static final WorkerJvm DEFAULT_POD =
      new WorkerJvm(WorkerLauncher.DEFAULT_POD_OPTIONS, System.getProperty("java.class.path"));

  public WorkerJvm withOptions(List<String> others) {
    return new WorkerJvm(others, classPath);
  }

  public WorkerJvm withClassPath(String other) {
    return new WorkerJvm(options, other);
  }
}
