import Foundation

/// The expected failures in `Scripts/differences.txt`.
struct KnownDifferences {
  struct Entry {
    let step: Substring
    let reason: String
  }

  /// By case and mode.
  private(set) var entries: [String: [String: Entry]] = [:]

  init() throws {
    let file = FamilyModes.root.appending(path: "Tests/ModeTests/Scripts/differences.txt")
    var reason = ""
    for line in try String(contentsOf: file, encoding: .utf8).split(separator: "\n") {
      if line.hasPrefix("## ") { reason = String(line.dropFirst(3)) }
      guard !line.hasPrefix("#") else { continue }
      let words = line.split(separator: " ")
      for mode in words.dropFirst(2) {
        entries[String(words[0]), default: [:]][String(mode)] = Entry(
          step: words[1], reason: reason)
      }
    }
  }
}
