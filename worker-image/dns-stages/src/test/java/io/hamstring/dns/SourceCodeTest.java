package io.hamstring.dns;

import io.hamstring.architecture.SourceCodeRules;

class SourceCodeTest implements SourceCodeRules {}
