import Core

extension JSON {
  /// A canonical form in which equal values are identical: members are sorted and numbers are
  /// normalized.
  package var canonical: JSON {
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
