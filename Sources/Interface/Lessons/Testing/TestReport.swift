import DataFormats

/// Lesson test results in JUnit XML, with one suite per lesson and one test case per step.
struct TestReport {
  private var suites = ""

  mutating func add(_ test: LessonTest) {
    let cases = test.lesson.steps.enumerated().map { number, step in
      let failures = test.mismatches.filter { $0.step == number }.map { mismatch in
        let text = "\(test.lesson.path):\(mismatch.line)\n" + mismatch.diff.joined(separator: "\n")
        return
          "<failure message=\"\(XMLEntities.escaped(mismatch.message))\">"
          + "\(XMLEntities.escaped(text))</failure>"
      }
      let name = XMLEntities.escaped(step.title)
      return "<testcase classname=\"\(XMLEntities.escaped(test.lesson.name))\" name=\"\(name)\">"
        + failures.joined() + "</testcase>"
    }
    let failedCount = Set(test.mismatches.map(\.step)).count
    suites +=
      "<testsuite name=\"\(XMLEntities.escaped(test.lesson.name))\" tests=\"\(cases.count)\" "
      + "failures=\"\(failedCount)\">\n" + cases.joined(separator: "\n") + "\n</testsuite>\n"
  }

  var text: String {
    "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites>\n\(suites)</testsuites>\n"
  }
}
