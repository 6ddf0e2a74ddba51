import EngineAPI
import Rendering

/// A course with a learner's progress, as lists for the terminal and as a report for a teacher.
struct CourseOverview {
  let course: Course
  let progress: LearnerProgress

  private func entry(_ index: Int) -> LearnerProgress.Entry {
    progress[course.lessons[index], in: course]
  }

  private func isDone(_ index: Int) -> Bool { entry(index).isDone(course.lessons[index]) }

  /// The first unfinished lesson among `indexes`.
  func next(among indexes: [Int]) -> Int? { indexes.first { !isDone($0) } }

  // MARK: - Lists

  /// One line for each part.
  func partLines(width: Int, next: Int?) -> [String] {
    let titleWidth = course.parts.map { TextWidth.columns(of: $0.title) }.max() ?? 0
    return course.parts.enumerated().map { number, part in
      let upcoming = part.lessons.first { $0 == next } ?? self.next(among: part.lessons)
      let mark = upcoming == nil ? "x" : upcoming == next ? ">" : " "
      let done = "\(part.lessons.count(where: isDone))/\(part.lessons.count)"
      let cells = [
        "\(mark) \(Self.number(number + 1))", TextWidth.padded(part.title, toColumns: titleWidth),
        TextWidth.padded(done, toColumns: 5, alignsRight: true) + " done",
        upcoming.map { "next: \(course.lessons[$0].name)" } ?? "",
      ]
      return Self.line(cells, width: width)
    }
  }

  /// One line for each lesson. In a narrow window, the title takes priority over the name.
  func lessonLines(_ indexes: [Int], next: Int?, width: Int, showsNames: Bool) -> [String] {
    let nameWidth = indexes.map { TextWidth.columns(of: course.lessons[$0].name) }.max() ?? 0
    let digitCount = max(2, "\((indexes.max() ?? 0) + 1)".count)
    return indexes.map { index in
      let (lesson, step) = (course.lessons[index], entry(index).step)
      let mark = isDone(index) ? "x" : index == next ? ">" : " "
      let position = isDone(index) || step == 0 ? "   " : "\(step)/\(lesson.steps.count - 1)"
      let name = showsNames ? [TextWidth.padded(lesson.name, toColumns: nameWidth)] : []
      let time = lesson.minutes == 0 ? "      " : "\(Self.number(lesson.minutes)) min"
      return Self.line(
        ["\(mark) \(Self.number(index + 1, digitCount: digitCount))"] + name
          + [position, time, lesson.title], width: width)
    }
  }

  private static func number(_ value: Int, digitCount: Int = 2) -> String {
    TextWidth.padded("\(value)", toColumns: digitCount, alignsRight: true)
  }

  private static func line(_ cells: [String], width: Int) -> String {
    let text = TerminalText.escaped(cells.joined(separator: "  "), keepsColors: false)
    return TextWidth.fitting(text.trimmedRight, columns: width)
  }

  // MARK: - Reports

  private struct Row {
    let lesson: Lesson
    let status: String
    let stepsDone: Int
    let passed: Int
    let passedAfterSolution: Int
  }

  private var rows: [Row] {
    course.lessons.indices.map { index in
      let (lesson, entry) = (course.lessons[index], entry(index))
      let passed = entry.passed.intersection(lesson.exercises.map(\.number))
      return Row(
        lesson: lesson,
        status: isDone(index) ? "completed" : entry == .init() ? "not started" : "started",
        stepsDone: lesson.steps.indices.dropFirst().count(where: entry.doneSteps.contains),
        passed: passed.count, passedAfterSolution: passed.intersection(entry.revealed).count)
    }
  }

  var jsonReport: String {
    let lessons = rows.map { row in
      JSON.object([
        .init("lesson", .string(row.lesson.name)), .init("title", .string(row.lesson.title)),
        .init("part", .string(row.lesson.part)), .init("status", .string(row.status)),
        .init("steps", .int(row.lesson.steps.count - 1)), .init("stepsDone", .int(row.stepsDone)),
        .init("exercises", .int(row.lesson.exercises.count)),
        .init("exercisesPassed", .int(row.passed)),
        .init("passedAfterSolution", .int(row.passedAfterSolution)),
      ])
    }
    return JSON.object([.init("lessons", .array(lessons))]).serialized() + "\n"
  }

  var markdownReport: String {
    func escaped(_ text: String) -> String {
      TerminalText.escaped(text, keepsColors: false)
        .map { "\\|*_`[]<>&".contains($0) ? "\\\($0)" : "\($0)" }.joined()
    }
    let completed = course.lessons.indices.count(where: isDone)
    let head = [
      "# Course progress", "",
      "\(completed) of \(counted(course.lessons.count, "lesson")) completed.",
      "", "| Lesson | Title | Status | Steps done | Exercises passed | Passed after the solution |",
      "| --- | --- | --- | --- | --- | --- |",
    ]
    let body = rows.map { row in
      let cells = [
        escaped(row.lesson.name), escaped(row.lesson.title), row.status,
        "\(row.stepsDone)/\(row.lesson.steps.count - 1)",
        "\(row.passed)/\(row.lesson.exercises.count)", "\(row.passedAfterSolution)",
      ]
      return "| \(cells.joined(separator: " | ")) |"
    }
    return (head + body).joined(separator: "\n") + "\n"
  }
}
