import Core

/// What came of testing lessons, for programs that read JUnit's XML: a suite a lesson, a case a
/// step.
struct TestReport {
  private var suites = ""

  mutating func add(_ test: LessonTest) {
    let cases = test.lesson.steps.enumerated().map { number, step in
      let failures = test.mismatches.filter { $0.step == number }.map { mismatch in
        let text = "\(test.lesson.path):\(mismatch.line)\n" + mismatch.diff.joined(separator: "\n")
        return
          "<failure message=\"\(Self.escaped(mismatch.message))\">\(Self.escaped(text))</failure>"
      }
      let name = Self.escaped(step.title)
      return "<testcase classname=\"\(Self.escaped(test.lesson.name))\" name=\"\(name)\">"
        + failures.joined() + "</testcase>"
    }
    let failedCount = Set(test.mismatches.map(\.step)).count
    suites +=
      "<testsuite name=\"\(Self.escaped(test.lesson.name))\" tests=\"\(cases.count)\" "
      + "failures=\"\(failedCount)\">\n" + cases.joined(separator: "\n") + "\n</testsuite>\n"
  }

  var text: String {
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n\(suites)</testsuites>\n"
  }

  /// Text as it may stand in an element or an attribute. Control characters have no place in XML.
  private static func escaped(_ text: String) -> String {
    var escaped = ""
    for scalar in text.unicodeScalars {
      switch scalar {
      case "&": escaped += "&amp;"
      case "<": escaped += "&lt;"
      case ">": escaped += "&gt;"
      case "\"": escaped += "&quot;"
      case "\n", "\t": escaped.unicodeScalars.append(scalar)
      case _ where scalar.value < 0x20 || scalar.value == 0xFFFE || scalar.value == 0xFFFF:
        escaped += "\u{FFFD}"
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }
}
