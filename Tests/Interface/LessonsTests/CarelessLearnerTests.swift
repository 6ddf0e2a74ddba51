import EngineAPI
import Shell
import TestKit
import Testing

@testable import Lessons

/// Types mistakes into the course's player. A short run takes a sample of them.
@Suite struct CarelessLearnerTests {
  struct Position: CustomTestStringConvertible {
    var lesson: Lesson
    var variant: Int
    var step: Int
    var part: Int
    var wrong: Exercise.Answer?

    var testDescription: String {
      "\(lesson.name), variant \(variant), step \(step), line \(wrong?.line ?? 0)"
    }
  }

  private static let positions = TutorialTests.course.lessons.filter { !$0.isLab }.flatMap { all in
    (1...all.variantCount).flatMap { variant in
      all.variant(variant).steps.enumerated().flatMap { number, step in
        step.parts.enumerated().flatMap { index, part in
          let answers: [Exercise.Answer?] =
            part.exercise?.wrongAnswers ?? (part.transcript == nil ? [] : [nil])
          return answers.map {
            Position(lesson: all, variant: variant, step: number, part: index, wrong: $0)
          }
        }
      }
    }
  }

  private let output = TextBuffer()

  private func start(at position: Position) throws -> LessonPlayer {
    let player = try LessonPlayer(
      position.lesson, with: LessonFixture().configuration,
      on: Page(output, width: 80, rowsMax: nil),
      progress: .init(step: position.step, variant: position.variant))
    while player.partIndex <= position.part {
      if case .exercise = player.stop { try player.receive("skip") } else { try player.receive("") }
    }
    _ = output.take()
    return player
  }

  @Test(arguments: Effort.sample(positions.filter { $0.wrong != nil }, oneIn: 250))
  func `a wrong answer gets feedback, and then the solution passes`(position: Position) throws {
    let player = try start(at: position)
    let exercise = try #require(player.step.parts[position.part].exercise)
    for input in position.wrong?.inputs ?? [] {
      try player.receive(input.lines.joined(separator: "\n"))
    }
    let shown = output.text + player.footer.joined()
    #expect(shown.contains("Not yet.") && !shown.contains("[x]"), "\(shown)")
    for input in exercise.solution.inputs where !player.progress.passed.contains(exercise.number) {
      try player.receive(input.lines.joined(separator: "\n"))
    }
    #expect(player.progress.passed.contains(exercise.number), "\(output.text)")
  }

  @Test(arguments: Effort.sample(positions.filter { $0.wrong == nil }, oneIn: 400))
  func `a stray write does not change an example`(position: Position) throws {
    try start(at: position).receive("")
    let expected = output.take()
    let player = try start(at: position)
    for line in ["\\reset", "kv SET stray 1", "\\advance 1h"] { try player.receive(line) }
    _ = output.take()
    try player.receive("")
    #expect(output.text.hasPrefix("Your changes are undone") && output.text.hasSuffix(expected))
  }
}
