import Core

extension JSON {
  /// The same form for equal values: members are sorted, and a number has one spelling.
  var canonical: JSON {
    switch self {
    case .array(let elements): return .array(elements.map(\.canonical))
    case .object(let members):
      return .object(
        members.map { Member($0.name, $0.value.canonical) }.sorted { $0.name < $1.name })
    case .number(let digits):
      guard digits == "-0" || digits.contains(where: ".eE".contains), let number = Double(digits),
        number.isFinite
      else { return self }
      return Int(exactly: number).map { .int($0) } ?? .number("\(number)")
    default: return self
    }
  }
}
