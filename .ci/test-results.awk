# Prints a line for each test in Surefire's XML reports: its result, a colon, and its name.

function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
}

function finish() {
  if (test != "") print result ": " test
  test = ""
}

/^ *<testcase / { finish(); test = attribute("classname") "." attribute("name"); result = "passed" }
/^ *<(flakyFailure|flakyError)[ >\/]/ { result = "passed only when repeated" }
/^ *<(failure|error)[ >\/]/ { result = "failed" }
/^ *<skipped[ >\/]/ { result = "skipped" }
END { finish() }
