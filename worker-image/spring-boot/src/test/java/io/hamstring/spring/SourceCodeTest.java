package io.hamstring.spring;

import io.hamstring.architecture.SourceCodeRules;

class SourceCodeTest implements SourceCodeRules {}
