import EngineAPI
import Shell

/// The lessons of a folder, in the order in which they build on each other.
struct Course {
  private static let ending = ".lesson.md"

  private(set) var lessons: [Lesson] = []
  /// What is wrong with files that are left out.
  private(set) var problems: [String] = []

  init(in folder: String, from files: any FileStore) {
    var found: [Lesson] = []
    for path in files.paths(startingWith: "\(folder)/") where path.hasSuffix(Self.ending) {
      do throws(EngineError) {
        found.append(try Lesson.open(path, from: files).lesson)
      } catch { problems.append(error.message) }
    }
    // Of lessons all of whose needs have come, the first by its file's name is next. Where needs go
    // in a circle, or are not there, the name alone decides.
    while !found.isEmpty {
      let names = Set(lessons.map(\.name))
      let ready = found.indices.first { names.isSuperset(of: found[$0].needs) }
      lessons.append(found.remove(at: ready ?? 0))
    }
  }

  /// Finds a lesson by its number in the list, from 1, or its name.
  func lesson(_ text: String) throws(EngineError) -> Lesson {
    if let number = Int(text), lessons.indices.contains(number - 1) { return lessons[number - 1] }
    if let lesson = lessons.first(where: { $0.name == text }) { return lesson }
    let hint = NearestName.hint(text, among: lessons.map(\.name))
    throw EngineError(
      "reference", .reference, "there is no lesson '\(text)'",
      hint: hint ?? "loupe learn lists them")
  }
}
