import EngineAPI
import Shell

/// How far a learner has come, in a file with a line for each lesson:
///
///     orders-and-transfers 4 0 1 2 3        is at step 4; 0 to 3 are done
///
/// A lesson that is done has as many steps behind its name as it has.
struct LearnerProgress {
  struct Entry: Equatable {
    var step = 0
    var doneSteps: Set<Int> = []
  }

  private let path: String?
  private let files: any FileStore
  private var entries: [String: Entry] = [:]

  /// - Parameter path: nil to remember nothing beyond this run.
  init(path: String?, files: any FileStore) throws(EngineError) {
    self.path = path
    self.files = files
    // The file is made when the first lesson begins.
    guard let path, files.paths(startingWith: path).contains(path) else { return }
    let text = String(decoding: try files.open(path).readAll(), as: UTF8.self)
    for line in text.split(separator: "\n") {
      let words = line.split(separator: " ")
      let numbers = words.dropFirst().compactMap { Int($0) }
      guard let name = words.first, let step = numbers.first, step >= 0 else { continue }
      entries[String(name)] = Entry(step: step, doneSteps: Set(numbers.dropFirst()))
    }
  }

  subscript(lesson: Lesson) -> Entry { entries[lesson.name] ?? Entry() }

  func isDone(_ lesson: Lesson) -> Bool {
    self[lesson].doneSteps.isSuperset(of: lesson.steps.indices)
  }

  /// Notes where a learner is, and writes it down if that is news.
  mutating func note(_ entry: Entry, in lesson: Lesson) throws(EngineError) {
    guard self[lesson] != entry else { return }
    entries[lesson.name] = entry
    guard let path else { return }
    let file = try files.replace(path)
    for (name, entry) in entries.sorted(by: { $0.key < $1.key }) {
      let numbers = [entry.step] + entry.doneSteps.sorted()
      file.write("\(name) \(numbers.map(String.init).joined(separator: " "))\n")
    }
    try file.finish()
  }
}
