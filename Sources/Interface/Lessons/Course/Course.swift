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
  private(set) var paths: [LearningPath] = []
  /// The errors of lesson files that were skipped.
  private(set) var problems: [String] = []

  static func lessonPaths(in folder: String, from files: any FileStore) -> [String] {
    files.paths(startingWith: folder.hasSuffix("/") ? folder : "\(folder)/")
      .filter { $0.hasSuffix(".lesson.md") && !$0.dropFirst(folder.count + 1).contains("/") }
      .sorted()
  }

  /// - Parameter builtIn: the course from which paths may borrow lessons.
  init(
    in folder: String, from files: any FileStore, progressPrefix: String = "",
    builtIn: Course? = nil
  ) {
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
      let names = Set(lessons.flatMap { [$0.name] + $0.replaces })
      let ready = found.indices.first { names.isSuperset(of: found[$0].needs) }
      lessons.append(found.remove(at: ready ?? 0))
    }
    let readme = (try? Self.lines(of: "\(folder)/README.md", from: files)) ?? []
    // Paths are offered in the order in which the README links to them.
    let ranked = files.paths(startingWith: "\(folder)/paths/").filter { $0.hasSuffix(".md") }.map {
      path in
      let link = "(paths/\(path.fileName))"
      return (readme.firstIndex { $0.contains(link) } ?? .max, path)
    }
    for (_, path) in ranked.sorted(by: <) {
      do throws(EngineError) {
        addPath(try Self.lines(of: path, from: files), at: path, builtIn: builtIn)
      } catch { problems.append(error.message) }
    }
    groupIntoParts(readme)
  }

  static func lines(of path: String, from files: any FileStore) throws(EngineError) -> [String] {
    LessonParser.lines(of: try files.text(of: path)).map(\.trimmedRight)
  }

  @discardableResult
  mutating func addPath(_ lines: [String], at file: String, builtIn: Course? = nil) -> LearningPath
  {
    let path = LearningPath(lines, path: file) { name in
      if let index = index(named: name) { return index }
      guard var lesson = builtIn?.index(named: name).flatMap({ builtIn?.lessons[$0] }) else {
        return nil
      }
      lesson.isBorrowed = true
      lessons.append(lesson)
      return lessons.count - 1
    }
    if !path.lessons.isEmpty { paths.append(path) }
    problems += path.problems
    return path
  }

  /// The lesson with a name, a former name or a file name.
  func index(named name: String) -> Int? {
    guard name.hasSuffix(".lesson.md") else {
      return lessons.firstIndex { $0.name == name }
        ?? lessons.firstIndex { $0.replaces.contains(name) }
    }
    let (suffix, bare) = ("/\(name)", name.dropLast(".lesson.md".count).drop { !$0.isLetter })
    return lessons.firstIndex { $0.path.hasSuffix(suffix) } ?? index(named: String(bare))
  }

  /// The lesson that the line `Next: [TITLE](FILE)` of a lesson links to.
  func index(linkedFrom lesson: Lesson) -> Int? {
    for case .prose(let lines) in lesson.steps.last?.parts ?? [] {
      guard let line = lines.last(where: { $0.hasPrefix("Next: [") }),
        let link = line.firstRange(of: "](")
      else { continue }
      return index(named: line[link.upperBound...].prefix { $0 != ")" }.fileName)
    }
    return nil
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

  /// Common search terms that lessons list under another name.
  private static let synonyms = [
    "base": "eventual consistency", "2pl": "two-phase locking", "pitr": "point-in-time recovery",
    "quizze": "quiz", "practice": "drill", "caching": "cache", "indexe": "index",
    "indexing": "index",
  ]

  /// Finds the lesson with a number or name, or else the lessons on a topic, the closest first.
  /// - Returns: at least one index into ``lessons``.
  func search(_ text: String, glossary: () -> Glossary) throws(EngineError) -> [Int] {
    if let number = Int(text), number >= 1, number <= lessons.count { return [number - 1] }
    if let index = index(named: text) { return [index] }
    let key = Glossary.key(Self.synonyms[Glossary.key(text)] ?? text)
    // `btree` finds both "B-tree" and "B+tree".
    let letters = key.filter { !" +".contains($0) }
    func isSame(_ term: String) -> Bool {
      Glossary.key(term).filter { !" +".contains($0) } == letters
    }
    func hasWords(_ term: String) -> Bool { " \(Glossary.key(term)) ".contains(" \(key) ") }
    let defining = glossary().entry(for: text)?.lesson.flatMap(index(named:)).map {
      lessons[$0].name
    }
    // A group of rules is tried only if the earlier groups find nothing.
    let groups: [[(Lesson) -> Bool]] = [
      [
        { ([$0.name, $0.kind.rawValue] + $0.topics.prefix(1)).contains(where: isSame) },
        { $0.name == defining },
        {
          $0.kind != .quiz
            && (($0.topics + [$0.part]).contains(where: isSame)
              || $0.kind != .lab && hasWords($0.title))
        },
      ],
      [{ ($0.topics + $0.families + [$0.part]).contains(where: hasWords) }],
      [{ $0.steps.map(\.title).contains(where: hasWords) }],
      [{ ($0.topics + [$0.title]).contains { " \(Glossary.key($0))".contains(" \(key)") } }],
    ]
    for rules in groups where !letters.isEmpty {
      var found: [Int] = []
      for rule in rules {
        found += lessons.indices.filter { !found.contains($0) && rule(lessons[$0]) }
      }
      if !found.isEmpty { return found }
    }
    let hint = NearestName.hint(
      text, among: paths.map(\.name) + lessons.flatMap { [$0.name] + $0.topics })
    throw EngineError(
      "reference", .reference, "there is no lesson or topic '\(text)'",
      hint: hint ?? "Run loupe learn to list the lessons.")
  }
}
