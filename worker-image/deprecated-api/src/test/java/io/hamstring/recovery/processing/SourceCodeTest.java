package io.hamstring.recovery.processing;

import io.hamstring.architecture.SourceCodeRules;

/** Applies the source code rules to this module. */
class SourceCodeTest implements SourceCodeRules {}
