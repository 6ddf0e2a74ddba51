import EngineAPI

// Short descriptions of node states for recordings, shared by several demos.

extension RaftNode {
  /// The role and the term.
  var roleDescription: FigureText {
    let name =
      switch role {
      case .follower: FigureText("follower")
      case .preCandidate: FigureText("pre-candidate", .warning)
      case .candidate: FigureText("candidate", .warning)
      case .leader: FigureText("★ leader", .good)
      }
    return "\(name), term \(currentTerm)"
  }

  /// The role, the term and the state of the log.
  var logDescription: FigureText {
    let role: Figure.Role = commitIndex < log.lastIndex ? .warning : .dim
    return "\(roleDescription), log \(log.lastIndex), \("commit \(commitIndex)", role)"
  }
}

extension RingNode {
  /// The values of the first keys, and the number of stored hints.
  var storeDescription: FigureText {
    let values = keyedCells.prefix(4).map { key, cell in
      switch cell.readResult {
      case .siblings(let values): "k\(key)=\(values)"
      case .value(let value?): "k\(key)=\(value)"
      default: "k\(key)"
      }
    }
    var text =
      values.isEmpty ? FigureText("empty", .dim) : FigureText(values.joined(separator: " "))
    if !hints.isEmpty { text.append(", " + counted(hints.count, "hint"), .warning) }
    return text
  }
}
