import EngineAPI
import Rendering
import Shell
import Workbench

/// `loupe learn` and `\learn`: lists a course, plays its lessons and saves the learner's progress.
public final class Tutor {
  /// The list that is shown while no lesson is playing.
  private enum Listing: Equatable {
    case parts
    /// Indexes into the course's lessons.
    case lessons([Int])
  }

  private let configuration: SandboxConfiguration
  private let page: Page
  private var course: Course
  private var courseFiles: any FileStore
  private var progress: LearnerProgress
  private var listing = Listing.parts
  private var player: LessonPlayer?
  /// The course of the current lesson; nil if the lesson was opened by its path.
  private var playedCourse: Course?
  /// The lesson that ended last. Enter continues after it, even if exercises were skipped.
  private var lastEnded: Int?
  /// Selects the variant of a lesson that has several; nil to take them in order.
  public var seed: UInt64?
  /// Whether the learner has quit.
  public private(set) var isOver = false

  private var overview: CourseOverview { CourseOverview(course: course, progress: progress) }

  /// - Parameters:
  ///   - lessons: the files of the built-in course. Paths that a user types are read from the
  ///     configuration's files.
  ///   - folder: the course's folder in `lessons`.
  ///   - progressPath: the file for the learner's progress; nil to save none.
  /// - Throws: if that file exists and cannot be read.
  public init(
    with configuration: SandboxConfiguration, on page: Page, lessons: any FileStore, folder: String,
    progressPath: String?
  ) throws(EngineError) {
    self.configuration = configuration
    self.page = page
    course = Course(in: folder, from: lessons)
    courseFiles = lessons
    progress = try LearnerProgress(path: progressPath, files: configuration.files)
  }

  /// Starts a lesson, or lists a course.
  /// - Parameter arguments: an optional folder, then a lesson's name, number, topic or path.
  public func begin(_ arguments: [String]) throws(EngineError) {
    let text = selectCourse(arguments).joined(separator: " ")
    if text.isEmpty {
      showCourse()
    } else if text.hasSuffix(".md") || text.contains("/") && !isBuiltIn(text) {
      guard !text.hasSuffix("/"), configuration.files.paths(startingWith: "\(text)/").isEmpty else {
        throw .usage("the folder '\(text)' has no lessons", hint: "Their names end in .lesson.md.")
      }
      try play(Lesson.open(text, from: configuration.files).lesson, in: nil)
    } else {
      try open(text)
    }
  }

  /// Writes the learner's progress in a course: as JSON if the path ends in `.json`, otherwise as
  /// Markdown. The path `-` is the output.
  public func report(_ arguments: [String], to path: String, or output: any TextOutput)
    throws(EngineError)
  {
    if let word = selectCourse(arguments).first {
      throw .usage("--report covers a whole course, and '\(word)' is not a folder with lessons")
    }
    let text = path.hasSuffix(".json") ? overview.jsonReport : overview.markdownReport
    guard path != "-" else { return output.write(text) }
    let file = try configuration.files.replace(path)
    file.write(text)
    try file.finish()
  }

  private func isBuiltIn(_ text: String) -> Bool {
    course.lessons.contains {
      ([$0.name] + $0.topics).contains { $0.lowercased() == text.lowercased() }
    }
  }

  /// Switches to a teacher's course if the first argument is a folder with lessons.
  /// - Returns: the remaining arguments.
  private func selectCourse(_ arguments: [String]) -> [String] {
    guard let folder = arguments.first, !folder.isEmpty,
      !course.lessons.contains(where: { $0.name == folder }),
      !Course.lessonPaths(in: folder, from: configuration.files).isEmpty
    else { return arguments }
    let name = (configuration.files.realPath(folder) ?? folder).split(separator: "/").last ?? ""
    course = Course(in: folder, from: configuration.files, progressPrefix: "\(name)/")
    courseFiles = configuration.files
    return Array(arguments.dropFirst())
  }

  /// Plays the lesson that a text names, or lists the lessons if there are several.
  private func open(_ text: String) throws(EngineError) {
    let found = try course.search(text, glossary: configuration.glossary)
    guard found.count > 1 else { return try play(course.lessons[found[0]], in: course) }
    show(found, under: ["Lessons about \(text):", ""])
  }

  /// Continues where the learner left off, or from the start if the lesson is done.
  private func play(_ lesson: Lesson, in course: Course?) throws(EngineError) {
    var configuration = configuration
    if course != nil { configuration.files = courseFiles }
    var entry = progress[lesson, in: course]
    let seeded = seed.map(lesson.variantNumber)
    if entry.isDone(lesson) {
      entry.step = 0
      entry.variant = entry.variant % lesson.variantCount + 1
    } else if entry.doneSteps.contains(lesson.steps.count - 1) {
      // The learner reached the end, but skipped something.
      entry.step = lesson.steps.indices.first { !entry.doneSteps.contains($0) } ?? 0
    }
    if let seeded, seeded != entry.variant { (entry.variant, entry.step) = (seeded, 0) }
    player = try LessonPlayer(lesson, with: configuration, on: page, progress: entry)
    playedCourse = course
    try save()
  }

  private func save() throws(EngineError) {
    guard let player else { return }
    try progress.record(player.progress, for: player.lesson, in: playedCourse)
  }

  /// Handles a typed line. Errors are shown on the page.
  public func receive(_ text: String) {
    do throws(EngineError) {
      if LearnerCommand(text) == .quit {
        isOver = true
      } else if let player {
        try player.receive(text)
        try save()
        if player.isOver { end(player) }
        if player.sandbox.console.isQuitting { isOver = true }
      } else {
        try choose(text.trimmed)
      }
    } catch {
      page.show([error.message] + (error.hint.map { ["HINT: \($0)"] } ?? []) + [""])
    }
  }

  private func end(_ player: LessonPlayer) {
    self.player = nil
    let index = course.lessons.firstIndex { $0.path == player.lesson.path }
    lastEnded = index
    let part = course.parts.first { part in part.lessons.contains { $0 == index } }
    if let part, page.rowsMax != nil, next(among: part.lessons) != nil {
      show(part)
    } else {
      showCourse()
    }
    guard !player.progress.isDone(player.lesson) else { return }
    page.show(["\(player.lesson.name) is not complete, because you skipped part of it.", ""])
  }

  // MARK: - Lists

  private func choose(_ text: String) throws(EngineError) {
    switch text.lowercased() {
    case "" where page.hasMore: page.resume(isTyped: false)
    case "":
      guard let next = nextLesson else { return isOver = true }
      try play(course.lessons[next], in: course)
    case "help", "?":
      page.show([
        "Type a number, a lesson's name or a topic. Other commands: all, parts, quit.", "",
      ])
    case "all": showAll()
    case "parts", "back": showCourse()
    default:
      let named = course.parts.first { $0.title.lowercased() == text.lowercased() }
      let numbered = course.parts.enumerated().first {
        listing == .parts && "\($0.offset + 1)" == text
      }
      if let part = named ?? numbered?.element { show(part) } else { try open(text) }
    }
  }

  private func next(among indexes: [Int]) -> Int? {
    overview.next(among: indexes.filter { $0 > lastEnded ?? -1 })
  }

  private var nextLesson: Int? {
    let all = Array(course.lessons.indices)
    guard case .lessons(let indexes) = listing else {
      return next(among: all) ?? overview.next(among: all)
    }
    return next(among: indexes) ?? overview.next(among: indexes) ?? overview.next(among: all)
  }

  /// Shows the parts on a terminal, and every lesson elsewhere.
  private func showCourse() {
    guard page.rowsMax != nil, course.parts.count > 1 else { return showAll() }
    listing = .parts
    page.begin()
    let counts = "\(counted(course.lessons.count, "lesson")) in \(course.parts.count) parts"
    page.show(
      [counts, ""] + overview.partLines(width: page.width, next: nextLesson) + course.problems + [
        ""
      ])
  }

  private func showAll() {
    let introduction = course.parts.count == 1 ? course.parts[0].introduction : []
    show(Array(course.lessons.indices), under: introduction)
    if !course.problems.isEmpty { page.show(course.problems + [""]) }
  }

  private func show(_ part: Course.Part) {
    show(part.lessons, under: ["## \(part.title)", ""] + part.introduction)
  }

  private func show(_ indexes: [Int], under markdown: [String]) {
    listing = .lessons(indexes)
    page.begin()
    var presentation = configuration.presentation
    presentation.width = page.width
    let isTerminal = page.rowsMax != nil
    let lines = overview.lessonLines(
      indexes, next: nextLesson, width: isTerminal ? page.width : .max,
      showsNames: !isTerminal || page.width >= 110)
    page.show(Prose(markdown, in: presentation).lines + lines + [""])
  }

  // MARK: - The prompt

  /// The console that statements run on; nil while no lesson is playing.
  public var console: Console? { player?.sandbox.console }

  public var prompt: String { player?.sandbox.console.prompt ?? "lesson> " }

  /// The lines that stay visible above the prompt.
  public var footer: [String] {
    let choices =
      listing == .parts
      ? "type a part's number, a topic, all or quit"
      : "type a lesson's number, a topic, parts or quit"
    let lines = player?.footer ?? [enterActionText, choices]
    return page.endsWithBlank ? lines : [""] + lines
  }

  private var enterActionText: String {
    if page.hasMore { return "Enter shows more" }
    return nextLesson.map { "Enter begins \(course.lessons[$0].name)" }
      ?? "You have completed the course. Enter quits"
  }

  /// Whether the text is a tutor command, which Enter submits without waiting for a statement
  /// terminator.
  public func isCommand(_ text: String) -> Bool {
    player?.isCommand(text) ?? true
  }

  /// Adapts to a new terminal size.
  public func resize(width: Int, rowsMax: Int?) {
    page.width = width
    page.rowsMax = rowsMax
    guard let console, console.printer.presentation.width != width else { return }
    console.printer.presentation.width = width
  }
}
