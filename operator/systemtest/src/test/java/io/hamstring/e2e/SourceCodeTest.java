package io.hamstring.e2e;

import io.hamstring.architecture.SourceCodeRules;

/** This module's source text keeps the rules of the house. */
class SourceCodeTest implements SourceCodeRules {}
