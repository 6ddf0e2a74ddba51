import EngineAPI
import Rendering
import Shell

/// `loupe learn` and `\learn`: the list of lessons, the one that is played, and what is remembered.
public final class Tutor {
  private let recipe: SandboxConfiguration
  private let page: Page
  private let course: Course
  private let courseFiles: any FileStore
  private var progress: LearnerProgress
  private var player: LessonPlayer?
  /// The learner has left.
  public private(set) var isOver = false

  /// - Parameters:
  ///   - lessons: the files of the course. A lesson named by its path is read from the recipe's.
  ///   - folder: the course's folder in `lessons`.
  ///   - progressPath: the file that remembers what is done; nil for none.
  /// - Throws: if there is such a file and it can't be read.
  public init(
    with recipe: SandboxConfiguration, on page: Page, lessons: any FileStore, folder: String,
    progressPath: String?
  ) throws(EngineError) {
    self.recipe = recipe
    self.page = page
    course = Course(in: folder, from: lessons)
    courseFiles = lessons
    progress = try LearnerProgress(path: progressPath, files: recipe.files)
  }

  /// Begins with a lesson, or with the list.
  /// - Parameter lesson: a name, a number in the list, or the path of a file.
  public func begin(_ lesson: String?) throws(EngineError) {
    guard let lesson else { return showList() }
    if lesson.hasSuffix(".md") || lesson.contains("/") {
      try play(Lesson.open(lesson, from: recipe.files).lesson, from: recipe.files)
    } else {
      try play(course.lesson(lesson), from: courseFiles)
    }
  }

  /// Goes on where the learner left the lesson; from the beginning if it is done.
  private func play(_ lesson: Lesson, from files: any FileStore) throws(EngineError) {
    var recipe = recipe
    recipe.files = files
    let entry = progress[lesson]
    player = try LessonPlayer(
      lesson, with: recipe, on: page, from: progress.isDone(lesson) ? 0 : entry.step,
      doneSteps: entry.doneSteps)
    try save()
  }

  private func save() throws(EngineError) {
    guard let player else { return }
    try progress.note(
      .init(step: player.stepNumber, doneSteps: player.doneSteps), in: player.lesson)
  }

  /// Takes in what was typed. Mistakes are told on the page.
  public func receive(_ text: String) {
    do throws(EngineError) {
      if LearnerCommand(text) == .quit {
        isOver = true
      } else if let player {
        try player.receive(text)
        try save()
        if player.isOver { endLesson() }
        if player.stage.console.isQuitting { isOver = true }
      } else if LearnerCommand(text) == .help {
        page.show(["Type a name or a number of the list; `quit` leaves.", ""])
      } else if text.trimmed.isEmpty, page.hasMore {
        page.goOn(isTyped: false)
      } else if text.trimmed.isEmpty {
        if let next = nextLesson { try play(next, from: courseFiles) } else { isOver = true }
      } else {
        try play(course.lesson(text.trimmed), from: courseFiles)
      }
    } catch {
      page.show([error.message] + (error.hint.map { ["HINT: \($0)"] } ?? []) + [""])
    }
  }

  private func endLesson() {
    player = nil
    showList()
  }

  // The list.

  private var nextLesson: Lesson? { course.lessons.first { !progress.isDone($0) } }

  private func showList() {
    page.begin()
    let next = nextLesson?.name
    let width = course.lessons.map(\.name.count).max() ?? 0
    let lines = course.lessons.enumerated().map { index, lesson in
      let (isDone, step) = (progress.isDone(lesson), progress[lesson].step)
      let mark = isDone ? "x" : lesson.name == next ? ">" : " "
      let number = TextWidth.padded("\(index + 1)", toColumns: 2, alignsRight: true)
      let name = TextWidth.padded(lesson.name, toColumns: width)
      let place = isDone || step == 0 ? "   " : "\(step)/\(lesson.steps.count - 1)"
      let minutes = TextWidth.padded("\(lesson.minutes)", toColumns: 2, alignsRight: true)
      return TextWidth.fitting(
        "\(mark) \(number)  \(name)  \(place)  \(minutes) min  \(lesson.title)", columns: page.width
      )
    }
    page.show(lines + course.problems + [""])
  }

  // What a prompt needs.

  /// The console that statements run on; nil while there is none.
  public var console: Console? { player?.stage.console }

  public var prompt: String { player?.stage.console.prompt ?? "lesson> " }

  /// Lines that are to stay in sight.
  public var footer: [String] {
    let lines = player?.footer ?? [whatEnterDoes, "a name or a number begins another  quit"]
    return page.endsWithBlank ? lines : [""] + lines
  }

  private var whatEnterDoes: String {
    if page.hasMore { return "Enter shows more" }
    return nextLesson.map { "Enter begins \($0.name)" } ?? "All is done: Enter leaves"
  }

  /// Whether a text is for the tutor, so that Enter need not wait for the end of a statement.
  public func isCommand(_ text: String) -> Bool {
    player?.isCommand(text) ?? true
  }

  /// Follows the terminal to another size.
  public func resize(width: Int, rowsMax: Int?) {
    page.width = width
    page.rowsMax = rowsMax
    guard let console, console.presentation.width != width else { return }
    console.presentation.width = width
  }
}
