import Experiments

/// Where a workload's numbers are in the result of a read.
package enum NumberFormat: Sendable {
  /// The result has nothing else.
  case scalars
  /// They are the values of each field with this name.
  case field(String)
  /// They are at this position of each row.
  case column(Int)
  /// A user's `total=`: the result is one number, or has it in the family's field for a count.
  case total(field: String?)

  package init() { self = .scalars }

  var isTotal: Bool { if case .total = self { true } else { false } }

  /// The texts that should hold the numbers; nil for a NULL.
  func texts(in result: RecordedValue) -> [String?] {
    switch self {
    case .scalars: return result.scalars
    case .column(let index):
      return result.rows.map { $0.rows.dropFirst(index).first?.scalars.first }
    case .total(let field):
      let named = field.map { Self.field($0).texts(in: result) } ?? []
      return named.isEmpty ? result.scalars : named
    case .field(let name):
      let scalars = result.scalars
      return zip(scalars, scalars.dropFirst()).filter { $0.0 == name }.map(\.1)
    }
  }
}

/// What the statements of a read have returned.
package struct ReadNumbers: Equatable, Sendable {
  package var values: [Int] = []
  /// Whether there was a row, even if it had no number.
  package var isFound = false

  package init() {}

  package mutating func add(_ result: RecordedValue, in format: NumberFormat) {
    values += format.texts(in: result).compactMap { $0.flatMap(Self.number) }
    isFound = isFound || !result.scalars.isEmpty
  }

  /// doc can store a number as a double, and a text such as `v12` stands for its first digits.
  private static func number(in text: String) -> Int? {
    if let number = Int(text) ?? Double(text).flatMap({ Int(exactly: $0) }) { return number }
    return Int(text.drop { !$0.isNumber }.prefix(while: \.isNumber))
  }
}
