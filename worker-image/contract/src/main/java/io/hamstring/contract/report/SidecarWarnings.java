package io.hamstring.contract.report;

/** Prefixes of worker log messages that the local run repeats beside its verdict. */
public final class SidecarWarnings {

  public static final String OMITTED_KEY = "the sidecar omitted both key and keyBase64";
  public static final String OMITTED_VALUE = "the sidecar omitted both value and valueBase64";

  private SidecarWarnings() {}
}
