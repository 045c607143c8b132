package io.hamstring.operator.spec;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The entries of the {@code hamstring.io/new-group} annotation. An entry is a consumer group,
 * optionally followed by {@code @} and any token. It confirms one edit, so that a forgotten
 * annotation does not let later edits repeat results or drop state.
 *
 * @param used the entries that were present when an earlier edit was applied
 */
public record NewGroupEntries(List<String> entries, List<String> used) {

  public static NewGroupEntries of(PipelineAnnotations annotations, List<String> used) {
    var entries = annotations.entries(PipelineAnnotations.NEW_GROUP);
    return new NewGroupEntries(entries, entries.stream().filter(used::contains).toList());
  }

  /** Whether an entry that no edit has used names this group. */
  public boolean confirms(String group) {
    return entriesOf(group).anyMatch(entry -> !used.contains(entry));
  }

  /** The entries that name this group, used or not. */
  public Stream<String> entriesOf(String group) {
    return entries.stream().filter(entry -> names(entry, group));
  }

  /** The annotation that confirms these groups too, as {@code key=value}. */
  public String confirming(Collection<String> groups) {
    var kept = entries.stream().filter(entry -> groups.stream().noneMatch(g -> names(entry, g)));
    return Stream.concat(kept, groups.stream().map(this::unusedEntryFor))
        .distinct()
        .collect(Collectors.joining(",", PipelineAnnotations.NEW_GROUP + "=", ""));
  }

  private String unusedEntryFor(String group) {
    return entriesOf(group).findAny().isEmpty()
        ? group
        : IntStream.iterate(2, token -> token + 1)
            .mapToObj(token -> group + "@" + token)
            .filter(entry -> !used.contains(entry))
            .findFirst()
            .orElseThrow();
  }

  private static boolean names(String entry, String group) {
    return entry.equals(group) || entry.startsWith(group + "@");
  }
}
