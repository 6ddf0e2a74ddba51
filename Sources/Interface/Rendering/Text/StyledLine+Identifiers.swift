import EngineAPI

extension StyledLine {
  private static let identifierLengthMin: Int = 18

  /// The line with UUIDs, object IDs and hashes cut to their ends: `5ce7…ec4c`. Highlighted text
  /// stays whole.
  var shorteningIdentifiers: StyledLine {
    guard columns >= Self.identifierLengthMin else { return self }
    return rewritten { piece, line in
      line.append(piece.role == .accent ? piece.text : Self.shortened(piece.text), piece.role)
    }
  }

  private static func shortened(_ text: String) -> String {
    func isDigit(_ byte: UInt8) -> Bool { byte &- 0x30 < 10 }
    func isLetter(_ byte: UInt8) -> Bool { (byte | 0x20) &- 0x61 < 6 }
    var (result, rest): ([UInt8], ArraySlice<UInt8>) = ([], ArraySlice(text.utf8))
    while !rest.isEmpty {
      let run = rest.prefix { isDigit($0) || isLetter($0) || $0 == UInt8(ascii: "-") }
      rest = rest[run.endIndex...]
      if run.count >= identifierLengthMin, run.contains(where: isDigit),
        run.contains(where: isLetter)
      {
        result += run.prefix(4)
        // The end of an identifier that is cut already would be misleading.
        if !rest.starts(with: "…".utf8) { result += Array("…".utf8) + run.suffix(4) }
      } else {
        result += run
      }
      if let next = rest.popFirst() { result.append(next) }
    }
    return String(decoding: result, as: UTF8.self)
  }
}
