import EngineAPI

/// Reads a lesson's file line by line. It goes on after a mistake, so that all are told at once.
///
///     ---            front matter
///     # …            the introduction
///     ## …           a step
///     ```console     a dialogue
///     <!-- word …    setup, view, predict, check, wrong
///     - [ ] …        a goal
///     <details>      a hint, or the solution
///
/// Everything else is prose.
struct LessonParser {
  static let comments = ["setup", "view", "predict", "check", "wrong"]

  let lines: [String]
  private(set) var lesson: Lesson
  private var mistakes: [LessonMistakes.Mistake] = []
  /// Of the line that is read next, from 0.
  private var index = 0

  init(_ text: String, path: String) {
    lines = Self.lines(of: text).map(\.trimmedRight)
    lesson = Lesson(path: path)
  }

  /// Lines as the file has them, without their line feeds.
  static func lines(of text: String) -> [String] {
    text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map { String($0) ?? "" }
  }

  mutating func parse() throws(LessonMistakes) -> Lesson {
    readFrontMatter()
    lesson.steps = [Step(title: lesson.title)]
    while index < lines.count { readPart() }
    checkGoals()
    guard mistakes.isEmpty else {
      throw LessonMistakes(path: lesson.path, mistakes: mistakes.sorted { $0.line < $1.line })
    }
    return lesson
  }

  private mutating func readFrontMatter() {
    var matter = FrontMatter(lines)
    index = matter.lineCount
    lesson.name = matter.required("lesson")
    lesson.title = matter.required("title")
    lesson.families = matter.list("families")
    if lesson.families.isEmpty { _ = matter.required("families") }
    lesson.minutes = Int(matter.number("minutes") ?? 0)
    lesson.seed = matter.number("seed") ?? 0
    lesson.needs = matter.list("needs")
    mistakes += matter.mistakes
  }

  private mutating func readPart() {
    let line = lines[index]
    if line.hasPrefix("## ") {
      let number = "\(lesson.steps.count). "
      if !line.dropFirst(3).hasPrefix(number) { note("this step is '## \(number)…'", at: index) }
      lesson.steps.append(Step(title: String(line.dropFirst(3))))
      index += 1
    } else if line.hasPrefix("# ") {
      index += 1
    } else if line == "```console" {
      let range = skipFence()
      append(.dialogue(dialogue(range)), at: range.lowerBound)
    } else if line.hasPrefix("```") {
      let start = index
      let end = skipFence().upperBound + 1
      for line in lines[start..<min(end, lines.count)] { appendProse(line) }
    } else if line.hasPrefix("<!--") {
      readComment()
    } else if line.hasPrefix("- [ ] ") {
      readGoal()
    } else if line.hasPrefix("<details>") {
      readDetails()
    } else {
      appendProse(line)
      index += 1
    }
  }

  mutating func note(_ message: String, at index: Int) {
    mistakes.append(.init(line: index + 1, message: message))
  }

  // Parts.

  private mutating func append(_ part: Step.Part, at index: Int) {
    let step = lesson.steps.count - 1
    if lesson.steps[step].goal != nil {
      note("a goal is the last thing to do in its step: begin another one with '## '", at: index)
    }
    lesson.steps[step].parts.append(part)
  }

  private mutating func appendProse(_ line: String) {
    let step = lesson.steps.count - 1
    if case .prose(var text)? = lesson.steps[step].parts.last {
      text.append(line)
      lesson.steps[step].parts[lesson.steps[step].parts.count - 1] = .prose(text)
    } else if !line.isEmpty {
      lesson.steps[step].parts.append(.prose([line]))
    }
  }

  /// Goes behind a fence.
  /// - Returns: the lines in it.
  private mutating func skipFence() -> Range<Int> {
    let start = index + 1
    guard let end = lines[start...].firstIndex(of: "```") else {
      note("this fence has no end", at: index)
      index = lines.count
      return start..<lines.count
    }
    index = end + 1
    return start..<end
  }

  private mutating func readComment() {
    let start = index
    let words = lines[start].dropFirst(4).split(separator: " ").map(String.init)
    guard let end = lines[start...].firstIndex(where: { $0.hasSuffix("-->") }) else {
      note("this comment has no end", at: start)
      index = lines.count
      return
    }
    index = end + 1
    let body = start + 1..<max(start + 1, end)
    guard let kind = words.first, Self.comments.contains(kind) else {
      let meant = words.first.flatMap { NearestName.find($0, among: Self.comments) }
      if let meant {
        note("'\(words[0])' is no part of a lesson. Did you mean `\(meant)`?", at: start)
      }
      return
    }
    if end > start, lines[end] != "-->" { note("'-->' stands on a line of its own here", at: end) }
    switch kind {
    case "setup": append(.setup(dialogue(body)), at: start)
    case "view":
      append(.view(words.dropFirst().dropLast().joined(separator: " "), line: start + 1), at: start)
    case "predict": append(.prediction(prediction(body)), at: start)
    default:
      changeGoal(at: start) { (parser, goal) in
        if kind == "check" {
          goal.checks += parser.checks(body)
        } else {
          goal.wrongAttempts.append(parser.wrongAttempt(body))
        }
      }
    }
  }

  // Goals.

  private mutating func readGoal() {
    let start = index
    var text = String(lines[index].dropFirst(6))
    index += 1
    while index < lines.count, lines[index].hasPrefix("  ") {
      text += " " + lines[index].trimmed
      index += 1
    }
    append(.goal(Goal(text: text, line: start + 1)), at: start)
  }

  /// Changes the goal that stands above.
  private mutating func changeGoal(
    at index: Int, _ change: (inout LessonParser, inout Goal) -> Void
  ) {
    let step = lesson.steps.count - 1
    for place in lesson.steps[step].parts.indices {
      guard case .goal(var goal) = lesson.steps[step].parts[place] else { continue }
      change(&self, &goal)
      lesson.steps[step].parts[place] = .goal(goal)
      return
    }
    note("there is no goal '- [ ] …' above in this step", at: index)
  }

  private mutating func readDetails() {
    let start = index
    guard let end = lines[start...].firstIndex(where: { $0.hasSuffix("</details>") }) else {
      note("'<details>' has no end", at: start)
      index = lines.count
      return
    }
    let text = lines[start...end].joined(separator: "\n").dropLast("</details>".count)
    let title = text.dropFirst("<details><summary>".count).prefix { $0 != "<" }
    let fence = lines[start...end].firstIndex(of: "```console")
    if title == "Solution", let fence {
      index = fence
      let range = skipFence()
      changeGoal(at: start) { $1.solution = $0.dialogue(range) }
    } else if title.hasPrefix("Hint") {
      let hint = text.dropFirst("<details><summary></summary>".count + title.count)
      let words = hint.split(whereSeparator: \.isWhitespace).joined(separator: " ")
      changeGoal(at: start) { $1.hints.append(words) }
    } else {
      note("'<details>' holds a 'Hint …', or a 'Solution' with a session", at: start)
    }
    index = end + 1
  }

  private mutating func checkGoals() {
    for goal in lesson.steps.compactMap(\.goal) {
      if goal.checks.allSatisfy(\.due.isEmpty) {
        note("a goal needs a '<!-- check' with lines '= …'", at: goal.line - 1)
      }
      if goal.solution.exchanges.isEmpty { note("a goal needs a solution", at: goal.line - 1) }
    }
  }
}
