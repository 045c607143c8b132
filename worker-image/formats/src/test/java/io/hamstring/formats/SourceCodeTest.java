package io.hamstring.formats;

import io.hamstring.architecture.SourceCodeRules;

class SourceCodeTest implements SourceCodeRules {}
