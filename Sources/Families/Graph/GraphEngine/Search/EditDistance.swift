import Core

/// How many letters must change to make one text of another: a table whose lines are the letters of
/// the one and whose columns are those of the other, of which one line is kept.
///
/// **Source:** Wagner, Fischer, "The string-to-string correction problem", 1974.
struct EditDistance {
  private let target: [Unicode.Scalar]
  private var line: [Int]

  init(to target: [UInt8]) {
    self.target = Texts.characters(target)
    line = Array(0...self.target.count)
  }

  private mutating func take(_ letter: Unicode.Scalar) {
    var corner = line[0]
    line[0] += 1
    for (column, other) in target.enumerated() {
      let change = corner + (letter == other ? 0 : 1)
      corner = line[column + 1]
      line[column + 1] = min(change, corner + 1, line[column] + 1)
    }
  }

  private var value: Int { line[target.count] }

  /// Of words, which are short.
  func from(_ word: [UInt8]) -> Int {
    var table = self
    for letter in Texts.characters(word) { table.take(letter) }
    return table.value
  }

  static func between(_ first: [UInt8], _ second: [UInt8], _ context: QueryContext)
    throws(EngineError) -> Int
  {
    var table = EditDistance(to: second)
    for letter in Texts.characters(first) {
      try context.poll()
      table.take(letter)
    }
    return table.value
  }
}
