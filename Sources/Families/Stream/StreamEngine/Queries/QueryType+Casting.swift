import DataFormats
import DateTime
import EngineAPI

/// `CAST`, which follows Java's conversions.
extension QueryType {
  /// Unlike ``convert(_:)``, this narrows numbers and matches field names exactly.
  func cast(_ value: QueryValue, from source: QueryType) -> QueryValue {
    switch (self, value) {
    case (_, .null): return .null
    case (.text, _): return .text(source.javaText(value))
    case (.integer, .integer(let number)): return .integer(Int64(Int32(truncatingIfNeeded: number)))
    case (.integer, .double(let number)), (.bigint, .double(let number)):
      let limit: Int64 = number.isNaN ? 0 : number < 0 ? .min : .max
      let whole = Int64(exactly: number.rounded(.towardZero)) ?? limit
      return .integer(self == .integer ? Int64(Int32(clamping: whole)) : whole)
    case (.array(let type), .nested(.array(let items))):
      return .list(items.map { type.cast(QueryValue($0), from: source.componentType()) })
    case (.map(let type), .nested(.object(let members))):
      let cast = members.map {
        JSON.Member(
          $0.name, type.cast(QueryValue($0.value), from: source.componentType($0.name)).json)
      }
      return .nested(.object(cast))
    case (.structure(let fields), .nested(let json)):
      guard case .structure = source else { return convert(value) }
      let cast = fields.map { field in
        let old = QueryValue(json[field.name] ?? .null)
        return JSON.Member(
          field.name, field.type.cast(old, from: source.componentType(field.name)).json)
      }
      return .nested(.object(cast))
    default: return convert(value)
    }
  }

  private func javaText(_ value: QueryValue) -> String {
    func entry(_ member: JSON.Member) -> String {
      member.name + "=" + componentType(member.name).javaText(QueryValue(member.value))
    }
    switch (self, value) {
    case (_, .double(let number)) where number.isFinite: return JavaNumber.text(number)
    case (.timestamp, .integer(let time)) where time.magnitude < 1 << 55:
      return String(InstantText.text(ofMilliseconds: time).dropLast())
    case (_, .nested(.array(let items))):
      let texts = items.map { componentType().javaText(QueryValue($0)) }
      return "[\(texts.joined(separator: ", "))]"
    case (.structure, .nested(.object(let members))):
      return "Struct{\(members.filter { $0.value != .null }.map(entry).joined(separator: ","))}"
    case (_, .nested(.object(let members))):
      return "{\(members.map(entry).joined(separator: ", "))}"
    default: return value.plainText ?? "null"
    }
  }
}
