package io.hamstring.operator.convert;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * A converted HAMSTRING configuration, and what a person should know about it, one line each.
 *
 * @param resource the HamstringPipeline
 * @param decisions changes that somebody may want to decide differently: what, why, what to do
 * @param details all other settings that were not converted as they are
 */
public record ConversionResult(ObjectNode resource, List<String> decisions, List<String> details) {

  ConversionResult() {
    this(JsonNodeFactory.instance.objectNode(), new ArrayList<>(), new ArrayList<>());
  }

  void decision(String text) {
    decisions.add(text);
  }

  void detail(String text) {
    details.add(text);
  }
}
