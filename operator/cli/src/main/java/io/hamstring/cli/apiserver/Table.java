package io.hamstring.cli.apiserver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hamstring.cli.apiserver.ResourceType.Column;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Converts objects to the table that {@code kubectl get} requests. */
final class Table {

  private static final Column NAME = new Column("Name", "string", ".metadata.name", 0);
  private static final Column AGE = new Column("Age", "date", ".metadata.creationTimestamp", 0);

  /** A field, an index, or a condition such as {@code [?(@.type=="Ready")]}. */
  private static final Pattern STEP =
      Pattern.compile("\\.(\\w+)|\\[(\\d+)]|\\[\\?\\(@\\.(\\w+)==\"(\\w+)\"\\)]");

  private Table() {}

  static ObjectNode of(ResourceType type, List<ObjectNode> objects, String version) {
    var columns = new ArrayList<>(List.of(NAME));
    columns.addAll(type.columns());
    if (columns.stream().noneMatch(column -> column.name().equals(AGE.name()))) {
      columns.add(AGE);
    }
    var table = Json.object().put("kind", "Table").put("apiVersion", "meta.k8s.io/v1");
    table.putObject("metadata").put("resourceVersion", version);
    var definitions = table.putArray("columnDefinitions");
    for (var column : columns) {
      definitions
          .addObject()
          .put("name", column.name())
          .put("type", column.type().equals("date") ? "string" : column.type())
          .put("format", column.equals(NAME) ? "name" : "")
          .put("priority", column.priority());
    }
    var rows = table.putArray("rows");
    for (var object : objects) {
      var row = rows.addObject();
      var cells = row.putArray("cells");
      columns.forEach(column -> addCell(cells, column, find(object, column.jsonPath())));
      row.set("object", object);
    }
    return table;
  }

  private static void addCell(ArrayNode cells, Column column, JsonNode value) {
    if (column.type().equals("date") && !value.isMissingNode()) {
      cells.add(formatAge(Duration.between(Instant.parse(value.asText()), Instant.now())));
    } else if (value.isMissingNode()) {
      cells.add("");
    } else {
      cells.add(value);
    }
  }

  private static JsonNode find(JsonNode object, String jsonPath) {
    var node = object;
    var step = STEP.matcher(jsonPath);
    while (step.find()) {
      if (step.group(1) != null) {
        node = node.path(step.group(1));
      } else if (step.group(2) != null) {
        node = node.path(Integer.parseInt(step.group(2)));
      } else {
        var key = step.group(3);
        var value = step.group(4);
        node =
            node.valueStream()
                .filter(item -> item.path(key).asText().equals(value))
                .findFirst()
                .orElse(MissingNode.getInstance());
      }
    }
    return node;
  }

  private static String formatAge(Duration age) {
    if (age.toMinutes() < 2) {
      return age.toSeconds() + "s";
    }
    return age.toHours() < 2 ? age.toMinutes() + "m" : age.toHours() + "h";
  }
}
