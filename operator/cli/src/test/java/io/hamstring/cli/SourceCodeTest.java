package io.hamstring.cli;

import io.hamstring.architecture.SourceCodeRules;

/** This module's source text keeps the rules of the house. */
class SourceCodeTest implements SourceCodeRules {}
