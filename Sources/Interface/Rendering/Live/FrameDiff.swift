/// Compares two drawings of a view, for the marks that `\watch` puts beside the lines.
public enum FrameDiff {
  /// The lines of a new frame, each behind a mark of what has become of it: `~` changed, `+` new,
  /// blank as it was.
  ///
  /// Lines are paired by the longest common subsequence; between two unchanged lines, the new ones
  /// take the places of the old ones as changed, and those left over are new.
  public static func marked(from old: [String], to new: [String]) -> [String] {
    zip(marks(from: old, to: new), new).map { mark, line in
      line.isEmpty && mark == " " ? "" : "\(mark)\(line)"
    }
  }

  /// A mark for each line of a new frame.
  public static func marks(from old: [String], to new: [String]) -> [Character] {
    guard !old.isEmpty else { return new.map { _ in " " } }
    var marks = [Character](repeating: "+", count: new.count)
    var oldStart = 0
    var newStart = 0
    for (oldIndex, newIndex) in commonLines(old, new) + [(old.count, new.count)] {
      let changedCount = min(oldIndex - oldStart, newIndex - newStart)
      for index in newStart..<newStart + changedCount { marks[index] = "~" }
      if newIndex < new.count { marks[newIndex] = " " }
      oldStart = oldIndex + 1
      newStart = newIndex + 1
    }
    return marks
  }

  /// Pairs of equal lines, ascending on both sides, as many as possible.
  /// - Complexity: O(n·m): frames have the height of a screen.
  private static func commonLines(_ old: [String], _ new: [String]) -> [(Int, Int)] {
    let width = new.count + 1
    var lengths = [Int](repeating: 0, count: (old.count + 1) * width)
    for row in old.indices.reversed() {
      for column in new.indices.reversed() {
        lengths[row * width + column] =
          old[row] == new[column]
          ? lengths[(row + 1) * width + column + 1] + 1
          : max(lengths[(row + 1) * width + column], lengths[row * width + column + 1])
      }
    }
    var pairs: [(Int, Int)] = []
    var (row, column) = (0, 0)
    while row < old.count && column < new.count {
      if old[row] == new[column] {
        pairs.append((row, column))
        row += 1
        column += 1
      } else if lengths[(row + 1) * width + column] >= lengths[row * width + column + 1] {
        row += 1
      } else {
        column += 1
      }
    }
    return pairs
  }
}
