package io.hamstring.clickhouse;

import io.hamstring.architecture.SourceCodeRules;

class SourceCodeTest implements SourceCodeRules {}
