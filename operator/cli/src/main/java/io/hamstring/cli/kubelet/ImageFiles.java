package io.hamstring.cli.kubelet;

import io.fabric8.kubernetes.api.model.Container;
import io.hamstring.cli.kubelet.PodEnvironment.MissingConfigException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps paths in a container's image to local copies. Volume mounts take precedence over the image.
 *
 * @param folder the local equivalent of the image's {@code /app}; null if there are no copies
 */
record ImageFiles(Path folder, PodFolder pod, Container container) {

  private static final Path APP = Path.of("/app");
  private static final Pattern BELOW_APP = Pattern.compile("(?<=^|[=:,])/app(/[^:,]*)?(?=$|[:,])");

  /** An absolute or relative path with a file extension. */
  private static final Pattern FILE = Pattern.compile("(/.+|[\\w./-]+)\\.\\w+");

  private static final Set<String> NOT_SEARCHED = Set.of("node_modules", ".venv", ".git");
  private static final int MAX_DEPTH = 3;

  /**
   * Replaces container paths in the text with local paths. This applies to volume mounts, and to
   * the files below {@code /app} that have a local copy.
   */
  String toLocalPaths(String text) {
    return BELOW_APP
        .matcher(pod.toLocalPaths(text, container))
        .replaceAll(
            match ->
                Matcher.quoteReplacement(
                    exactCopy(inImage(match.group())).map(Path::toString).orElse(match.group())));
  }

  /**
   * The container's local working directory: {@code workingDir} if it is mounted or has a local
   * copy, otherwise an empty directory of the pod.
   */
  Path workingFolder() throws IOException {
    if (container.getWorkingDir() == null) {
      return pod.workingFolder(container);
    }
    var path = inImage(".");
    return isMounted(path)
        ? Files.createDirectories(Path.of(pod.toLocalPaths(path.toString(), container)))
        : exactCopy(path).orElse(pod.workingFolder(container));
  }

  /** The command, followed by its arguments. */
  List<String> words() {
    return Stream.concat(container.getCommand().stream(), container.getArgs().stream()).toList();
  }

  /**
   * The number of leading {@link #words} that can be the path of a script. Any element of the
   * container's {@code command} can be a script. So can the first argument, if the command is a
   * single word such as {@code python}.
   */
  int scriptWords() {
    return container.getCommand().size() == 1 ? 2 : container.getCommand().size();
  }

  /**
   * Maps an element of the container's command line, which may be the path of a script, to its
   * local equivalent.
   *
   * @param sidecars the sidecars of all stages, used to prevent a stage from running another
   *     stage's script
   * @throws MissingConfigException if {@code command} contains the absolute path of a file in the
   *     image that has no local copy, or if it is ambiguous which local file is the copy
   */
  String script(String word, Supplier<List<Container>> sidecars) {
    var copies = copiesOf(word);
    if (copies.isEmpty()) {
      if (word.startsWith("/") && isOfImage(word) && container.getCommand().contains(word)) {
        throw new MissingConfigException(
            ("the command requires the file %s from the image; copy the file next to the pipeline"
                    + " file, or correct the name. No file with that name was found under %s")
                .formatted(word, folder));
      }
      return toLocalPaths(word);
    }
    if (copies.size() > 1) {
      throw ambiguousScript(
          "%s matches both %s and %s".formatted(word, copies.getFirst(), copies.get(1)));
    }
    if (exactCopy(inImage(word)).isEmpty()) {
      sidecars
          .get()
          .forEach(
              other ->
                  new ImageFiles(folder, pod, other)
                      .requireNoOtherPath(inImage(word), copies.getFirst()));
    }
    return copies.getFirst().toString();
  }

  private void requireNoOtherPath(Path path, Path copy) {
    for (var word : words()) {
      if (copiesOf(word).equals(List.of(copy)) && !inImage(word).equals(path)) {
        throw ambiguousScript("%s and %s both map to %s".formatted(path, inImage(word), copy));
      }
    }
  }

  private MissingConfigException ambiguousScript(String problem) {
    return new MissingConfigException(
        "%s; make each script's path under /app in the command match its path under %s"
            .formatted(problem, folder));
  }

  private List<Path> copiesOf(String word) {
    if (folder == null || !isOfImage(word)) {
      return List.of();
    }
    return exactCopy(inImage(word)).map(List::of).orElseGet(() -> search(inImage(word)));
  }

  /**
   * Whether the word is the path of a file in the image. A file that exists on this machine, such
   * as /usr/bin/python3.11, needs no copy.
   */
  private boolean isOfImage(String word) {
    return FILE.matcher(word).matches()
        && !isMounted(inImage(word))
        && !(word.startsWith("/") && Files.exists(Path.of(word)));
  }

  private boolean isMounted(Path path) {
    return container.getVolumeMounts().stream()
        .anyMatch(mount -> path.startsWith(mount.getMountPath()));
  }

  private Path inImage(String path) {
    return APP.resolve(Objects.requireNonNullElse(container.getWorkingDir(), ""))
        .resolve(path)
        .normalize();
  }

  private Optional<Path> exactCopy(Path path) {
    return folder == null || !path.startsWith(APP)
        ? Optional.empty()
        : Optional.of(folder.resolve(APP.relativize(path))).filter(Files::exists);
  }

  /** The local files that share the longest path suffix with this path. */
  private List<Path> search(Path path) {
    var files = filesIn(folder.toFile(), MAX_DEPTH).sorted().toList();
    for (int first = 0; first < path.getNameCount(); first++) {
      var end = path.subpath(first, path.getNameCount());
      var matches = files.stream().filter(file -> folder.relativize(file).endsWith(end)).toList();
      if (!matches.isEmpty()) {
        return matches;
      }
    }
    return List.of();
  }

  private static Stream<Path> filesIn(File parent, int depth) {
    return Stream.ofNullable(depth == 0 ? null : parent.listFiles(ImageFiles::isSearched))
        .flatMap(Stream::of)
        .flatMap(
            file ->
                Files.isDirectory(file.toPath(), LinkOption.NOFOLLOW_LINKS)
                    ? filesIn(file, depth - 1)
                    : Stream.of(file.toPath()));
  }

  /**
   * Skips dependency and Git directories. A Python virtual environment can have any name, so it is
   * recognized by its {@code pyvenv.cfg}.
   */
  private static boolean isSearched(File file) {
    return !NOT_SEARCHED.contains(file.getName()) && !new File(file, "pyvenv.cfg").exists();
  }
}
