/// Compares expected and actual output in the format of `diff -u`.
enum UnifiedDiff {
  private static let contextLineCount = 3
  /// Finding the shortest diff can take quadratic time and memory, so more lines than this between
  /// the first and the last difference are shown as replaced.
  private static let searchedLineCountMax = 10_000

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

  /// The hunks of an exact comparison of two whole files.
  static func hunks(from expected: [String], to given: [String]) -> [String] {
    let edits = edits(from: expected, to: given)
    var ranges: [Range<Int>] = []
    for index in edits.indices where edits[index].mark != " " {
      let range = (index - contextLineCount..<index + contextLineCount + 1)
        .clamped(to: edits.indices)
      if let last = ranges.last, last.upperBound >= range.lowerBound {
        ranges[ranges.count - 1] = last.lowerBound..<range.upperBound
      } else {
        ranges.append(range)
      }
    }
    return ranges.flatMap { range -> [String] in
      let (hunk, first) = (edits[range], edits[range.lowerBound])
      let old = hunkRange(first.old + 1, hunk.count { $0.mark != "+" })
      let new = hunkRange(first.new + 1, hunk.count { $0.mark != "-" })
      return ["@@ -\(old) +\(new) @@"]
        + hunk.map { $0.mark == "+" ? "+\(given[$0.new])" : "\($0.mark)\(expected[$0.old])" }
    }
  }

  /// Each line of both files, with its mark and the number of lines before it in each.
  private static func edits(from expected: [String], to given: [String])
    -> [(mark: Character, old: Int, new: Int)]
  {
    let start = zip(expected, given).prefix { $0 == $1 }.count
    let endCount = zip(expected[start...].reversed(), given[start...].reversed())
      .prefix { $0 == $1 }.count
    let (before, after) = (
      expected[start...].dropLast(endCount), given[start...].dropLast(endCount)
    )
    var (removed, inserted) = (Set(before.indices), Set(after.indices))
    if before.count + after.count <= searchedLineCountMax {
      (removed, inserted) = ([], [])
      for change in Array(after).difference(from: Array(before)) {
        switch change {
        case .remove(let offset, _, _): removed.insert(start + offset)
        case .insert(let offset, _, _): inserted.insert(start + offset)
        }
      }
    }
    var edits: [(mark: Character, old: Int, new: Int)] = []
    var (old, new) = (0, 0)
    while old < expected.count || new < given.count {
      let mark: Character = removed.contains(old) ? "-" : inserted.contains(new) ? "+" : " "
      edits.append((mark, old, new))
      if mark != "+" { old += 1 }
      if mark != "-" { new += 1 }
    }
    return edits
  }

  /// Formats a hunk range. By convention, an empty range names the preceding line.
  private static func hunkRange(_ line: Int, _ count: Int) -> String {
    "\(count == 0 ? line - 1 : line),\(count)"
  }
}
