package io.hamstring.contract.report;

/**
 * The prefixes of the worker's log warnings about a sidecar's responses. A local run finds these
 * warnings in the log and prints them again with its result.
 */
public final class SidecarWarnings {

  public static final String OMITTED_KEY = "the sidecar omitted both key and keyBase64";
  public static final String OMITTED_VALUE = "the sidecar omitted both value and valueBase64";

  private SidecarWarnings() {}
}
