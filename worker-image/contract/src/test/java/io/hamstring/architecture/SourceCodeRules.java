package io.hamstring.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Rules that need the source code. A test class in each module implements this interface. */
public interface SourceCodeRules {

  /**
   * Class files do not show synchronized blocks. They are allowed where synchronized methods are.
   */
  @Test
  default void onlyRuntimePackagesUseSynchronized() {
    assertThat(SourceFiles.under("src/main/java").matching("\\bsynchronized\\b"))
        .allMatch(
            file ->
                file.matches(".*/(runtime|watch|polling)/.*|.*Main\\.java")
                    || CommonRules.EXEMPT_CLASSES.contains(
                        file.replace('/', '.').replaceFirst("\\.java$", "")));
  }

  @Test
  default void testsDoNotSleep() {
    assertThat(
            SourceFiles.under("src/test/java")
                .matching("\\bThread\\.sleep\\b|\\bTimeUnit\\.\\w+\\.sleep\\b"))
        .isEmpty();
  }

  @Test
  default void noTestIsDisabled() {
    assertThat(
            SourceFiles.under("src/test/java")
                .matching("@Disabled\\b|@EnabledIf\\w*|@DisabledOn\\w*"))
        .isEmpty();
  }

  @Test
  default void noMockingLibraryIsUsed() {
    assertThat(
            SourceFiles.under("src/test/java").matching("\\borg\\.mockito\\b|\\borg\\.easymock\\b"))
        .isEmpty();
  }

  @Test
  default void noStackTraceIsPrinted() {
    assertThat(SourceFiles.under("src/main/java").matching("\\.printStackTrace\\(")).isEmpty();
  }
}
