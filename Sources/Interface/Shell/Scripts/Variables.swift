import EngineAPI
import Experiments
import Workbench

/// Script variables, substituted into statements as in psql.
///
///     :name      the value, verbatim
///     :'name'    the value as a string literal
///     :{name}    the value, verbatim, for use when letters follow
///     :"name"    the value as a quoted identifier
///     :{?name}   TRUE if it is set, else FALSE
///
/// Undefined names are left unchanged. The family decides where a variable may appear and how its
/// value is quoted (``VariableSite``). A value from `\gset` keeps its type (``VariableValue``).
public struct Variables {
  private var values: [String: VariableValue] = [:]
  var status = StatementStatus()

  public init() {}

  public var isEmpty: Bool { values.isEmpty }

  /// All variables, sorted by name.
  public var sorted: [(name: String, value: String)] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value.text) }
  }

  var typed: [(name: String, value: VariableValue)] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  public subscript(name: String) -> String? {
    get { values[name]?.text }
    set { values[name] = newValue.map { VariableValue($0) } }
  }

  mutating func set(_ name: String, to value: VariableValue?) { values[name] = value }

  /// The replacement of each `:name` in a statement of a family.
  func texts(in family: String) -> [String: String] { values.mapValues { $0.text(in: family) } }

  /// Whether text is a valid variable name: letters, digits and `_`.
  public static func isName(_ text: String) -> Bool {
    !text.isEmpty && text.utf8.allSatisfy(isInName)
  }

  private static func isInName(_ byte: UInt8) -> Bool { ASCII.isWord(byte) || byte >= 0x80 }

  /// A use of a variable that is set.
  struct Reference {
    var name: String
    var typed: VariableValue
    /// The character after the colon.
    var opening: Unicode.Scalar
    var end: Int

    var isQuoted: Bool { opening == "'" || opening == "\"" }

    var value: String { typed.text }

    /// - Parameter family: the statement's family; nil in a command.
    func text(_ quoting: VariableSite.Quoting, in family: String? = nil) -> String {
      switch opening {
      case "'": typed.opaqueLiteral(in: family) ?? quoting.literal(value)
      case "\"": quoting.identifier(value)
      default: typed.text(in: family)
      }
    }
  }

  /// The maximum depth to which values that contain variables are expanded.
  private static let nestingMax = 8

  /// Substitutes variables into text; returns nil if it references none.
  /// - Parameters:
  ///   - isPsql: whether status variables are visible, and unquoted values are expanded in turn.
  ///     Other languages need `log:ERROR` to stay as it is.
  ///   - active: the variables whose values are being expanded.
  func substituting(
    _ text: Span<UInt8>, isPsql: Bool = false, active: [String] = [],
    sites: ([UInt8]) -> [VariableSite]
  ) -> [UInt8]? {
    guard isPsql || !isEmpty, mayBeUsed(in: text, isPsql: isPsql) else { return nil }
    let bytes = text.withUnsafeBufferPointer { Array($0) }
    var result: [UInt8] = []
    var copied = 0
    for site in sites(bytes) where site.offset >= copied {
      guard let found = reference(in: text, at: site.offset, isPsql: isPsql),
        found.isQuoted || !active.contains(found.name)
      else { continue }
      let value = Array(found.text(site.quoting, in: site.family).utf8)
      var expanded: [UInt8]?
      if isPsql, !found.isQuoted, active.count < Self.nestingMax {
        expanded = substituting(
          value.span, isPsql: true, active: active + [found.name], sites: sites)
      }
      result += bytes[copied..<site.offset]
      result += expanded ?? value
      copied = found.end
    }
    return copied > 0 ? result + bytes[copied...] : nil
  }

  /// Whether any colon precedes a variable's name. Most statements need no lexer.
  private func mayBeUsed(in text: Span<UInt8>, isPsql: Bool) -> Bool {
    var start = 0
    while let colon = text.withUnsafeBytes({
      ByteSearch.firstIndex(of: UInt8(ascii: ":"), in: $0, from: start)
    }) {
      start = colon + 1
      guard start < text.count else { break }
      // Colons are common in data, and the names of status variables are in upper case.
      let first = text[min(start + (ASCII.isWord(text[start]) ? 0 : 1), text.count - 1)]
      if isEmpty, !(UInt8(ascii: "?")...UInt8(ascii: "Z")).contains(first) { continue }
      if reference(in: text, at: colon, isPsql: isPsql) != nil { return true }
    }
    return false
  }

  /// The variable named after a colon, if it is set.
  func reference(in text: Span<UInt8>, at colon: Int, isPsql: Bool) -> Reference? {
    // In `:n€`, the name is `n` unless a variable has the longer name.
    reference(in: text, at: colon, isPsql: isPsql, isInName: Self.isInName)
      ?? reference(in: text, at: colon, isPsql: isPsql, isInName: ASCII.isWord)
  }

  private func reference(
    in text: Span<UInt8>, at colon: Int, isPsql: Bool, isInName: (UInt8) -> Bool
  ) -> Reference? {
    guard colon + 1 < text.count else { return nil }
    let opening = Unicode.Scalar(text[colon + 1])
    let closing: UInt8? =
      switch opening {
      case "'", "\"": text[colon + 1]
      case "{": UInt8(ascii: "}")
      default: nil
      }
    let isTest = opening == "{" && colon + 2 < text.count && text[colon + 2] == UInt8(ascii: "?")
    let start = colon + (isTest ? 3 : closing == nil ? 1 : 2)
    var end = start
    while end < text.count, isInName(text[end]) { end += 1 }
    guard end > start else { return nil }
    if let closing { guard end < text.count, text[end] == closing else { return nil } }
    let name = text.extracting(start..<end).withUnsafeBufferPointer {
      String(decoding: $0, as: UTF8.self)
    }
    let stored = values[name] ?? (isPsql ? status[name].map { VariableValue($0) } : nil)
    guard let value = isTest ? VariableValue(stored == nil ? "FALSE" : "TRUE") : stored else {
      return nil
    }
    return Reference(
      name: name, typed: value, opening: opening, end: closing == nil ? end : end + 1)
  }
}
