import EngineAPI
import Shell

/// The lessons of a folder, sorted by their prerequisites.
struct Course {
  /// Lessons that share a `part:`.
  struct Part: Equatable {
    var title: String
    /// The text under the part's heading in the folder's README.md.
    var introduction: [String]
    /// Indexes into ``Course/lessons``.
    var lessons: [Int]
  }

  /// The prefix that separates this course's saved progress from that of others; empty for the
  /// built-in one.
  let progressPrefix: String
  private(set) var lessons: [Lesson] = []
  private(set) var parts: [Part] = []
  /// The errors of lesson files that were skipped.
  private(set) var problems: [String] = []

  static func lessonPaths(in folder: String, from files: any FileStore) -> [String] {
    files.paths(startingWith: folder.hasSuffix("/") ? folder : "\(folder)/")
      .filter { $0.hasSuffix(".lesson.md") }.sorted()
  }

  init(in folder: String, from files: any FileStore, progressPrefix: String = "") {
    self.progressPrefix = progressPrefix
    var found: [Lesson] = []
    for path in Self.lessonPaths(in: folder, from: files) {
      do throws(EngineError) {
        let lesson = try Lesson.open(path, from: files).lesson
        if let other = found.first(where: { $0.name == lesson.name }) {
          problems.append("\(path): the name '\(lesson.name)' is already used by \(other.path)")
        } else {
          found.append(lesson)
        }
      } catch { problems.append(error.message) }
    }
    // The next lesson is the first one whose prerequisites are all listed. If prerequisites are
    // circular or missing, file order decides.
    while !found.isEmpty {
      let names = Set(lessons.map(\.name))
      let ready = found.indices.first { names.isSuperset(of: found[$0].needs) }
      lessons.append(found.remove(at: ready ?? 0))
    }
    let bytes = (try? files.open("\(folder)/README.md").readAll()) ?? []
    groupIntoParts(
      LessonParser.lines(of: String(decoding: bytes, as: UTF8.self)).map(\.trimmedRight))
  }

  private mutating func groupIntoParts(_ readme: [String]) {
    for (index, lesson) in lessons.enumerated() {
      let title = lesson.part.isEmpty ? "Lessons" : lesson.part
      if let part = parts.firstIndex(where: { $0.title == title }) {
        parts[part].lessons.append(index)
      } else {
        let section = readme.drop { $0 != "## \(title)" }.dropFirst().drop(while: \.isEmpty)
          .prefix { !$0.hasPrefix("## ") }
        parts.append(Part(title: title, introduction: Array(section), lessons: [index]))
      }
    }
  }

  /// Finds lessons by number, name, topic, glossary term, or words of the title, in that order.
  /// - Returns: at least one index into ``lessons``.
  func search(_ text: String, glossary: () -> Glossary) throws(EngineError) -> [Int] {
    if let number = Int(text), number >= 1, number <= lessons.count { return [number - 1] }
    let key = Glossary.key(text)
    let rules: [(Lesson) -> Bool] = [
      { $0.name == text },
      { Glossary.key($0.name) == key },
      { $0.topics.first.map(Glossary.key) == key },
      { $0.topics.map(Glossary.key).contains(key) },
    ]
    for rule in rules {
      let found = lessons.indices.filter { rule(lessons[$0]) }
      if !found.isEmpty { return found }
    }
    let defining = glossary().entry(for: text)?.lesson
    if let index = lessons.firstIndex(where: { $0.name == defining }) { return [index] }
    let found = lessons.indices.filter { index in
      let lesson = lessons[index]
      let terms = [lesson.title, lesson.part] + lesson.topics + lesson.families
      return !key.isEmpty && terms.contains { " \(Glossary.key($0))".contains(" \(key)") }
    }
    guard found.isEmpty else { return found }
    let hint = NearestName.hint(text, among: lessons.flatMap { [$0.name] + $0.topics })
    throw EngineError(
      "reference", .reference, "there is no lesson or topic '\(text)'",
      hint: hint ?? "Run loupe learn to list the lessons.")
  }
}
