# Prints a line for each test in Surefire's XML reports: its result, a colon, and its name.
# The end of a failure's message follows on an indented line.

function attribute(name) {
  if (!match($0, " " name "=\"[^\"]*\"")) return ""
  return substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4)
}

function finish() {
  if (test != "") print result ": " test
  if (message != "") print "    " substr(message, length(message) > 800 ? length(message) - 799 : 1)
  test = message = ""
}

# If an assumption fails before the first test of a class, Surefire counts no skip and writes a report without tests.
/^<testsuite / { suite = attribute("name"); tests_of[suite] += 0 }
/^ *<testcase / { tests_of[suite]++ }

/^ *<testcase / { finish(); test = attribute("classname") "." attribute("name"); result = "passed" }
/^ *<(failure|error)[ >\/]/ { result = "failed"; message = attribute("message"); gsub(/&#10;&#9;at [^&]*/, "", message); gsub(/&#10;/, " | ", message) }
/^ *<skipped[ >\/]/ { result = /only root can/ ? "skipped without root" : "skipped" }

END {
  finish()
  for (suite in tests_of) if (!tests_of[suite]) print "skipped: " suite ", the whole class"
}
