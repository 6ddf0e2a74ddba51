/// Names by number: of labels, types and keys. A name is never forgotten.
struct NameTable {
  private(set) var names: [String] = []
  private var numbers: [String: UInt32] = [:]

  /// By number, whether something in the graph was given the name.
  private var isGiven: [Bool] = []

  /// The number of a name; nil if nobody has asked for it yet.
  func number(of name: String) -> UInt32? { numbers[name] }

  /// Whether something has the name, or had it: a query may have asked for what is not there.
  func isKnown(_ name: String) -> Bool { numbers[name].map { isGiven[Int($0)] } ?? false }

  /// The number of a name that something is given.
  mutating func intern(_ name: String) -> UInt32 {
    let number = mention(name)
    if !isGiven[Int(number)] { isGiven[Int(number)] = true }
    return number
  }

  /// The number of a name that a query asks for.
  mutating func mention(_ name: String) -> UInt32 {
    if let number = numbers[name] { return number }
    let number = UInt32(names.count)
    names.append(name)
    isGiven.append(false)
    numbers[name] = number
    return number
  }

  subscript(number: UInt32) -> String { names[Int(number)] }
}
