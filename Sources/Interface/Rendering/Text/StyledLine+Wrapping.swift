import EngineAPI

extension StyledLine {
  /// The line broken at blanks into lines of at most `width` columns. A word that is longer than a
  /// line is broken too, so nothing is lost.
  /// - Parameter indentation: the indent of every line after the first.
  func wrapped(to width: Int, hanging indentation: Int = 0) -> [StyledLine] {
    guard columns > width else { return [self] }
    let characters = pieces.flatMap { piece in piece.text.map { (value: $0, role: piece.role) } }
    var lines: [StyledLine] = []
    var start = 0
    while start < characters.count {
      let indent = lines.isEmpty ? 0 : min(indentation, width / 2)
      var (end, used) = (start, indent)
      var lastBlank: Int?
      var hasWord = false
      while end < characters.count {
        let character = characters[end].value
        if character != " " { hasWord = true } else if hasWord { lastBlank = end }
        used += TextWidth.columns(of: character)
        if used > width, end > start { break }
        end += 1
      }
      if end < characters.count, let lastBlank { end = lastBlank }
      var line = StyledLine(String(repeating: " ", count: indent))
      var run = start
      for index in start...end where index == end || characters[index].role != characters[run].role
      {
        line.append(String(characters[run..<index].map(\.value)), characters[run].role)
        run = index
      }
      lines.append(line.trimmed)
      start = end
      while start < characters.count, characters[start].value == " " { start += 1 }
    }
    return lines
  }

  /// Colors each participant's name wherever it appears as a whole word in plain text.
  func coloring(participants: Set<String>) -> StyledLine {
    rewritten { piece, line in
      guard piece.role == .plain else { return line.append(piece.text, piece.role) }
      var (before, word) = ("", "")
      func endWord() {
        if participants.contains(word) {
          line.append(before)
          line.append(word, .participant(word))
          before = ""
        } else {
          before += word
        }
        word = ""
      }
      for character in piece.text {
        if character.isASCII, character.isLetter || character.isNumber || character == "_" {
          word.append(character)
        } else {
          endWord()
          before.append(character)
        }
      }
      endWord()
      line.append(before)
    }
  }
}
