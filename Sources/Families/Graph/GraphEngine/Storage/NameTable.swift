import UnicodeText

/// Maps the names of labels, types or property keys to token IDs. Names are never removed.
struct NameTable {
  private(set) var names: [String] = []
  private var numbers: [ExactText: UInt32] = [:]

  /// For each ID, whether the name has ever been used in the graph.
  private var isUsed: [Bool] = []

  /// The ID of a name; nil if it is not in the table.
  func number(of name: String) -> UInt32? { numbers[ExactText(name)] }

  /// Whether the name has ever been used in the graph, not merely mentioned in a query.
  func isKnown(_ name: String) -> Bool { numbers[ExactText(name)].map { isUsed[Int($0)] } ?? false }

  /// Returns the ID of a name and marks the name as used in the graph.
  mutating func intern(_ name: String) -> UInt32 {
    let number = mention(name)
    if !isUsed[Int(number)] { isUsed[Int(number)] = true }
    return number
  }

  /// Returns the ID of a name that a query mentions, without marking it as used.
  mutating func mention(_ name: String) -> UInt32 {
    if let number = numbers[ExactText(name)] { return number }
    let number = UInt32(names.count)
    names.append(name)
    isUsed.append(false)
    numbers[ExactText(name)] = number
    return number
  }

  subscript(number: UInt32) -> String { names[Int(number)] }
}
