import EngineAPI
import Shell

/// A learner's progress, in a file with one line for each lesson:
///
///     row-versions 3 0 1 2 v2 p1 p2 r2
///
/// The learner is at step 3, steps 0 to 2 are done, exercises 1 and 2 are passed, and the solution
/// of exercise 2 was revealed first. The word `done` marks a completed lesson. A word such as `n2`
/// selects a variant other than the first. Lines without `v2` were written before exercises were
/// recorded. In a quiz, `a1` marks a question that was not skipped, `c1` a correct answer, and `m2`
/// a question that is due for review.
struct LearnerProgress {
  struct Entry: Equatable {
    var step = 0
    var doneSteps: Set<Int> = []
    /// The numbers of the exercises that were passed.
    var passed: Set<Int> = []
    var revealed: Set<Int> = []
    /// The questions of a quiz that were answered correctly, numbered from 1.
    var correct: Set<Int> = []
    /// The other questions that were asked, until a review gets them right.
    var missed: Set<Int> = []
    /// The questions that got an answer, right or wrong. A quiz is complete once all have.
    var answered: Set<Int> = []
    /// The lesson's variant, numbered from 1.
    var variant = 1
    /// Whether the lesson was completed. It stays set if the lesson later gains steps.
    var isCompleted = false

    func score(in quiz: Lesson) -> Int {
      quiz.predictions.indices.count { correct.contains($0 + 1) }
    }

    func isDone(_ lesson: Lesson) -> Bool {
      isCompleted || doneSteps.isSuperset(of: lesson.steps.indices)
    }
  }

  private let path: String?
  private let files: any FileStore
  private var entries: [String: Entry] = [:]

  /// - Parameter path: nil to save nothing.
  init(path: String?, files: any FileStore) throws(EngineError) {
    self.path = path
    self.files = files
    entries = try read()
  }

  private func read() throws(EngineError) -> [String: Entry] {
    // The file is created when the first lesson begins.
    guard let path, files.paths(startingWith: path).contains(path) else { return entries }
    let text = String(decoding: try files.open(path).readAll(), as: UTF8.self)
    var entries: [String: Entry] = [:]
    for line in text.split(whereSeparator: \.isNewline) {
      let words = line.split(separator: " ").map(String.init)
      func numbers(after prefix: String) -> [Int] {
        words.dropFirst().filter { $0.hasPrefix(prefix) }
          .compactMap { Int($0.dropFirst(prefix.count)) }
      }
      let steps = numbers(after: "")
      guard let name = words.first, let step = steps.first, step >= 0 else { continue }
      var entry = Entry(
        step: step, doneSteps: Set(steps.dropFirst()), passed: Set(numbers(after: "p")),
        revealed: Set(numbers(after: "r")), correct: Set(numbers(after: "c")),
        missed: Set(numbers(after: "m")), answered: Set(numbers(after: "a")),
        variant: max(1, numbers(after: "n").first ?? 1),
        isCompleted: words.dropFirst().contains("done"))
      if !words.contains("v2"), let last = Self.formerLastSteps[name] {
        entry.isCompleted = entry.doneSteps.isSuperset(of: 0...last)
      }
      entries[name] = entry
    }
    return entries
  }

  subscript(lesson: Lesson, in course: Course?) -> Entry {
    var entry = entries[Self.key(lesson, course)] ?? Entry()
    // The steps of a replaced lesson do not correspond to these, so only completion carries over.
    for name in lesson.replaces
    where entries[Self.key(lesson, course, name: name)]?.isCompleted == true {
      entry.isCompleted = true
    }
    return entry
  }

  private static func key(_ lesson: Lesson, _ course: Course?, name: String? = nil) -> String {
    let prefix = lesson.isBorrowed ? "" : course?.progressPrefix ?? ""
    return String((prefix + (name ?? lesson.name)).map { $0.isWhitespace ? "_" : $0 })
  }

  /// Records an entry, and saves the file if the entry has changed.
  mutating func record(_ entry: Entry, for lesson: Lesson, in course: Course?) throws(EngineError) {
    var entry = entry
    entry.isCompleted = entry.isDone(lesson)
    guard self[lesson, in: course] != entry else { return }
    // Another terminal may have saved other lessons in the meantime.
    entries = try read()
    entries[Self.key(lesson, course)] = entry
    guard let path else { return }
    let file = try files.replace(path)
    for (name, entry) in entries.sorted(by: { $0.key < $1.key }) {
      var words = ([entry.step] + entry.doneSteps.sorted()).map(String.init) + ["v2"]
      words += entry.passed.sorted().map { "p\($0)" }
      words += entry.revealed.sorted().map { "r\($0)" }
      words += entry.correct.sorted().map { "c\($0)" } + entry.missed.sorted().map { "m\($0)" }
      words += entry.answered.sorted().map { "a\($0)" }
      if entry.variant > 1 { words.append("n\(entry.variant)") }
      if entry.isCompleted { words.append("done") }
      file.write("\(name) \(words.joined(separator: " "))\n")
    }
    try file.finish()
  }

  /// The last step of each built-in lesson in the releases that wrote no `v2`.
  private static let formerLastSteps = [
    "a-cache-in-front": 4, "a-job-queue": 4, "a-leader-dies": 3, "a-shard-is-split": 3,
    "a-shop-in-five": 5, "a-social-network": 5, "a-transfer-between-shards": 4, "an-election": 3,
    "bloom-filters": 4, "cache-with-a-bound": 3, "changes-that-travel": 6, "conflicts": 5,
    "documents": 5, "events-and-groups": 4, "first-steps": 4, "friends-of-friends": 5, "gossip": 5,
    "group-chat": 3, "indexes-and-plans": 4, "inside-the-btree": 4, "inside-the-log": 4,
    "inside-the-lsm-tree": 4, "isolation-levels": 4, "joins-and-groups": 4, "leaderboard": 4,
    "lost-updates": 4, "moving-house": 5, "nobody-leads": 5, "notifications": 5,
    "one-seat-two-machines": 2, "orders-and-transfers": 6, "power-cut": 4, "product-search": 6,
    "publish-and-subscribe": 3, "queue-or-stream": 5, "quorums": 6, "read-your-writes": 3,
    "repair": 5, "row-versions": 4, "sensor-readings": 6, "short-links": 4, "spare-machines": 2,
    "strings-and-ttl": 4, "tables-and-constraints": 4, "task-queue": 6, "the-last-seat": 3,
    "the-ring": 5, "tombstones": 4, "two-writes": 4, "watch-and-exec": 4, "what-happened": 3,
    "which-one": 4,
  ]
}
