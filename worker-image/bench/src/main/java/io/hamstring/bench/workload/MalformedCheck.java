package io.hamstring.bench.workload;

import io.hamstring.bench.workload.Input.Position;

/**
 * Checks that exactly the malformed records are dead letters, and that all others are transformed.
 */
public record MalformedCheck(TransformCheck all) implements OutputCheck {

  @Override
  public void accept(byte[] key, byte[] value) {
    all.accept(key, value);
    if (Position.in(Work.transform(value)).isMalformed()) {
      throw new IllegalStateException("a malformed record has an output");
    }
  }

  @Override
  public void acceptDeadLetter(byte[] key, byte[] value) {
    if (!Position.in(value).isMalformed()) {
      throw new IllegalStateException("a good record is a dead letter");
    }
    all.accept(key, Work.transform(value));
  }

  @Override
  public void requireComplete(int[] offsets, boolean allowsLaterOutputs) {
    all.requireComplete(offsets, allowsLaterOutputs);
  }
}
