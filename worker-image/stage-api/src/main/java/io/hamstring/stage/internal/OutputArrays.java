package io.hamstring.stage.internal;

import io.hamstring.stage.InputRecord;
import io.hamstring.stage.RecordHeader;
import java.util.ArrayList;
import java.util.List;

/**
 * Copies the arrays that a stage passes for an output, because the output is written later and the
 * stage may reuse them. The arrays of the input record never change, and are not copied.
 */
public final class OutputArrays {

  private OutputArrays() {}

  public static byte[] copy(byte[] bytes, InputRecord source) {
    return bytes == null || bytes == source.value() || bytes == source.key()
        ? bytes
        : bytes.clone();
  }

  public static List<RecordHeader> copy(List<RecordHeader> headers, InputRecord source) {
    if (headers.isEmpty()) {
      return List.of();
    }
    var copies = new ArrayList<RecordHeader>(headers.size());
    for (var header : headers) {
      boolean isOfInput = header.value() == source.header(header.name());
      copies.add(
          isOfInput ? header : new RecordHeader(header.name(), copy(header.value(), source)));
    }
    return copies;
  }
}
