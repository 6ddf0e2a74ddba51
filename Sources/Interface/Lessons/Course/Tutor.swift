import EngineAPI
import Labs
import Rendering
import Shell
import Workbench

/// `loupe learn` and `\learn`: lists a course, plays its lessons and saves the learner's progress.
public final class Tutor {
  /// The list that is shown while no lesson is playing.
  private enum Listing: Equatable {
    case paths, parts
    case path(LearningPath)
    /// Indexes into the course's lessons.
    case lessons([Int])
  }

  private let configuration: SandboxConfiguration
  private let page: Page
  private var course: Course
  private let builtInFiles: any FileStore
  private var progress: LearnerProgress
  private var listing = Listing.parts
  private var player: LessonPlayer?
  /// The course of the current lesson; nil if the lesson was opened by its path.
  private var playedCourse: Course?
  /// The lesson that ended last. Enter continues after it, even if exercises were skipped.
  private var lastEnded: Int?
  /// Selects the variant of a lesson that has several; nil to take them in order.
  public var seed: UInt64?
  /// The file that receives a student's answers to an assignment.
  public var handInPath: String?
  /// The origin of each question, during a review.
  private var reviewed: [(quiz: Lesson, number: Int)] = []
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
    builtInFiles = lessons
    progress = try LearnerProgress(path: progressPath, files: configuration.files)
  }

  /// Starts a lesson, or lists a course.
  /// - Parameter arguments: an optional folder, then a lesson, a path, a topic or a file.
  public func begin(_ arguments: [String]) throws(EngineError) {
    let text = selectCourse(arguments).joined(separator: " ")
    if text.isEmpty {
      showCourse()
    } else if text.hasSuffix(".md") || text.contains("/") && !isBuiltIn(text) {
      guard !text.hasSuffix("/"), configuration.files.paths(startingWith: "\(text)/").isEmpty else {
        throw .usage("the folder '\(text)' has no lessons", hint: "Their names end in .lesson.md.")
      }
      let lines = try Course.lines(of: text, from: configuration.files)
      guard text.hasSuffix(".md"), !text.hasSuffix(".lesson.md"), lines.first != "---" else {
        return try play(Lesson.open(text, from: configuration.files).lesson, in: nil)
      }
      let path = course.addPath(lines, at: text)
      guard !path.lessons.isEmpty else {
        throw .usage(path.problems.first ?? "\(text) is neither a lesson nor a list of lessons")
      }
      show(path)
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
    course = Course(
      in: folder, from: configuration.files, progressPrefix: "\(name)/", builtIn: course)
    return Array(arguments.dropFirst())
  }

  /// Plays the lesson that a text names, or lists the lessons if there are several.
  private func open(_ text: String) throws(EngineError) {
    if course.index(named: text) == nil {
      if text.lowercased() == "review" { return try review() }
      if let path = path(named: text.lowercased()) { return show(path) }
    }
    let found = try course.search(text, glossary: configuration.glossary)
    guard found.count > 1 else { return try play(course.lessons[found[0]], in: course) }
    show(found, under: ["Lessons about \(text):", ""])
  }

  /// A family's path is found by any of the family's names.
  private func path(named name: String) -> LearningPath? {
    let family = configuration.families.canonicalName(of: name)
    return course.paths.first { $0.name.lowercased() == name }
      ?? course.paths.first {
        family != nil && configuration.families.canonicalName(of: $0.name) == family
      }
  }

  /// Asks the missed questions of all quizzes again.
  private func review() throws(EngineError) {
    reviewed = overview.missedQuestions
    guard var lesson = reviewed.first?.quiz else {
      showCourse()
      return page.show([
        "There are no missed questions to review. Type quiz to list the quizzes.", "",
      ])
    }
    lesson.variantSteps = []
    lesson.steps = [
      Step(title: "Review", parts: reviewed.map { .prediction($0.quiz.predictions[$0.number - 1]) })
    ]
    player = try LessonPlayer(lesson, with: configuration, on: page, progress: .init())
  }

  /// Starts or continues a student's hand-in.
  private func playHandout(_ handout: Lesson, in course: Course?) throws(EngineError) {
    let files = configuration.files
    let varies = handout.hasValues || handout.variantCount > 1
    guard let path = handInPath, seed != nil || !varies || files.hasContent(path) else {
      throw .usage(
        "this assignment needs \(varies ? "your seed and " : "")a file for your answers",
        hint: "loupe learn \(handout.path) \(varies ? "--seed NUMBER " : "")--hand-in FILE")
    }
    guard !handout.isLab || !NodeProgram.isPath(path) else {
      throw .usage("--hand-in names the file that `submit` writes, such as answers.txt")
    }
    var handIn = HandIn(assignment: handout.name, seed: seed ?? 0)
    if files.hasContent(path) { handIn = try HandIn(reading: path, from: files, for: handout) }
    guard seed ?? handIn.seed == handIn.seed else {
      throw .usage("\(path) was started with seed \(handIn.seed)")
    }
    try handIn.write(to: path, in: files)
    let lesson = try Lesson.open(handout.path, from: files, seed: handIn.seed).lesson
    let entry = LearnerProgress.Entry(
      passed: handIn.submittedNumbers, variant: lesson.variantNumber(forSeed: handIn.seed))
    let task =
      lesson.isLab ? "Write the program for each stage" : "Run your answer to each exercise"
    let notice =
      "\(task), then type `submit` to save it in `\(path)`. "
      + "Submitted so far: \(entry.passed.count) of \(lesson.exercises.count)."
    player = try LessonPlayer(
      lesson, with: configuration, on: page, progress: entry, notice: notice)
    playedCourse = course
    player?.submit = { change throws(EngineError) in
      change(&handIn)
      try handIn.write(to: path, in: files)
      return path
    }
  }

  /// Continues where the learner left off, or from the start if the lesson is done.
  private func play(_ lesson: Lesson, in course: Course?) throws(EngineError) {
    guard lesson.kind != .handout else { return try playHandout(lesson, in: course) }
    guard handInPath == nil else { throw .usage("--hand-in needs a published assignment") }
    var (configuration, lesson) = (configuration, lesson)
    if course?.progressPrefix == "" || lesson.isBorrowed { configuration.files = builtInFiles }
    if lesson.kind == .assignment, let seed {
      lesson = try Lesson.open(lesson.path, from: configuration.files, seed: seed).lesson
    }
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
    // A path has its own order, which replaces the course's prerequisites and "Next" links.
    let isOnPath = if case .path = listing { true } else { false }
    let notice = entry.step == 0 && !isOnPath ? overview.prerequisiteNotice(for: lesson) : nil
    // Enter passes over completed lessons, so a link to one would mislead.
    let linksToDone = course?.index(linkedFrom: lesson).map { overview.next(among: [$0]) == nil }
    player = try LessonPlayer(
      lesson, with: configuration, on: page, progress: entry, notice: notice,
      showsNextLink: !isOnPath && linksToDone != true)
    playedCourse = course
    try save()
  }

  private func save() throws(EngineError) {
    guard let player else { return }
    for (position, (quiz, number)) in zip(1..., reviewed)
    where player.progress.correct.contains(position) {
      var entry = progress[quiz, in: course]
      entry.missed.remove(number)
      try progress.record(entry, for: quiz, in: course)
    }
    guard reviewed.isEmpty else { return }
    try progress.record(player.progress, for: player.lesson, in: playedCourse)
  }

  /// Handles a typed line. Errors are shown on the page.
  public func receive(_ text: String) {
    do throws(EngineError) {
      let word = PlayerWord(text)
      if word.flatMap({ LearnerCommand($0.line) }) == .quit {
        player?.closeReplay()
        isOver = player?.mayLeave(with: .quit) != false
      } else if let player {
        try player.receive(text)
        try save()
        if player.isOver { end(player) }
        if player.sandbox.console.isQuitting { isOver = true }
      } else {
        try choose(word?.line ?? text.trimming { $0.isWhitespace || $0 == ";" }.trimmed)
      }
    } catch {
      page.show([error.message] + (error.hint.map { ["HINT: \($0)"] } ?? []) + [""])
    }
  }

  /// Shows the last words, when the input ends in any way.
  public func finish() { player?.showMissingAnswers() }

  private func end(_ player: LessonPlayer) {
    guard player.lesson.kind != .handout else { return isOver = true }
    self.player = nil
    guard reviewed.isEmpty else {
      reviewed = []
      return showCourse()
    }
    let index = course.lessons.firstIndex { $0.path == player.lesson.path }
    lastEnded = index
    let upcoming = index == nil ? nil : next(among: Array(course.lessons.indices))
    let part = course.parts.first { part in part.lessons.contains { $0 == upcoming } }
    if case .path(let path) = listing {
      show(path, isWhole: false)
    } else if let part, page.rowsMax != nil {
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
      if listing == .paths, let path = overview.nextPath { return show(path) }
      if case .path = listing, nextLesson == nil { return showCourse() }
      guard let next = nextLesson else { return isOver = true }
      try play(course.lessons[next], in: course)
    case "help", "?":
      page.show([
        "Type a number, a name or a topic. Other commands: paths, parts, all, review, quit.", "",
      ])
    case "all": showAll()
    case "paths", "back": showCourse()
    case "parts": showParts()
    default:
      if let number = Int(text), number > 0, listing != .parts {
        guard number <= (listing == .paths ? course.paths.count : lessonOrder.count) else {
          throw .usage("the list has no number \(number)")
        }
        if listing == .paths { return show(course.paths[number - 1]) }
        return try play(course.lessons[lessonOrder[number - 1]], in: course)
      }
      let named = course.parts.first { $0.title.lowercased() == text.lowercased() }
      let numbered = course.parts.enumerated().first {
        listing == .parts && "\($0.offset + 1)" == text
      }
      if let part = named ?? numbered?.element { show(part) } else { try open(text) }
    }
  }

  /// The unfinished lesson that the last one links to, or else the first one after it.
  private func next(among indexes: [Int]) -> Int? {
    let linked = lastEnded.flatMap { course.lessons.dropFirst($0).first }
      .flatMap(course.index(linkedFrom:))
    return overview.next(
      among: indexes.filter { $0 == linked } + indexes.filter { $0 > lastEnded ?? -1 })
  }

  /// The lessons in the order of their numbers in the current list.
  private var lessonOrder: [Int] {
    if case .path(let path) = listing { path.lessons } else { Array(course.lessons.indices) }
  }

  private var nextLesson: Int? {
    if case .path(let path) = listing {
      return overview.next(among: path.lessons.drop { $0 != lastEnded }.dropFirst() + path.lessons)
    }
    let all = Array(course.lessons.indices)
    guard case .lessons(let indexes) = listing else {
      return next(among: all) ?? overview.next(among: all)
    }
    return next(among: indexes) ?? overview.next(among: indexes) ?? overview.next(among: all)
  }

  private func beginList(_ listing: Listing) {
    self.listing = listing
    page.usePanes(false)
    page.refit()
    page.begin()
  }

  /// Shows the paths. Without a terminal, every lesson follows.
  private func showCourse() {
    guard !course.paths.isEmpty else { return showParts() }
    beginList(.paths)
    let (isTerminal, missedCount) = (page.rowsMax != nil, overview.missedQuestions.count)
    showProse(["# Choose a path through the \(counted(course.lessons.count, "lesson"))", ""])
    page.show(
      overview.pathLines(width: isTerminal ? page.width : .max, isNumbered: isTerminal) + [""])
    if missedCount > 0 {
      showProse(["Type `review` to try \(counted(missedCount, "missed question")) again.", ""])
    }
    if isTerminal { page.show(course.problems) } else { showAll() }
  }

  /// - Parameter isWhole: false to show only the section with the next lesson.
  private func show(_ path: LearningPath, isWhole: Bool = true) {
    beginList(.path(path))
    let next = nextLesson ?? lastEnded
    for section in path.sections where isWhole || section.lessons.contains(where: { $0 == next }) {
      showProse(section.text)
      if !section.lessons.isEmpty { showLessons(section.lessons) }
    }
    page.show(path.problems)
  }

  /// Shows the parts on a terminal, and every lesson elsewhere.
  private func showParts() {
    guard page.rowsMax != nil, course.parts.count > 1 else { return showAll() }
    beginList(.parts)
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
    beginList(.lessons(indexes))
    showProse(markdown)
    showLessons(indexes)
  }

  private func showProse(_ markdown: [String]) {
    var presentation = configuration.presentation
    presentation.width = page.width
    page.show(Prose(markdown, in: presentation).lines)
  }

  private func showLessons(_ indexes: [Int]) {
    let isTerminal = page.rowsMax != nil
    let lines = overview.lessonLines(
      indexes, order: lessonOrder, next: nextLesson, width: isTerminal ? page.width : .max,
      showsNames: !isTerminal || page.width >= 110)
    page.show(lines + [""])
  }

  // MARK: - The prompt

  /// The console that statements run on; nil while no lesson is playing.
  public var console: Console? { player?.sandbox.console }

  public var prompt: String {
    player.map { $0.lesson.families.isEmpty ? "lab> " : $0.sandbox.console.prompt } ?? "lesson> "
  }

  /// Whether a lab is waiting for the learner to save its file.
  public var watchesFile: Bool { player?.judgedStage != nil }

  /// The command to run because that file has been saved.
  public var dueCommand: String? { player?.hasUnjudgedFile == true ? "check" : nil }

  /// The lines that stay visible above the prompt.
  public var footer: [String] {
    let noun = listing == .paths ? "path" : listing == .parts ? "part" : "lesson"
    let choices =
      "type a \(noun)'s number, a topic, \(course.paths.isEmpty ? "" : "paths, ")parts, all or quit"
    let lines = player?.footer ?? [enterActionText, choices]
    return page.endsWithBlank ? lines : [""] + lines
  }

  private var enterActionText: String {
    if page.hasMore { return "Enter shows more" }
    if listing == .paths, let path = overview.nextPath {
      return "Enter opens the path \(path.name)"
    }
    if case .path = listing, nextLesson == nil {
      return "You have completed this path. Enter lists the others"
    }
    return nextLesson.map { "Enter begins \(course.lessons[$0].title.prefix { $0 != ":" })" }
      ?? "You have completed the course. Enter quits"
  }

  /// Handles Ctrl-C at the prompt.
  public func cancelWait() { player?.cancelWait() }

  /// Whether the text is a tutor command, which Enter submits without waiting for a statement
  /// terminator.
  public func isCommand(_ text: String) -> Bool {
    player?.isCommand(text) ?? true
  }

  /// The statements of a text that was copied with the lesson's prompts, each with its family's
  /// name in place of the prompt; nil for any other text.
  public func copiedStatements(in text: String) -> [String]? {
    player?.copiedInputs(in: text)?.map { ($0.address.map { "\($0.family) " } ?? "") + $0.text }
  }

  /// Adapts to a new terminal size.
  public func resize(width: Int, rowsMax: Int?) {
    page.width = width
    page.rowsMax = rowsMax
    guard let console, console.printer.presentation.width != width else { return }
    console.printer.presentation.width = width
  }
}
