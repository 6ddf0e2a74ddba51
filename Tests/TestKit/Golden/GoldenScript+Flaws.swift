import Foundation

extension GoldenScript {
  /// Phrases with which the renderer reports that it has shortened a result.
  private static let truncationNotes = [
    "long values truncated", "columns hidden", "rows not shown", "\\last shows all",
  ]

  /// Mistakes that make a script test less than it seems to. They fail the script even when its
  /// results match, so `UPDATE_GOLDEN` cannot record them unnoticed.
  public var flaws: [String] {
    blocks.flatMap { block in
      var flaws = block.commands.filter(Self.isCommentOrBlank).map {
        "'\($0)' would run as a command; end the commands above it with ---"
      }
      let setsWidth = block.commands.contains { $0.hasPrefix("\\width ") }
      for line in block.output where !setsWidth && Self.reportsTruncation(line) {
        flaws.append(
          "a result is truncated (\(line)); use Renderer.unlimited(), "
            + "or set \\width in a block that tests truncation")
      }
      return flaws
    }
  }

  private static func isCommentOrBlank(_ command: String) -> Bool {
    command.isEmpty || command.hasPrefix("#") && !command.contains("\n")
  }

  private static func reportsTruncation(_ line: String) -> Bool {
    truncationNotes.contains { line.contains($0) }
  }
}
