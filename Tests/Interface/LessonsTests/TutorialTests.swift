import EngineAPI
import Shell
import TestKit
import Testing

@testable import Lessons

/// Plays every lesson. A long run, like `loupe test Tutorials`, tries all variants and answers.
@Suite struct TutorialTests {
  static let course = Course(in: "\(LessonFixture.root)/Tutorials", from: LessonFixture())

  @Test func `lessons build on each other`() {
    #expect(Self.course.problems == [])
    let paths = Self.course.lessons.map(\.path)
    #expect(paths == paths.sorted() && paths.count >= 80)
    #expect(Self.course.lessons.flatMap(\.exercises).count >= 250)
  }

  @Test func `each of eight incidents has several variants`() {
    let incidents = Self.course.lessons.filter { $0.part == "Incidents" }
    #expect(incidents.count == 8 && incidents.allSatisfy { $0.variantCount >= 3 })
  }

  @Test(arguments: course.lessons.map(\.path))
  func `every lesson passes its test`(path: String) {
    let (output, errors) = (TextBuffer(), TextBuffer())
    var options = LessonRunner.Options()
    options.isStrict = true
    options.isBrief = !Effort.isLong
    let status = LessonRunner(with: LessonFixture().configuration, output: output, errors: errors)
      .test([path], options)
    #expect(status == .ok, "\(output.text)\(errors.text)")
  }
}
