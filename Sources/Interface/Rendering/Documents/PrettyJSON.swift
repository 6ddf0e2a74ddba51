import EngineAPI

/// Pretty-prints JSON with two spaces per level. Short arrays of scalars stay on one line.
struct PrettyJSON {
  /// The maximum width of an array that is printed on one line.
  static let inlineColumnsMax = 60

  let palette: ResultPalette

  func text(of value: JSON, indentation: Int = 0) -> String {
    let blanks = String(repeating: " ", count: indentation)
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

  /// Breaks lines only between the elements of the outermost arrays of objects.
  func compactText(of value: JSON, breaksArrays: Bool = true) -> String {
    switch value {
    case .array(let elements) where inline(elements) == nil:
      let texts = elements.map { compactText(of: $0, breaksArrays: false) }
      return breaksArrays
        ? "[\n  \(texts.joined(separator: ",\n  "))\n]" : "[\(texts.joined(separator: ", "))]"
    case .object(let members):
      let texts = members.map { member in
        let name = palette.painted(scalar(.string(member.name)), as: .accent)
        return "\(name): \(compactText(of: member.value, breaksArrays: breaksArrays))"
      }
      return "{\(texts.joined(separator: ", "))}"
    default: return text(of: value)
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
