import EngineAPI

extension FigureText {
  /// The text in lines of at most `width` columns.
  /// - Parameter indentation: the indent of every line after the first.
  public func wrapped(to width: Int, hanging indentation: Int) -> [FigureText] {
    StyledLine(self).wrapped(to: max(1, width), hanging: indentation).map { line -> FigureText in
      var text: FigureText = ""
      for piece in line.pieces { text.append(piece.text, piece.role) }
      return text
    }
  }
}
