import EngineAPI

/// A learner's JavaScript file. Each simulated node runs its own copy.
package struct NodeProgram: Equatable, Sendable {
  package let path: String
  package let lines: [String]

  package init(path: String, text: String) {
    self.path = path
    lines =
      text
      .split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" || $0 == "\r" }
      .map(String.init)
  }

  /// Whether a command's argument names a program.
  package static func isPath(_ word: String) -> Bool { word.lowercased().hasSuffix(".js") }

  package var text: String { lines.joined(separator: "\n") }

  /// The name in the first line: `// workload: ids`.
  package var workloadName: String? {
    let line = lines.first { !$0.trimmed.isEmpty }?.lowercased().filter { !$0.isWhitespace } ?? ""
    return line.hasPrefix("//workload:") ? String(line.trimmingPrefix("//workload:")) : nil
  }
}
