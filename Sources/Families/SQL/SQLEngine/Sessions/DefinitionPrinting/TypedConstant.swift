import EngineAPI
import SQLSyntax

/// A constant in a definition.
///
/// It is a class because a later branch of a UNION can determine its type, and the stored
/// definition can correct its value (see ``StoredReferences``).
final class TypedConstant {
  /// Whether `::type` follows the value.
  enum Label { case never, whereNeeded, always }

  var type: SQLType
  /// The value; nil if the literal is no longer valid for the type.
  var value: SQLValue?
  /// The text of the quoted literal that the constant came from.
  let written: String?
  /// The literal's offset in the definition.
  let position: Int32

  init(_ value: SQLValue?, _ type: SQLType, written: String? = nil, position: Int32 = 0) {
    self.value = value
    self.type = type
    self.written = written
    self.position = position
  }

  func unquoted(_ session: SQLSession) -> String {
    var evaluation = session.evaluation
    let printed = value.flatMap { try? TextForm.printed($0, as: type, &evaluation) }
    return printed.map { String(decoding: $0, as: UTF8.self) } ?? written ?? ""
  }

  /// The constant as SQL. By default, `::type` is added unless the text alone implies the type.
  func text(_ label: Label, _ session: SQLSession) -> String {
    var text = "NULL"
    var isSelfEvident = false
    if value?.isNull != true {
      text = unquoted(session)
      if type.id == .regconfig { text = session.textSearch.shownName(ofConfiguration: text) }
      let isUnsigned = text.utf8.first.map { $0 &- 48 < 10 } == true
      switch type.id {
      case .bool:
        text = text == "t" ? "true" : "false"
        isSelfEvident = true
      case .int4 where isUnsigned: isSelfEvident = true
      case .numeric where isUnsigned && text.utf8.contains(UInt8(ascii: ".")): isSelfEvident = true
      default:
        text = QuotedText.quoted(text, with: UInt8(ascii: "'"))
        isSelfEvident = type.id == .unknown
      }
    }
    guard label == .always || label == .whereNeeded && !isSelfEvident else { return text }
    return text + "::" + TypeNames.exact(type, session.access)
  }
}

extension TypeNames {
  /// The name of a type in a cast. Without a length, `character` and `bit` would mean length 1.
  static func exact(_ type: SQLType, _ catalog: any CatalogAccess) -> String {
    if let element = catalog.typeInfo(type.id)?.elementID,
      catalog.typeInfo(element)?.arrayID == type.id
    {
      return exact(SQLType(element, modifier: type.modifier), catalog) + "[]"
    }
    if type == SQLType(.bpchar) { return "bpchar" }
    return type == SQLType(.bit) ? "\"bit\"" : display(type, catalog)
  }
}
