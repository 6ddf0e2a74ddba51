import EngineAPI
import SQLSyntax

/// A `tsvector`: a document's lexemes in byte order, with their positions.
///
///     'bear':2 'danc':1A
///
/// Values are stored in this text form.
///
/// **Source:** PostgreSQL 15, manual, "Text Search Types"; tsvector.c, tsvector_parser.c.
struct TextVector {
  struct Position: Equatable {
    /// The word's position in the document, starting at 1.
    var number: Int
    /// The weight label, from 3 for A down to 0 for D.
    var weight: Int
  }

  struct Word {
    var lexeme: [UInt8]
    /// Empty if the lexeme has no position information.
    var positions: [Position]
  }

  private static let positionCountMax = 255

  private(set) var words: [Word]

  /// Sorts the words and merges duplicate lexemes.
  init(_ words: [Word]) {
    var merged: [Word] = []
    for word in words.sorted(by: { ValueOrder.compareBytes($0.lexeme, $1.lexeme) < 0 }) {
      if merged.last?.lexeme == word.lexeme {
        merged[merged.count - 1].positions += word.positions
      } else {
        merged.append(word)
      }
    }
    self.words = merged.map { Word(lexeme: $0.lexeme, positions: Self.deduplicated($0.positions)) }
  }

  /// Sorts the positions and removes duplicates, keeping the highest weight of each.
  private static func deduplicated(_ positions: [Position]) -> [Position] {
    guard positions.count > 1 else { return positions }
    var result: [Position] = []
    for position in positions.sorted(by: { ($0.number, -$0.weight) < ($1.number, -$1.weight) })
    where result.last?.number != position.number {
      result.append(position)
    }
    return Array(result.prefix(positionCountMax))
  }

  init(_ lexemes: [SearchConfiguration.Lexeme]) {
    self.init(
      lexemes.map {
        Word(lexeme: $0.bytes, positions: [Position(number: $0.position, weight: 0)])
      })
  }

  /// - Throws: 42601.
  init(parsing text: [UInt8]) throws(EngineError) {
    var scanner = LexemeScanner(text, isQuery: false)
    var words: [Word] = []
    while let lexeme = try scanner.next() {
      words.append(Word(lexeme: lexeme, positions: try scanner.positions()))
    }
    self.init(words)
  }

  /// Parses only the words of a stored value that can matter to a short query.
  init(stored text: [UInt8], for query: TextQuery) throws(EngineError) {
    let wanted = query.words.map { Self.quoted($0.lexeme).dropLast($0.isPrefix ? 1 : 0) }
    var (kept, isQuoted, keeps, isStart) = ([UInt8](), false, false, true)
    for (index, byte) in text.enumerated() {
      if isStart { keeps = wanted.count > 9 || wanted.contains { text[index...].starts(with: $0) } }
      if keeps { kept.append(byte) }
      if byte == 39 { isQuoted.toggle() }
      isStart = byte == 0x20 && !isQuoted
    }
    try self.init(parsing: kept)
  }

  /// The stored form of a new value, which must be within PostgreSQL's limits.
  func checkedValue(_ context: EvaluationContext) throws(EngineError) -> SQLValue {
    var size = 0
    for word in words {
      let length = word.lexeme.count
      if length > 2046 {
        try context.catalog.refuse(
          .sql(.programLimitExceeded, "word is too long (\(length) bytes, max 2046 bytes)"))
      }
      size += length
      if !word.positions.isEmpty { size += size % 2 + 2 + 2 * word.positions.count }
    }
    if size >= 1 << 20 {
      try context.catalog.refuse(
        .sql(
          .programLimitExceeded,
          "string is too long for tsvector (\(size) bytes, max 1048575 bytes)"))
    }
    return .text(text)
  }

  var text: [UInt8] {
    var result: [UInt8] = []
    for word in words {
      if !result.isEmpty { result.append(0x20) }
      result += Self.quoted(word.lexeme)
      for (index, position) in word.positions.enumerated() {
        result.append(index == 0 ? UInt8(ascii: ":") : UInt8(ascii: ","))
        result += String(position.number).utf8
        if position.weight > 0 { result.append(UInt8(68 - position.weight)) }
      }
    }
    return result
  }

  static func quoted(_ lexeme: [UInt8]) -> [UInt8] {
    var result: [UInt8] = [39]
    for byte in lexeme {
      if byte == 39 || byte == 92 { result.append(byte) }
      result.append(byte)
    }
    return result + [39]
  }

  /// Finds a lexeme, or all lexemes with that prefix.
  func find(_ lexeme: [UInt8], isPrefix: Bool) -> ArraySlice<Word> {
    let low = words.partitionPoint { $0.lexeme.lexicographicallyPrecedes(lexeme) }
    var end = low
    while end < words.count,
      isPrefix ? words[end].lexeme.starts(with: lexeme) : words[end].lexeme == lexeme
    {
      end += 1
    }
    return words[low..<end]
  }

  /// The document length for ranking: the total number of lexeme occurrences.
  var length: Int { words.reduce(0) { $0 + max($1.positions.count, 1) } }

  /// Concatenates two vectors, shifting the other's positions past the last one of this vector.
  func appending(_ other: TextVector) -> TextVector {
    let last = words.flatMap(\.positions).map(\.number).max() ?? 0
    func shifted(_ old: Position) -> Position {
      Position(number: min(old.number + last, SearchConfiguration.positionMax), weight: old.weight)
    }
    let moved = other.words.map { Word(lexeme: $0.lexeme, positions: $0.positions.map(shifted)) }
    return TextVector(words + moved)
  }

  /// - Parameter lexemes: the lexemes to label; nil for all.
  func weighted(_ weight: Int, only lexemes: Set<[UInt8]>? = nil) -> TextVector {
    TextVector(
      words.map { word in
        guard lexemes?.contains(word.lexeme) ?? true else { return word }
        let positions = word.positions.map { Position(number: $0.number, weight: weight) }
        return Word(lexeme: word.lexeme, positions: positions)
      })
  }

  func filtered(_ holds: (Word) -> Word?) -> TextVector { TextVector(words.compactMap(holds)) }

  /// Converts a weight label to a number, from 3 for `A` down to 0 for `D`.
  /// - Throws: XX000 for any other letter.
  static func weight(_ letter: UInt8) throws(EngineError) -> Int {
    let upper = ASCII.uppercased(letter)
    guard (65...68).contains(upper) else {
      throw .sql(.internalError, "unrecognized weight: \(letter)")
    }
    return 68 - Int(upper)
  }
}
