package io.hamstring.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hamstring.bench.candidate.Candidate;
import io.hamstring.bench.candidate.Candidate.CopyTask;
import io.hamstring.bench.candidate.Candidate.RunningTask;
import io.hamstring.bench.candidate.ClientSettings;
import io.hamstring.bench.support.WorkerJvm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.LoggerFactory;

/**
 * Runs candidates in a separate JVM, so that each build has its own flags and compiled code. The
 * JVM stays warm between runs, and exits when its standard input is closed.
 */
final class CandidateJvm implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  // The request line that asks the child JVM for {@link RunningTask#isBalanced}. The other requests
  // are {@link #STOP} and a {@link Start} as JSON.
  private static final String IS_BALANCED = "is-balanced";
  private static final String STOP = "stop";

  private final Process process;
  private final BufferedReader answers;
  private final PrintWriter requests;

  private record Start(
      Workload workload, String candidate, ClientSettings clients, CopyTask task) {}

  CandidateJvm(WorkerJvm jvm) throws IOException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(jvm.options());
    command.add("-Dlogback.configurationFile=logback-bench.xml");
    command.addAll(List.of("-cp", jvm.classPath(), CandidateJvm.class.getName()));
    process = new ProcessBuilder(command).redirectError(Redirect.INHERIT).start();
    answers = process.inputReader();
    requests = new PrintWriter(process.outputWriter(), true);
  }

  /** A candidate with a new name that runs {@code original} in the separate JVM. */
  Candidate candidate(String name, Candidate original, Workload workload, ClientSettings clients) {
    return new Candidate() {
      @Override
      public String name() {
        return name;
      }

      @Override
      public RunningTask start(CopyTask task) throws IOException {
        ask(JSON.writeValueAsString(new Start(workload, original.name(), clients, task)));
        return new RemoteTask();
      }

      @Override
      public boolean commitsLaterOutputs() {
        return original.commitsLaterOutputs();
      }

      @Override
      public boolean runsInThisJvm() {
        return false;
      }
    };
  }

  private final class RemoteTask implements RunningTask {

    @Override
    public boolean isBalanced() {
      return ask(IS_BALANCED);
    }

    @Override
    public void close() {
      ask(STOP);
    }
  }

  private boolean ask(String request) {
    requests.println(request);
    try {
      var answer = answers.readLine();
      if (answer == null) {
        throw new IllegalStateException("its JVM has exited; see above");
      }
      return Boolean.parseBoolean(answer);
    } catch (IOException broken) {
      throw new IllegalStateException("its JVM does not respond", broken);
    }
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }

  public static void main(String[] arguments) {
    try {
      serve(new BufferedReader(new InputStreamReader(System.in)));
    } catch (IOException | RuntimeException | LinkageError failure) {
      LoggerFactory.getLogger(CandidateJvm.class).error("the candidate failed", failure);
    }
    // Exit explicitly, because a failed candidate can leave threads running.
    System.exit(1);
  }

  private static void serve(BufferedReader requests) throws IOException {
    RunningTask running = () -> {};
    for (var request = requests.readLine(); request != null; request = requests.readLine()) {
      boolean answer = true;
      switch (request) {
        case IS_BALANCED -> answer = running.isBalanced();
        case STOP -> running.close();
        default -> running = start(JSON.readValue(request, Start.class));
      }
      System.out.println(answer);
    }
  }

  private static RunningTask start(Start request) throws IOException {
    var candidates = Candidates.of(request.workload, request.clients);
    // Run the garbage collector now, so that this run does not pay for the previous run's garbage.
    System.gc();
    return candidates.select(List.of(request.candidate)).getFirst().start(request.task);
  }
}
