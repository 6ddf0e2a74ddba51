import EngineAPI

/// Pretty-prints JSON with two spaces per level. Short arrays of scalars stay on one line.
struct PrettyJSON {
  /// The maximum width of an array that is printed on one line.
  static let inlineColumnsMax = 60

  let palette: ResultPalette
  /// If set, any value stays on one line if that is at most this wide.
  var compactColumns: Int?

  func text(of value: JSON, indentation: Int = 0) -> String {
    let blanks = String(repeating: " ", count: indentation)
    if let compactColumns, case .object = value {
      let line = scalar(value)
      if TextWidth.columns(of: line) <= compactColumns { return line }
    }
    switch value {
    case .array(let elements) where !elements.isEmpty:
      if let line = inline(elements) { return line }
      let lines = elements.map { "\(blanks)  \(text(of: $0, indentation: indentation + 2))" }
      return "[\n\(lines.joined(separator: ",\n"))\n\(blanks)]"
    case .object(let members) where !members.isEmpty:
      let lines = members.map { member in
        let name = palette.painted(scalar(.string(member.name)), as: .accent)
        return "\(blanks)  \(name): \(text(of: member.value, indentation: indentation + 2))"
      }
      return "{\n\(lines.joined(separator: ",\n"))\n\(blanks)}"
    case .null: return palette.painted("null", as: .dim)
    default: return scalar(value)
    }
  }

  private func inline(_ elements: [JSON]) -> String? {
    let isPlain = elements.allSatisfy { element in
      switch element {
      case .array, .object: false
      default: true
      }
    }
    guard isPlain else { return nil }
    let line = scalar(.array(elements))
    return TextWidth.columns(of: line) <= Self.inlineColumnsMax ? line : nil
  }

  /// Formats a scalar safely for a terminal, escaping the unsafe characters that JSON leaves as
  /// they are.
  private func scalar(_ value: JSON) -> String { VisibleText.line(value.serialized(spaced: true)) }
}
