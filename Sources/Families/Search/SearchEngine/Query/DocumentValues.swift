import DateTime
import EngineAPI
import Geo

/// A document's doc values, in the form that requests and scripts use.
enum DocumentValues {
  /// The script variables for expressions such as `doc['price'].value`.
  static func variables(_ segment: Segment, _ document: UInt32, _ mapping: Mapping) -> [String:
    ScriptValue]
  {
    let map = ScriptMap { name in
      let mapped = mapping.field(name)
      guard let index = segment.fields[mapped?.name ?? name] else {
        return mapped == nil ? nil : .list(ScriptList())
      }
      // Null stands for a text field without fielddata.
      if index.field.type.isText, index.ordinals == nil { return .null }
      if let vector = index.vectors?[document] {
        return .list(ScriptList(vector.map { .double(Double($0)) }))
      }
      if let dates = index.numbers, index.field.type.isDate {
        return .list(
          ScriptList(
            dates[document].map {
              .date(
                index.field.type == .date
                  ? Instant(milliseconds: $0) : Instant(nanosecondCount: $0))
            }))
      }
      guard let numbers = index.numbers?[document], index.field.type != .boolean else {
        return .list(
          ScriptList(values(index.field.name, segment, document).map { ScriptValue($0) }))
      }
      let field = index.field
      return .list(
        ScriptList(
          numbers.map { stored in
            guard field.type == .geoPoint else {
              return field.type.isFloating ? .double(field.double(of: stored)) : .long(stored)
            }
            let point = GeoPoint(stored: stored)
            return .object(.point(latitude: point.latitude, longitude: point.longitude))
          }))
    }
    return ["doc": .map(map)]
  }

  /// - Parameter format: the date format; nil for the field's format.
  static func values(
    _ name: String, _ segment: Segment, _ document: UInt32, format: DateFormat? = nil
  ) -> [JSON] {
    guard let index = segment.fields[name] else { return [] }
    if let numbers = index.numbers {
      return numbers[document].map { json(of: $0, index.field, format: format) }
    }
    if let ordinals = index.ordinals {
      return ordinals[document].map { json(ofTerm: Array(index.terms[Int($0)]), index.field) }
    }
    return []
  }

  static func json(
    of stored: Int64, _ field: Field, format: DateFormat? = nil, in zone: TimeZone = .utc
  ) -> JSON {
    switch field.type {
    case .boolean: return .bool(stored != 0)
    case .date:
      return .string((format ?? field.format).text(Instant(milliseconds: stored), in: zone))
    case .dateNanos:
      return .string((format ?? field.format).text(Instant(nanosecondCount: stored), in: zone))
    case .geoPoint:
      let point = GeoPoint(stored: stored)
      return .string("\(point.latitude), \(point.longitude)")
    case .float: return .float(Float(field.double(of: stored)))
    default:
      return field.type.isFloating ? .double(field.double(of: stored)) : .int(stored)
    }
  }

  static func json(ofTerm bytes: [UInt8], _ field: Field) -> JSON {
    switch field.type {
    case .ip: .string(IPAddress.text(of: bytes))
    case .ipRange:
      .string(
        IPAddress.text(of: Array(bytes.prefix(16))) + " - "
          + IPAddress.text(of: Array(bytes.suffix(16))))
    default: .string(String(decoding: bytes, as: UTF8.self))
    }
  }
}
