import EngineAPI

/// Reads a lesson's file line by line. It continues after a mistake, to report all of them at once.
///
///     ---            front matter
///     # …            the introduction
///     ## 1. …        a step
///     ## Recap       the closing page
///     ```console     a transcript
///     <!-- word …    setup, view, panes, play, probe, predict, variant, or a block of an exercise
///     - [ ] …        an exercise
///     <details>      a hint, or the solution
///
/// Everything else is prose.
struct LessonParser {
  static let closingTitle = "Recap"
  static let variantCountMax = 20
  private static let publishedComments = [
    "setup", "view", "predict", "variant", "panes", "play", "points", "prompt",
  ]
  private static let comments =
    publishedComments + ["quiet", "probe"] + exerciseBlocks.keys.sorted()

  private(set) var lines: [String]
  private(set) var lesson: Lesson
  private var mistakes: [LessonMistakes.Mistake] = []
  /// The zero-based index of the next line to read.
  private var index = 0
  /// The variant that is being read, from 1.
  private let variant: Int
  /// Whether a `play` comment precedes the next transcript.
  private var playsNext = false
  /// Whether a prompt may name a family that the front matter does not list.
  var allowsAnyFamily = false
  /// The starter file of a lab.
  var starter: LabStage.Source?
  /// Every variant that a marker names.
  private(set) var namedVariants: Set<Int> = []
  /// The lines that the students' copy of an assignment omits.
  private(set) var secretLines: Set<Int> = []
  /// By an exercise's number: the first line of its solution.
  private(set) var solutionLines: [Int: Int] = [:]
  /// The lines on which a comment starts inside text, where it is read as part of the text.
  private(set) var embeddedCommentLines: Set<Int> = []
  /// The student's seed, which selects the front matter's `values`.
  private let seed: UInt64

  init(_ text: String, path: String, variant: Int = 1, seed: UInt64 = 0) {
    self.seed = seed
    self.variant = variant
    lines = Self.lines(of: text).map(\.trimmedRight)
    lesson = Lesson(path: path)
  }

  /// The lines of a file, without line feeds.
  static func lines(of text: String) -> [String] {
    text.utf8.split(separator: 0x0A, omittingEmptySubsequences: false).map { String($0) ?? "" }
  }

  mutating func parse() throws(LessonMistakes) -> Lesson {
    readFrontMatter()
    lesson.steps = [Step(title: lesson.title)]
    while index < lines.count { readPart() }
    // A lab is graded on the schedules that the student has seen.
    if lesson.hasIndependentExercises, !lesson.isLab { lesson.seed &+= seed }
    if lesson.kind != .handout { checkExercises() }
    guard mistakes.isEmpty else {
      throw LessonMistakes(path: lesson.path, mistakes: mistakes.sorted { $0.line < $1.line })
    }
    return lesson
  }

  private mutating func readFrontMatter() {
    var matter = FrontMatter(lines)
    index = matter.lineCount
    if index == 0 {
      recordMistake("a lesson must start with front matter between two '---' lines", at: 0)
    }
    lesson.name = matter.required("lesson")
    lesson.title = matter.required("title")
    lesson.topics = matter.list("topics")
    lesson.part = matter.text("part") ?? ""
    lesson.families = matter.list("families")
    if lesson.families.isEmpty, !["lab", "handout"].contains(matter.text("kind")) {
      recordMistake("the front matter needs a list of 'families'", at: 0)
    }
    lesson.minutes = Int(matter.number("minutes") ?? 0)
    lesson.seed = matter.number("seed") ?? 0
    lesson.needs = matter.list("needs")
    lesson.replaces = matter.list("replaces")
    if let kind = Lesson.Kind(rawValue: matter.text("kind") ?? "lesson") {
      lesson.kind = kind
    } else {
      let kinds = Lesson.Kind.allCases.map(\.rawValue).joined(separator: ", ")
      recordMistake("'kind' must be one of \(kinds)", at: 0)
    }
    for (name, value) in matter.drawValues(seed: seed) {
      lesson.hasValues = true
      lines = lines.map { $0.replacing("{{\(name)}}", with: "\(value)") }
    }
    mistakes += matter.mistakes
  }

  private mutating func readPart() {
    let (first, line) = (index, lines[index])
    defer {
      if !line.hasPrefix("```"), !line.hasPrefix("<!--") { findComments(in: first..<index) }
    }
    if line.hasPrefix("## "), lesson.steps.count > 1, lesson.steps.last?.title == Self.closingTitle
    {
      appendProse(line)
      index += 1
    } else if line.hasPrefix("## ") {
      let number = "\(lesson.steps.count). "
      if !line.dropFirst(3).hasPrefix(number), line.dropFirst(3) != Self.closingTitle {
        recordMistake(
          "expected the heading '## \(number)TITLE' or '## \(Self.closingTitle)'", at: index)
      }
      lesson.steps.append(Step(title: String(line.dropFirst(3))))
      index += 1
    } else if line.hasPrefix("# ") {
      index += 1
    } else if line == "```console" {
      let range = skipFence()
      var block = consoleBlock(range)
      (block.isPlayed, playsNext) = (playsNext, false)
      append(.transcript(block))
    } else if line.hasPrefix("```") {
      let start = index
      let end = skipFence().upperBound + 1
      for line in lines[start..<min(end, lines.count)] { appendProse(line) }
    } else if line.hasPrefix("<!--") {
      readComment()
    } else if line.hasPrefix("- [ ] ") {
      readExercise()
    } else if line.hasPrefix("<details>") {
      readDetails()
    } else {
      appendProse(line)
      index += 1
    }
  }

  private mutating func findComments(in range: Range<Int>) {
    for number in range where lines[number].utf8.contains(UInt8(ascii: "!")) {
      // Every second piece is inline code, unless a code span continues on another line.
      let pieces = lines[number].split(separator: "`", omittingEmptySubsequences: false)
      for position in stride(from: 0, to: pieces.count, by: pieces.count % 2 + 1)
      where pieces[position].contains("<!--") {
        embeddedCommentLines.insert(number)
      }
    }
  }

  mutating func recordMistake(_ message: String, at index: Int) {
    mistakes.append(.init(line: index + 1, message: message))
  }

  // MARK: - Parts

  private mutating func append(_ part: Step.Part) {
    lesson.steps[lesson.steps.count - 1].parts.append(part)
  }

  private mutating func appendProse(_ line: String) {
    let step = lesson.steps.count - 1
    if case .prose(var text)? = lesson.steps[step].parts.last {
      if line.isEmpty, text.last == "", lines[index - 1].hasSuffix("-->") { return }
      text.append(line)
      lesson.steps[step].parts[lesson.steps[step].parts.count - 1] = .prose(text)
    } else if !line.isEmpty {
      lesson.steps[step].parts.append(.prose([line]))
    }
  }

  /// Moves past a code block.
  /// - Returns: the lines in it.
  private mutating func skipFence() -> Range<Int> {
    let start = index + 1
    guard let end = lines[start...].firstIndex(of: "```") else {
      recordMistake("this code block is not closed", at: index)
      index = lines.count
      return start..<lines.count
    }
    index = end + 1
    return start..<end
  }

  private mutating func readComment() {
    let start = index
    let words = lines[start].dropFirst(4).split(separator: " ").map(String.init)
    guard
      let end = lines[start...].firstIndex(where: {
        $0.hasSuffix("-->") || $0 == lines[start] && $0.contains("-->")
      })
    else {
      recordMistake("this comment is not closed by '-->'", at: start)
      index = lines.count
      return
    }
    index = end + 1
    let body = start + 1..<max(start + 1, end)
    let option = words.dropFirst().filter { $0 != "-->" }.joined(separator: " ")
    if !Self.publishedComments.contains(words.first ?? "") { secretLines.formUnion(start...end) }
    let isRemark =
      ["play", "probe"].contains(words.first) && !option.isEmpty
      || ["points", "prompt"].contains(words.first) && option.contains(" ")
    if isRemark { secretLines.formUnion(start...end) }
    let known =
      Self.comments + (lesson.kind == .lab || lesson.kind == .handout ? Self.labBlocks : [])
    guard let kind = words.first, known.contains(kind), !isRemark else {
      let meant = words.first.flatMap { NearestName.find($0, among: known) }
      // A comment with more words on its first line is a remark, not a misspelled block.
      if let meant, words.count == 1 {
        recordMistake("unknown block '\(words[0])'. Did you mean `\(meant)`?", at: start)
      }
      if let mark = lines[end].firstRange(of: "-->"), mark.upperBound < lines[end].endIndex {
        appendProse(lines[end][mark.upperBound...].trimmed)
      }
      return
    }
    if end > start, lines[end] != "-->" {
      recordMistake("'-->' must be on a line of its own", at: end)
    }
    if Self.labBlocks.contains(kind) { return readLabBlock(kind, option: option, body) }
    if ["variant", "quiet", "panes", "play", "points", "prompt"].contains(kind) {
      if end > start { recordMistake("'<!-- \(kind) -->' must be on a single line", at: start) }
      return readMarker(kind, option: option, at: start)
    }
    if kind == "view" ? option.isEmpty : end == start {
      let form = kind == "view" ? "the name of a view" : "its contents on separate lines"
      return recordMistake("the '\(kind)' block needs \(form)", at: start)
    }
    switch kind {
    case "setup": append(.setup(consoleBlock(body)))
    case "view": append(.view(option, line: start + 1))
    case "probe":
      let probe = probe(body)
      lesson.probes.append(probe)
    case "predict": append(.prediction(prediction(body)))
    default: changeExercise(at: start) { $0.readBlock(kind, option: option, body, into: &$1) }
    }
  }

  private mutating func readMarker(_ kind: String, option: String, at start: Int) {
    switch kind {
    case "variant": readVariantMarker(option, at: start)
    case "panes":
      let views = option.split(separator: ",").map(\.trimmed)
      if !(1...2).contains(views.count) {
        recordMistake("'panes' takes one view, two views with a comma, or 'none'", at: start)
      }
      append(.panes(option == "none" ? [] : views, line: start + 1))
    case "play":
      playsNext = true
      if lines[index...].first(where: { !$0.isEmpty && !$0.hasPrefix("<!-- panes") })
        != "```console"
      {
        recordMistake("'<!-- play -->' must be just before a console block", at: start)
      }
    case "points":
      guard let points = Int(option), (0...1000).contains(points) else {
        return recordMistake("'points' takes a whole number from 0 to 1000", at: start)
      }
      changeExercise(at: start) { $1.points = points }
    case "prompt": changeExercise(at: start) { $1.prompt = .init(label: option) }
    default:
      if !option.isEmpty { recordMistake("expected '<!-- quiet -->'", at: start) }
      changeExercise(at: start) { $1.isQuiet = true }
    }
  }

  /// Skips to the next marker or step, unless the marker names the variant that is being read.
  private mutating func readVariantMarker(_ option: String, at start: Int) {
    guard option != "all" else { return }
    let numbers = option.split(separator: " ").map { Int($0) ?? 0 }
    guard !numbers.isEmpty, numbers.allSatisfy((1...Self.variantCountMax).contains) else {
      return recordMistake("expected 'all' or numbers from 1 to \(Self.variantCountMax)", at: start)
    }
    namedVariants.formUnion(numbers)
    guard !numbers.contains(variant) else { return }
    while index < lines.count, !lines[index].hasPrefix("<!-- variant"),
      !lines[index].hasPrefix("## ")
    {
      if lines[index].hasPrefix("```") { _ = skipFence() } else { index += 1 }
    }
  }

  // MARK: - Exercises

  private mutating func readExercise() {
    let start = index
    var text = String(lines[index].dropFirst(6))
    index += 1
    while index < lines.count, lines[index].hasPrefix("  ") {
      text += " " + lines[index].trimmed
      index += 1
    }
    append(.exercise(Exercise(text: text, number: lesson.exercises.count + 1, line: start + 1)))
  }

  /// Changes the last exercise of the current step.
  mutating func changeExercise(
    at index: Int, _ change: (inout LessonParser, inout Exercise) -> Void
  ) {
    let step = lesson.steps.count - 1
    for position in lesson.steps[step].parts.indices.reversed() {
      guard case .exercise(var exercise) = lesson.steps[step].parts[position] else { continue }
      change(&self, &exercise)
      lesson.steps[step].parts[position] = .exercise(exercise)
      return
    }
    recordMistake("this block must follow an exercise ('- [ ] …') in the same step", at: index)
  }

  private mutating func readDetails() {
    let start = index
    guard let end = lines[start...].firstIndex(where: { $0.hasSuffix("</details>") }) else {
      recordMistake("'<details>' is not closed", at: start)
      index = lines.count
      return
    }
    let text = lines[start...end].joined(separator: "\n").dropLast("</details>".count)
    let title = text.dropFirst("<details><summary>".count).prefix { $0 != "<" }
    let fence = lines[start...end].firstIndex(of: "```console")
    if title == "Solution", let fence {
      secretLines.formUnion(start...end)
      index = fence
      let range = skipFence()
      let remark = lines[min(index, end)..<end].joined(separator: " ").collapsingWhitespace
      changeExercise(at: start) { parser, exercise in
        (exercise.solution, exercise.remark) = (parser.consoleBlock(range), remark)
        parser.solutionLines[exercise.number] = start
      }
    } else if title.hasPrefix("Hint") {
      let hint = text.dropFirst("<details><summary></summary>".count + title.count)
      changeExercise(at: start) { $1.hints.append(hint.collapsingWhitespace) }
    } else {
      recordMistake(
        "'<details>' must hold a 'Hint …', or a 'Solution' with a console block", at: start)
    }
    index = end + 1
  }

  private mutating func checkExercises() {
    for exercise in lesson.exercises {
      if !exercise.canBeJudged, exercise.stage == nil {
        recordMistake(
          "an exercise needs a check, query, survives or observe block", at: exercise.line - 1)
      }
      if exercise.solution.exchanges.isEmpty, exercise.stage?.solution == nil {
        recordMistake("an exercise needs a solution", at: exercise.line - 1)
      }
    }
  }
}
