package io.hamstring.cli.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PatchTest {

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: 1}                                     | {a: null, b: 2}                    | {b: 2}
          {a: {b: 1}}                                | {a: {c: 2}}                        | {a: {b: 1, c: 2}}
          {env: [{name: A, value: 1}]}               | {env: [{name: B}]}                 | {env: [{name: A, value: 1}, {name: B}]}
          {env: [{name: A, value: 1}]}               | {env: [{name: A, value: 2}]}       | {env: [{name: A, value: 2}]}
          {env: [{name: A}, {name: B}]}              | {env: [{name: A, $patch: delete}]} | {env: [{name: B}]}
          {args: [a]}                                | {args: [b]}                        | {args: [b]}
          {env: [{name: A}]}                         | {$setElementOrder/env: [{name: A}]} | {env: [{name: A}]}
          """)
  void strategicMergePatchMergesListsByKey(String live, String patch, String expected) {
    assertThat(Patch.merge(object(live), object(patch), true)).isEqualTo(object(expected));
  }

  @ParameterizedTest(name = "{0} without {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {a: 1, b: 2}       | {f:a: {}}             | {b: 2}
          {a: {b: 1}}        | {f:a: {f:b: {}}}      | {}
          {a: {b: 1, c: 2}}  | {f:a: {f:b: {}}}      | {a: {c: 2}}
          """)
  void removedFieldsLeaveNoEmptyObjects(String object, String fields, String expected) {
    var rest = object(object);

    ManagedFields.removeFrom(rest, object(fields));

    assertThat(rest).isEqualTo(object(expected));
  }

  private static ObjectNode object(String yaml) {
    return Json.readObject(("--- " + yaml).getBytes(StandardCharsets.UTF_8));
  }
}
