package io.hamstring.support;

import io.hamstring.architecture.SourceCodeRules;

class SourceCodeTest implements SourceCodeRules {}
