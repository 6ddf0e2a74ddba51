/// Compares two drawings of a view, for the marks that `\watch` puts beside the lines.
public enum FrameDiff {
  /// The lines of a new frame, each prefixed with a change mark: `~` changed, `+` added, space
  /// unchanged.
  ///
  /// Lines are paired by the longest common subsequence. Between two unchanged lines, new lines
  /// that replace old ones count as changed, and any further ones as added.
  public static func marked(from old: [String], to new: [String]) -> [String] {
    zip(marks(from: old, to: new), new).map { mark, line in
      line.isEmpty && mark == " " ? "" : "\(mark)\(line)"
    }
  }

  /// The change mark for each line of a new frame.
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

  /// The longest common subsequence, as ascending pairs of line indexes.
  /// - Complexity: O(n·m), which is acceptable because a frame is one screen high.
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
