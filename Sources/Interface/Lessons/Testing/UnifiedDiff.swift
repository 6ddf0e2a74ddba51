/// Compares expected and actual output in the format of `diff -u`.
enum UnifiedDiff {
  /// - Parameter line: the 1-based line number of the first expected line in its file.
  static func lines(
    from expected: [String], to given: [String], path: String, line: Int
  ) -> [String] {
    let changes = given.difference(from: expected) { old, new in
      var captures = ExpectedOutput.Captures()
      return ExpectedOutput([new]).matches([old], &captures)
        || ExpectedOutput([old]).matches([new], &captures)
    }
    var removed: Set<Int> = []
    var inserted: Set<Int> = []
    for change in changes {
      switch change {
      case .remove(let offset, _, _): removed.insert(offset)
      case .insert(let offset, _, _): inserted.insert(offset)
      }
    }
    var result = [
      "--- \(path)", "+++ \(path)",
      "@@ -\(hunkRange(line, expected.count)) +\(hunkRange(line, given.count)) @@",
    ]
    var (old, new) = (0, 0)
    while old < expected.count || new < given.count {
      if removed.contains(old) {
        result.append("-\(expected[old])")
        old += 1
      } else if inserted.contains(new) {
        result.append("+\(given[new])")
        new += 1
      } else {
        result.append(" \(expected[old])")
        old += 1
        new += 1
      }
    }
    return result
  }

  /// Formats a hunk range. By convention, an empty range names the preceding line.
  private static func hunkRange(_ line: Int, _ count: Int) -> String {
    "\(count == 0 ? line - 1 : line),\(count)"
  }
}
